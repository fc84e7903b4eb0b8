import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readRepositoryPages, sitePathOf } from '../src/repository-pages.js';
import { searchWeight } from '../src/search-weight.js';
import { splitWords } from '../src/split-words.js';

/** The search engine of the site. Building the site takes a minute, so this indexes the sections of the Markdown. */
const MiniSearch = createRequire(createRequire(import.meta.url).resolve('vitepress'))('minisearch');
const index = new MiniSearch({ fields: ['title', 'text'], tokenize: splitWords });
for (const { file, markdown } of readRepositoryPages(fileURLToPath(new URL('../../..', import.meta.url)))) {
  if (file.startsWith('docs/zh/')) continue;
  const page = `/${sitePathOf(file).replace(/\.md$/, '.html')}`;
  for (const [i, section] of markdown.split(/^#+ /m).entries()) {
    const [title, ...lines] = section.split('\n');
    index.add({ id: `${page}#${i}`, title, text: lines.join('\n').replace(/\]\(.*?\)/g, '') });
  }
}

it.each(['ttl', 'transaction'])('a search for "%s" first finds the page that teaches it', (word) => {
  const options = { fuzzy: 0.2, prefix: true, boost: { title: 4, text: 2 }, boostDocument: searchWeight };
  expect(index.search(word, options)[0].id).toMatch(/^\/work-with-keys\.html/);
});
