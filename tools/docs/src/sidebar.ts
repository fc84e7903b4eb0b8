import { linksOf } from './markdown.js';
import { type RepositoryPage, sitePathOf } from './repository-pages.js';
import { resolveLink } from './site-link.js';

/** An entry of the sidebar, as VitePress expects it. */
export interface SidebarItem {
  readonly text: string;
  readonly link?: string;
  readonly target?: string;
  readonly items?: readonly SidebarItem[];
  readonly collapsed?: boolean;
}

interface Section {
  readonly title: { readonly en: string; readonly zh: string };
  /** A page belongs to the first section with a matching path. */
  readonly files: RegExp;
  readonly collapsed?: boolean;
  /** Entries that are not Markdown files. */
  readonly more?: readonly SidebarItem[];
}

const SECTIONS: readonly Section[] = [
  { title: { en: 'Start', zh: '入门' }, files: /^docs\/(?!testing)[^/]+\.md$|^CHANGELOG\.md$/ },
  { title: { en: 'Coming from …', zh: '从其他系统迁移' }, files: /^docs\/coming-from\/|from-etcd3\.md$/ },
  { title: { en: 'Guides', zh: '操作指南' }, files: /^docs\/guides\// },
  {
    title: { en: 'Client for Node.js', zh: 'Node.js 客户端' },
    files: /^packages\/client\//,
    more: [{ text: 'API', link: '/api/index.html', target: '_self' }],
  },
  { title: { en: 'Reference', zh: '参考' }, files: /^docs\/reference\/|^apps\/[^/]+\/README\.md$/ },
  { title: { en: 'Examples', zh: '示例' }, files: /^examples\//, collapsed: true },
  { title: { en: 'Packages', zh: '软件包' }, files: /^packages\/[^/]+\/README\.md$/, collapsed: true },
  {
    title: { en: 'Inside', zh: '内部实现' },
    files:
      /^[A-Z]+\.md$(?<!^README\.md)|^docs\/(?:testing\.md|benchmarks\/|internals\/)|^(?:packages|apps)\/[^/]+\/docs\//,
    collapsed: true,
  },
  { title: { en: 'Decisions', zh: '设计决策' }, files: /^docs\/decisions\//, collapsed: true },
];

/**
 * The sidebar has every page of these sections, so that a new file appears by itself. Pages that README.md links come first, in the order of
 * their links; others follow by title.
 */
export function createSidebar(pages: readonly RepositoryPage[], language: 'en' | 'zh' = 'en'): readonly SidebarItem[] {
  const originals = pages.filter(({ file }) => !file.startsWith('docs/zh/'));
  const rank = rankByLinks(originals.find(({ file }) => file === 'README.md'));
  const ordered = [...originals].sort((a, b) => rank(a.file) - rank(b.file) || a.title.localeCompare(b.title));
  return SECTIONS.map(({ title, collapsed, more = [] }, i) => {
    const own = ordered.filter(({ file }) => SECTIONS.findIndex((section) => section.files.test(file)) === i);
    const items = own.map((page) => {
      const { file, title: text } = (language === 'zh' && translationOf(page, pages)) || page;
      return { text, link: `/${sitePathOf(file)}` };
    });
    return { text: title[language], items: [...items, ...more], ...(collapsed ? { collapsed } : {}) };
  }).filter(({ items }) => items.length > 0);
}

/** The Chinese page with the same path below `docs/zh`. */
function translationOf(page: RepositoryPage, pages: readonly RepositoryPage[]): RepositoryPage | undefined {
  return pages.find(({ file }) => file === page.file.replace(/^docs\//, 'docs/zh/'));
}

function rankByLinks(readme: RepositoryPage | undefined): (file: string) => number {
  const linked = linksOf(readme?.markdown ?? '').map(({ target }) => resolveLink('README.md', target).path);
  return (file) => {
    // The index of the documentation is at the end of the README.
    const position = linked.findLastIndex((path) => path === file || `${path}/README.md` === file);
    return position < 0 ? linked.length : position;
  };
}
