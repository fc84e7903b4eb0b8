import { expect, it } from 'vitest';
import { findUnreachablePages } from './navigation.js';
import { createSidebar, type SidebarItem } from './sidebar.js';

const pages = Object.entries({
  'README.md': [
    '[new](docs/new.md)',
    '## Packages',
    '| [`raft`](packages/raft) | consensus |',
    '## Documentation',
    '| page | read it to |',
    '| [B](docs/b.md) | begin, before [c](docs/c.md) |',
    '| [A](docs/a.md) | continue |',
  ].join('\n'),
  'docs/README.md': '| Operate | [c](c.md), [a](a.md), [part](b.md#part), [log](../packages/raft/docs/log.md) |',
  'docs/internals/README.md': '| Design | [decisions](../decisions) |',
  'docs/a.md': '',
  'docs/b.md': '',
  'docs/c.md': '',
  'docs/new.md': '',
  'docs/decisions/1.md': '',
  'docs/zh/b.md': '',
  'docs/zh/removed.md': '',
  'packages/raft/README.md': '',
  'packages/raft/docs/driver.md': '',
  'packages/raft/docs/log.md': '',
}).map(([file, markdown]) => ({ file, title: file, markdown }));

const outline = ({ text, link = text, items }: SidebarItem): unknown => (items ? { [link]: items.map(outline) } : link);

it('has the pages of the README, then the topics of users, then those of contributors, each page once', () => {
  expect(createSidebar(pages).map(outline)).toEqual([
    { Manual: ['/b.md', '/a.md'] },
    {
      'More topics': [
        { Operate: ['/c.md', '/b.md#part', '/packages/raft/docs/log.md'] },
        { Packages: [{ '/packages/raft/index.md': ['/packages/raft/docs/driver.md'] }] },
      ],
    },
    { 'For contributors': [{ Design: [{ Decisions: ['/decisions/1.md'] }] }] },
  ]);
});

it('leads to translations where they exist', () => {
  expect(outline(createSidebar(pages, 'zh')[0]!)).toEqual({ 手册: ['/zh/b.md', '/a.md'] });
});

it('reports pages that no table lists, and an index without a table', () => {
  expect(findUnreachablePages(pages)).toEqual(['docs/new.md', 'docs/zh/removed.md']);
  expect(() => findUnreachablePages(pages.slice(1))).toThrow('README.md, below "## Documentation"');
});
