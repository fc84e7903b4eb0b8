/** Checks the Markdown files' layout, shell commands and place in the navigation, as a part of `npm run lint`. */
import { fileURLToPath } from 'node:url';
import { proseLines } from './markdown.js';
import { CONTRIBUTORS_INDEX, findUnreachablePages, USERS_INDEX } from './navigation.js';
import { readRepositoryPages } from './repository-pages.js';
import { findShellProblems } from './shell-commands.js';

const MAX_COLUMNS = 120;

const pages = readRepositoryPages(fileURLToPath(new URL('../../..', import.meta.url)));
for (const file of findUnreachablePages(pages)) {
  console.error(`${file}:1: no index leads here; add it to the table of ${USERS_INDEX} or ${CONTRIBUTORS_INDEX}`);
  process.exitCode = 1;
}
for (const { file, markdown } of pages) {
  const layout = proseLines(markdown).map(([line, text]) => ({ line, problem: problemOf(text) }));
  for (const { line, problem } of [...layout, ...findShellProblems(file, markdown)]) {
    if (problem === undefined) continue;
    console.error(`${file}:${line}: ${problem}`);
    process.exitCode = 1;
  }
}

/** Table rows and link targets cannot be wrapped, so they may have any length. */
function problemOf(line: string): string | undefined {
  if (/^ *\|/.test(line)) return / {3}\||-{6}/.test(line) ? 'remove the padding from this table' : undefined;
  return line.replace(/\]\([^)]*\)/g, ']').length > MAX_COLUMNS
    ? `wrap this line at ${MAX_COLUMNS} columns`
    : undefined;
}
