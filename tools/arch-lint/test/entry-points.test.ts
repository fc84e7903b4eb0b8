import { describe, expect, it } from 'vitest';
import { format } from '../src/finding.js';
import { inMemoryRepository } from '../src/repository.js';
import { entryPoints } from '../src/rules/entry-points.js';

const entry = (stem: string): object => ({
  '@kontiki/source': `./src/${stem}.ts`,
  require: { types: `./dist/commonjs/${stem}.d.ts`, default: `./dist/commonjs/${stem}.js` },
  types: `./dist/${stem}.d.ts`,
  default: `./dist/${stem}.js`,
});
const manifest = (exports: object): string => JSON.stringify({ name: '@kontiki/x', exports });
const index = '/** @packageDocumentation */\n';
const base = {
  'packages/x/package.json': manifest({ '.': entry('index') }),
  'packages/x/src/index.ts': `${index}export { a } from './a.js';`,
  'tools/t/src/index.ts': index,
  'packages/x/tsup.config.ts': "export default preset('src/index.ts');",
  'packages/y/package.json': JSON.stringify({ name: '@kontiki/y' }),
  'tools/t/package.json': JSON.stringify({
    name: '@kontiki-tools/t',
    private: true,
    exports: { '.': { '@kontiki/source': './src/index.ts' } },
  }),
};
const problems = (files: Record<string, string>): string[] =>
  entryPoints(inMemoryRepository({ ...base, ...files })).map(format);

describe('entry points', () => {
  it('accepts named exports, namespaces and imports of entry points', () => {
    expect(
      problems({
        'packages/x/src/index.ts': `${index}export * as rpc from './gen/rpc.js'; export type { B } from './b.js';`,
        'packages/x/src/inner.ts': "export * from './index.js';",
        'packages/y/src/a.ts': "import '@kontiki/x'; import '../test/b.js'; import '@kontiki/xylophone';",
      }),
    ).toEqual([]);
  });

  it.each([
    ["export * from './a.js';", 'contains "export *"'],
    ["export type * from './a.js';", 'contains "export *"'],
  ])('reports an export of everything: %s', (code, problem) => {
    expect(problems({ 'packages/x/src/index.ts': `${index}${code}` })).toEqual([
      expect.stringMatching(/^packages\/x\/src\/index\.ts:2 {2}\[entry points\]/),
    ]);
    expect(problems({ 'packages/x/src/index.ts': `${index}${code}` })[0]).toContain(problem);
  });

  it('reports an entry point without description', () => {
    expect(problems({ 'packages/x/src/index.ts': '' })).toEqual([expect.stringContaining('no @packageDocumentation')]);
  });

  it.each([
    [{ '.': entry('gone') }, 'refers to ./src/gone.ts, which does not exist'],
    [{ '.': { types: './dist/index.d.ts', default: './dist/index.js' } }, 'has no "@kontiki/source"'],
    [{ '.': { ...entry('index'), types: './dist/main.d.ts' } }, 'does not refer to the build output'],
    [{ '.': { ...entry('index'), default: './src/index.ts' } }, 'does not refer to the build output'],
    [{ '.': { ...entry('index'), require: undefined } }, 'does not refer to the build output'],
    [{ '.': { default: './dist/index.js', ...entry('index') } }, 'does not refer to the build output'],
    [{ '.': entry('index'), './two': entry('two') }, 'tsup.config.ts does not build'],
  ])('reports invalid entry points: %j', (exports, problem) => {
    const files = { 'packages/x/package.json': manifest(exports), 'packages/x/src/two.ts': index };
    expect(problems(files).join('\n')).toContain(problem);
  });

  it.each([
    ["import '@kontiki/x/src/a.js';", 'is not an entry point of packages/x. Its entry points are @kontiki/x.'],
    ["import type { A } from '@kontiki/x/testing';", 'is not an entry point of packages/x'],
    ["import '@kontiki/y';", 'is not an entry point of packages/y. It has no entry points.'],
  ])('reports an import of an internal file: %s', (code, problem) => {
    expect(problems({ 'packages/z/src/a.ts': code }).join('\n')).toContain(problem);
  });
});
