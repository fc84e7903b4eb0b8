import { type Entry, readNavigation, type Topic } from './navigation.js';
import { type RepositoryPage, sitePathOf } from './repository-pages.js';

/** An entry of the sidebar, as VitePress expects it. */
export interface SidebarItem {
  readonly text: string;
  readonly link?: string;
  readonly items?: readonly SidebarItem[];
  readonly collapsed?: boolean;
}

/** A heading that is missing here is shown in English. */
const CHINESE_HEADINGS: Readonly<Record<string, string>> = {
  Manual: '手册',
  'More topics': '更多主题',
  'For contributors': '贡献者文档',
  Evaluate: '评估',
  'Write a program': '编写程序',
  Deploy: '部署',
  Migrate: '迁移',
  Operate: '运维',
  'Fix a problem': '排除故障',
  'Server reference': '服务器参考',
  'kontikictl reference': 'kontikictl 参考',
  Releases: '版本发布',
  Packages: '软件包',
  Contribute: '参与贡献',
  Design: '设计',
};

/** The sidebar shows the README's pages, and then the collapsed topics for users and for contributors. */
export function createSidebar(pages: readonly RepositoryPage[], language: 'en' | 'zh' = 'en'): readonly SidebarItem[] {
  const heading = (text: string): string => (language === 'zh' && CHINESE_HEADINGS[text]) || text;
  const pageItem = (page: RepositoryPage, text = page.title): SidebarItem => {
    const translation = language === 'zh' ? translationOf(page, pages) : undefined;
    return { text: translation?.title ?? text, link: `/${sitePathOf((translation ?? page).file)}` };
  };
  const entryItem = ({ label, page, anchor, children }: Entry): SidebarItem => {
    const text = label.charAt(0).toUpperCase() + label.slice(1);
    if (page !== undefined && anchor !== '') return { text, link: `/${sitePathOf(page.file)}#${anchor}` };
    const item = page === undefined ? { text } : pageItem(page);
    return children.length === 0 ? item : { ...item, collapsed: true, items: children.map((each) => pageItem(each)) };
  };
  const topicItem = ({ title, entries }: Topic): SidebarItem => ({
    text: heading(title),
    collapsed: true,
    items: entries.map(entryItem),
  });
  const { front, users, contributors } = readNavigation(pages);
  return [
    { text: heading('Manual'), items: front.flatMap(({ page, label }) => (page ? pageItem(page, label) : [])) },
    { text: heading('More topics'), items: users.map(topicItem) },
    { text: heading('For contributors'), items: contributors.map(topicItem) },
  ];
}

/** The Chinese page with the same path below `docs/zh`. */
function translationOf(page: RepositoryPage, pages: readonly RepositoryPage[]): RepositoryPage | undefined {
  return pages.find((other) => other !== page && other.file === page.file.replace(/^docs\//, 'docs/zh/'));
}
