import { describe, expect, it } from 'vitest';
import { format } from '../src/finding.js';
import { inMemoryRepository } from '../src/repository.js';
import { relativeImports } from '../src/rules/relative-imports.js';

const manifests = {
  'packages/x/package.json': '{ "name": "@kontiki/x" }',
  'tools/t/package.json': '{ "name": "@kontiki-tools/t" }',
  'tools/u/package.json': '{ "name": "@kontiki-tools/u" }',
};
const problems = (file: string, code: string): string[] =>
  relativeImports(inMemoryRepository({ ...manifests, [file]: code })).map(format);

describe('relative imports', () => {
  it('accepts imports within a package, and imports by name', () => {
    expect(problems('packages/x/test/a.ts', "import '../src/a.js'; import '@kontiki-tools/t';")).toEqual([]);
  });

  it.each([
    ['packages/x/test/a.test.ts', "import '../../../tools/t/src/index.js';", 'tools/t. Import @kontiki-tools/t'],
    ['tools/u/src/a.ts', "import type { A } from '../../t/src/index.js';", 'tools/t. Import @kontiki-tools/t'],
    ['tools/u/a.mjs', "await import('../../packages/x/src/a.js');", 'packages/x. Import @kontiki/x'],
  ])('reports %s with %s', (file, code, problem) => {
    expect(problems(file, code)).toEqual([expect.stringContaining(`is a file of ${problem}`)]);
  });
});
