import { expect, it } from 'vitest';
import { inMemoryRepository } from '../src/repository.js';
import { publicNames } from '../src/rules/public-names.js';

const exports = {
  '.': { '@kontiki/source': './src/index.ts', types: './dist/index.d.ts' },
  './internal': { '@kontiki/source': './src/internal.ts' },
};
const base = {
  'packages/std/package.json': JSON.stringify({ name: '@kontiki/std', exports }),
  'packages/std/src/index.ts': "export { open, type Options } from './open.js';",
  'packages/std/src/internal.ts': "export { hidden } from './hidden.js';",
  'packages/std/src/open.ts': 'export function open(options: Options): void {}',
};
const problems = (files: Record<string, string>): string[] =>
  publicNames(inMemoryRepository({ ...base, ...files })).map(({ problem }) => problem);

it.each([
  ['packages/std/README.md', 'Call `open(options)`.'],
  ['examples/a/main.mjs', 'open();'],
  ['packages/wal/src/a.ts', "import { open } from '@kontiki/std';"],
])('accepts a name that %s needs', (file, text) => {
  expect(problems({ [file]: text })).toEqual([]);
});

it.each([
  ['packages/std/README.md', 'It can open files.'],
  ['docs/internals/a.md', 'Call `open`.'],
  ['packages/wal/src/a.test.ts', "import { open } from '@kontiki/std';"],
  ['apps/server/src/a.ts', "import { open } from '@kontiki/std';"],
])('reports a name that only %s mentions', (file, text) => {
  expect(problems({ [file]: text })).toEqual(['no user page shows open']);
});

it('reports a function that the entry point declares itself', () => {
  expect(problems({ 'packages/std/src/index.ts': 'export async function a() {}' })).toEqual(['no user page shows a']);
});

it('reports an internal entry point in a package that does not bundle it', () => {
  const text = "import { open } from '@kontiki/std/internal';";
  const files = { 'packages/wal/src/a.ts': text, 'packages/wal/test/a.ts': text, 'packages/client/src/a.ts': text };
  expect(problems(files)).toEqual([expect.stringContaining('is not published')]);
});
