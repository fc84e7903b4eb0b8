import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { proseLines } from '../src/markdown.js';
import { readRepositoryPages } from '../src/repository-pages.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** What is installed or built. */
const UNTRACKED = /(?:^|\/)(?:node_modules|dist|\.git|\.setup|\.turbo)(?:\/|$)/;
/** A source file by its extension, or anything in a folder of sources. Patterns and placeholders do not match. */
const SOURCE_PATH = /^(?:\w[\w./-]*\.(?:tsx?|mjs|sh)|(?:apps|packages|tools)\/[\w./-]+)$/;

/** All files and folders below a folder, each with a slash before it. */
function pathsBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (UNTRACKED.test(path)) return [];
    return entry.isDirectory() ? [path, ...pathsBelow(path)] : [path];
  });
}

it('every source path that a page names in backticks is the end of a path that exists', () => {
  const paths = pathsBelow('');
  const exists = (named: string): boolean => paths.some((path) => path.endsWith(`/${named}`));
  const missing = readRepositoryPages(root).flatMap(({ file, markdown }) =>
    proseLines(markdown).flatMap(([line, text]) =>
      [...text.matchAll(/`([^`]+)`/g)]
        .flatMap(([, code]) => code!.split(' '))
        .filter((word) => SOURCE_PATH.test(word) && !UNTRACKED.test(word) && !exists(word.replace(/\/$/, '')))
        .map((word) => `${file}:${line}: ${word}`),
    ),
  );
  expect(missing).toEqual([]);
});
