import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitepress';
import { adaptToSite } from '../src/adapt-to-site.js';
import { anchorOf } from '../src/markdown.js';
import { readRepositoryPages, sitePathOf } from '../src/repository-pages.js';
import { searchWeight } from '../src/search-weight.js';
import { createSidebar } from '../src/sidebar.js';
import { splitWords } from '../src/split-words.js';
import { chinese, english } from './texts.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const base = process.env['DOCS_BASE'] ?? '/';
const pages = readRepositoryPages(root);
const sitePaths = new Map(pages.map(({ file }) => [file, sitePathOf(file)]));
const translated = [...sitePaths.values()].flatMap((path) => /^zh\/(.+)$/.exec(path)?.[1] ?? []);

/** The pages are the Markdown files of the repository, where they are. */
export default defineConfig({
  srcDir: root,
  outDir: `${root}/dist/docs`,
  cacheDir: `${root}/node_modules/.cache/vitepress`,
  base,
  srcExclude: ['**/dist/**', '**/test/**', 'tmp/**', 'coverage/**'],
  rewrites: Object.fromEntries(sitePaths),
  title: 'Kontiki',
  head: [
    [
      'link',
      {
        rel: 'icon',
        href: 'data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path fill="%230c8599" d="M3 21h26l-4 6H7zM15 3v16H5zM17 7l9 12h-9z"/></svg>',
      },
    ],
  ],
  locales: {
    root: { label: 'English', lang: 'en', ...english(createSidebar(pages, 'en')) },
    zh: { label: '简体中文', lang: 'zh-CN', ...chinese(createSidebar(pages, 'zh')) },
  },
  themeConfig: {
    // For theme/languages.js.
    translated,
    search: {
      provider: 'local',
      options: {
        miniSearch: { options: { tokenize: splitWords }, searchOptions: { boostDocument: searchWeight } },
        locales: { zh: { translations: chinese([]).search } },
      },
    },
  } as object,
  markdown: {
    anchor: { slugify: anchorOf },
    config: (markdown) => adaptToSite(markdown, root, pages),
  },
  vite: {
    resolve: {
      alias: [
        {
          find: /^.*\/composables\/langs$/,
          replacement: fileURLToPath(new URL('./theme/languages.js', import.meta.url)),
        },
      ],
    },
    build: { chunkSizeWarningLimit: 4_000 },
  },
});
