import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** A Markdown file of the repository. */
export interface RepositoryPage {
  /** Relative to the root of the repository, with `/` between parts. */
  readonly file: string;
  /** The first heading. */
  readonly title: string;
  readonly markdown: string;
}

/** Folders without documentation for users: what is installed or built, and test data. */
const SKIPPED_FOLDERS = new Set(['node_modules', 'dist', 'coverage', 'tmp', 'test']);

/** Reads all Markdown files of the repository, hidden folders excepted, in the order of their paths. */
export function readRepositoryPages(root: string): readonly RepositoryPage[] {
  return findMarkdownFiles(root, '')
    .sort()
    .map((file) => {
      const markdown = readFileSync(join(root, file), 'utf8');
      return { file, title: titleOf(markdown) ?? file, markdown };
    });
}

function findMarkdownFiles(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.name.startsWith('.')) return [];
    if (entry.isDirectory()) return SKIPPED_FOLDERS.has(entry.name) ? [] : findMarkdownFiles(root, path);
    return entry.name.endsWith('.md') ? [path] : [];
  });
}

function titleOf(markdown: string): string | undefined {
  return /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll('`', '');
}

/** Where the site has a file of the repository: at its own path, without `docs/`, and with `README.md` as the index of its folder. */
export function sitePathOf(file: string): string {
  // The README of the root is the index of the site.
  if (file === 'docs/README.md') return 'all-pages.md';
  const path = file.replace(/^docs\//, '').replace(/(^|\/)README\.md$/, '$1index.md');
  return path.includes('/') ? path : path.toLowerCase();
}
