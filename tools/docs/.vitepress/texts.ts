import { API_PACKAGES } from '../src/api-packages.js';
import type { SidebarItem } from '../src/sidebar.js';

/** With a target, the browser loads these pages itself. The router of VitePress does not know them. */
const API_MENU = {
  text: 'API',
  items: API_PACKAGES.map((name) => ({ text: `@kontiki/${name}`, link: `/api/${name}/index.html`, target: '_self' })),
};

/** Title, menus and labels of the English pages. */
export function english(sidebar: readonly SidebarItem[]) {
  return {
    description: 'An etcd-compatible, strongly consistent, distributed key-value store in TypeScript',
    themeConfig: {
      nav: [
        { text: 'Manual', link: '/install.html' },
        { text: 'All pages', link: '/all-pages.html' },
        API_MENU,
        { text: 'Contribute', link: '/internals/' },
      ],
      sidebar: sidebar as SidebarItem[],
      outline: { level: [2, 3] as [number, number] },
    },
  };
}

/** The same in Chinese. Pages without a translation are linked in English. */
export function chinese(sidebar: readonly SidebarItem[]) {
  return {
    description: '用 TypeScript 编写的强一致分布式键值存储，兼容 etcd',
    themeConfig: {
      nav: [
        { text: '快速上手', link: '/zh/five-minutes.html' },
        { text: '概念', link: '/zh/concepts.html' },
        { text: '从 etcd 迁移', link: '/zh/coming-from/etcd.html' },
        API_MENU,
      ],
      sidebar: sidebar as SidebarItem[],
      outline: { level: [2, 3] as [number, number], label: '本页内容' },
      docFooter: { prev: '上一篇', next: '下一篇' },
      darkModeSwitchLabel: '主题',
      lightModeSwitchTitle: '切换到浅色模式',
      darkModeSwitchTitle: '切换到深色模式',
      sidebarMenuLabel: '目录',
      returnToTopLabel: '回到顶部',
      langMenuLabel: '切换语言',
      skipToContentLabel: '跳到正文',
      notFound: { title: '页面不存在', quote: '链接可能已失效。', linkText: '回到首页', linkLabel: '回到首页' },
    },
    search: {
      button: { buttonText: '搜索', buttonAriaLabel: '搜索' },
      modal: {
        displayDetails: '显示详情',
        resetButtonTitle: '清除',
        backButtonTitle: '关闭',
        noResultsText: '没有找到',
        footer: { selectText: '打开', navigateText: '选择', closeText: '关闭' },
      },
    },
  };
}
