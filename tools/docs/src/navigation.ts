import { posix } from 'node:path';
import type { RepositoryPage } from './repository-pages.js';
import { isExternal, resolveLink } from './site-link.js';

/** A link in the table of an index. */
export interface Entry {
  readonly label: string;
  /** Undefined for a folder without a README. */
  readonly page: RepositoryPage | undefined;
  readonly anchor: string;
  /** The pages of a linked folder that no index lists by themselves. */
  readonly children: readonly RepositoryPage[];
}

export interface Topic {
  readonly title: string;
  readonly entries: readonly Entry[];
}

/** The structure of the manual. */
export interface Navigation {
  readonly front: readonly Entry[];
  readonly users: readonly Topic[];
  readonly contributors: readonly Topic[];
}

interface Row {
  readonly title: string;
  readonly links: readonly { readonly label: string; readonly path: string; readonly anchor: string }[];
}

export const USERS_INDEX = 'docs/README.md';
export const CONTRIBUTORS_INDEX = 'docs/internals/README.md';

/** Reads the tables of the README and of the two indexes. Links that lead to no page are left out. */
export function readNavigation(pages: readonly RepositoryPage[]): Navigation {
  const pageAt = (path: string) => pages.find(({ file }) => file === path || file === `${path}/README.md`);
  const tableOf = (file: string, heading?: string) => readTable(file, pageAt(file)?.markdown ?? '', heading);
  const firstLinks = (title: string): Row => ({
    title,
    links: tableOf('README.md', title).flatMap(({ links }) => links.slice(0, 1)),
  });
  const front = firstLinks('Documentation');
  const users = [...tableOf(USERS_INDEX), firstLinks('Packages')];
  const contributors = tableOf(CONTRIBUTORS_INDEX);
  const all = [front, ...users, ...contributors].flatMap(({ links }) => links);
  const listed = new Set(all.map(({ path }) => pageAt(path)));

  const topicOf = ({ title, links }: Row): Topic => {
    const entries = links
      // A page appears once, because its position determines the previous and the next page.
      .filter((link) => link === all.find(({ path, anchor }) => path === link.path && anchor === link.anchor))
      .map(({ label, path, anchor }) => ({
        label,
        page: pageAt(path),
        anchor,
        children: pages.filter((page) => anchor === '' && page.file.startsWith(`${path}/`) && !listed.has(page)),
      }));
    return { title, entries: entries.filter(({ page, children }) => page !== undefined || children.length > 0) };
  };
  return { front: topicOf(front).entries, users: users.map(topicOf), contributors: contributors.map(topicOf) };
}

/** The pages of `docs` and of the root to which the navigation does not lead. A translation follows its original. */
export function findUnreachablePages(pages: readonly RepositoryPage[]): readonly string[] {
  const { front, users, contributors } = readNavigation(pages);
  const entries = [...front, ...[...users, ...contributors].flatMap((topic) => topic.entries)];
  const listed = entries.flatMap(({ page, children }) => [page, ...children]).map((page) => page?.file);
  const reached = new Set(['README.md', USERS_INDEX, CONTRIBUTORS_INDEX, ...listed]);
  return pages
    .map(({ file }) => file)
    .filter((file) => file.startsWith('docs/') || posix.dirname(file) === '.')
    .filter((file) => !reached.has(file.replace(/^docs\/zh\//, 'docs/')));
}

/** The rows with links, in the whole page or below one heading. @throws Error if there are none */
function readTable(file: string, markdown: string, heading?: string): readonly Row[] {
  const section = heading ? markdown.split(/^## /m).find((part) => part.startsWith(`${heading}\n`)) : markdown;
  const rows = [...(section ?? '').matchAll(/^\| (.+?) \|.*/gm)]
    .map(([row, title]) => ({
      title: title!.replaceAll('`', ''),
      links: [...row.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g)]
        .filter(([, , target]) => !isExternal(target!))
        .map(([, label, target]) => {
          const { path, anchor } = resolveLink(file, target!);
          return { label: label!.replaceAll('`', ''), path: path.replace(/\/README\.md$/, ''), anchor };
        }),
    }))
    .filter(({ links }) => links.length > 0);
  if (rows.length > 0) return rows;
  throw new Error(`the site's navigation needs a table of links in ${file}${heading ? `, below "## ${heading}"` : ''}`);
}
