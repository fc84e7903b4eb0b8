import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { proseLines } from '../src/markdown.js';
import { readRepositoryPages } from '../src/repository-pages.js';

const MAX_COLUMNS = 120;
const MAX_ROW_COLUMNS = 160;

/** The lines outside of code blocks. The targets of links are left out, since they cannot be wrapped. */
const lines = readRepositoryPages(fileURLToPath(new URL('../../..', import.meta.url))).flatMap(({ file, markdown }) => {
  const isGenerated = markdown.includes('\n<!-- Generated ');
  return proseLines(markdown).map(([line, text]) => ({
    place: `${file}:${line}`,
    text: text.replace(/\]\([^)]*\)/g, ']'),
    isRow: /^ *\|/.test(text),
    isGenerated,
  }));
});

it(`prose is wrapped at ${MAX_COLUMNS} columns`, () => {
  const long = lines.filter(({ text, isRow }) => !isRow && text.length > MAX_COLUMNS);
  expect(long.map(({ place }) => place)).toEqual([]);
});

it(`a table that is written by hand has at most ${MAX_ROW_COLUMNS} columns, besides its code`, () => {
  const rows = lines.filter(({ isRow, isGenerated }) => isRow && !isGenerated);
  // A row that compares two calls is as long as they are.
  const long = rows.filter(({ text }) => text.replace(/`[^`]{40,}`/g, '').length > MAX_ROW_COLUMNS);
  expect(long.map(({ place }) => place)).toEqual([]);
});

it('tables are not padded', () => {
  const padded = lines.filter(({ text, isRow }) => isRow && / {3}\||-{6}/.test(text));
  expect(padded.map(({ place }) => place)).toEqual([]);
});
