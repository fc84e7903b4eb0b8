import { describe, expect, it } from 'vitest';
import { format } from '../src/finding.js';
import { inMemoryRepository } from '../src/repository.js';
import { dependencies } from '../src/rules/dependencies.js';

const manifest = (name: string, ...dependencies: string[]): string =>
  JSON.stringify({ name, dependencies: Object.fromEntries(dependencies.map((each) => [each, '*'])) });

const base = {
  'tools/build/package.json': JSON.stringify({ name: 'build', devDependencies: { vitest: '1' } }),
  'packages/std/package.json': manifest('@kontiki/std'),
  'packages/raft/package.json': manifest('@kontiki/raft', '@kontiki/std'),
  'packages/wal/package.json': manifest('@kontiki/wal', '@kontiki/std'),
  'packages/mvcc/package.json': manifest('@kontiki/mvcc', '@kontiki/std', 'abstract-level'),
  'packages/raft/src/uses.ts': "import '@kontiki/std';",
  'packages/wal/src/uses.ts': "import '@kontiki/std';",
  'packages/sim/src/uses.ts': "import '@kontiki/std';",
  'packages/mvcc/src/uses.ts': "import '@kontiki/std';",
  'packages/mvcc/src/adapters/uses.ts': "import type { AbstractLevel } from 'abstract-level';",
  'apps/server/src/member/system/preload.ts': "import '@kontiki/raft'; import '@kontiki/wal';",
  'packages/daemon/src/settings/uses.ts': "import 'yaml';",
  'packages/daemon/package.json': manifest('@kontiki/daemon', 'yaml'),
  'packages/sim/package.json': manifest('@kontiki/sim', '@kontiki/std'),
  'apps/server/package.json': manifest('kontiki', 'yaml'),
  'tools/bench/package.json': manifest('@kontiki-tools/bench', '@kontiki/raft', 'kontiki'),
  'examples/counter/package.json': manifest('@kontiki-examples/counter', '@kontiki/raft'),
};
const problems = (files: Record<string, string>): string[] =>
  dependencies(inMemoryRepository({ ...base, ...files })).map(format);

describe('package dependencies', () => {
  it('rejects bundled packages among the dependencies', () => {
    const client = { 'packages/client/src/a.ts': "import '@kontiki/std';" };
    const problem = expect.stringContaining('@kontiki/std is bundled, but declared as a dependency');
    expect(problems({ ...client, 'packages/client/package.json': manifest('@kontiki/client') })).toEqual([]);
    expect(
      problems({ ...client, 'packages/client/package.json': manifest('@kontiki/client', '@kontiki/std') }),
    ).toEqual([problem]);
  });

  it('accepts allowed imports', () => {
    expect(
      problems({
        'packages/raft/src/a.ts': "import { assert } from '@kontiki/std'; import './b.js'; import 'node:fs';",
        'packages/raft/test/a.test.ts': "import '@kontiki/sim'; import 'vitest'; import '@kontiki/raft';",
        'packages/mvcc/src/adapters/level.ts': "import type { AbstractLevel } from 'abstract-level';",
        'tools/bench/src/main.ts': "import '@kontiki/raft'; import 'kontiki'; import 'vitest';",
        'examples/counter/src/main.ts': "import '@kontiki/raft';",
      }),
    ).toEqual([]);
  });

  it('accepts an optional peer dependency in the files that need it', () => {
    const uses = { 'packages/raft/src/node/a.ts': "import '@kontiki/wal';" };
    const peer = {
      name: '@kontiki/raft',
      dependencies: { '@kontiki/std': '*' },
      peerDependencies: { '@kontiki/wal': '*' },
    };
    const optional = { ...peer, peerDependenciesMeta: { '@kontiki/wal': { optional: true } } };
    expect(problems({ ...uses, 'packages/raft/package.json': JSON.stringify(optional) })).toEqual([]);
    expect(problems({ ...uses, 'packages/raft/package.json': JSON.stringify(peer) })).toEqual([
      expect.stringContaining('@kontiki/wal is not an optional peer dependency'),
    ]);
  });

  it('reports an import of one app by another', () => {
    const ctl = { 'apps/ctl/package.json': manifest('kontikictl') };
    expect(problems({ ...ctl, 'apps/ctl/src/a.ts': "import 'kontiki/offline';" })).toContainEqual(
      expect.stringContaining('apps/ctl may not import kontiki'),
    );
  });

  it.each([
    ['an import', "import { Wal } from '@kontiki/wal';"],
    ['a type import', "import type { Wal } from '@kontiki/wal';"],
    ['a further entry point', "import '@kontiki/wal/testing';"],
    ['an export', "export { Wal } from '@kontiki/wal';"],
    ['an import type', "type W = import('@kontiki/wal').Wal;"],
    ['a dynamic import', "const wal = await import('@kontiki/wal');"],
    ['a require', "const wal = require('@kontiki/wal');"],
  ])('reports an import of another package: %s', (_, code) => {
    expect(problems({ 'packages/raft/src/a.ts': `\n${code}` })).toEqual([
      expect.stringMatching(
        /^packages\/raft\/src\/a\.ts:2 {2}\[.*\] packages\/raft may not import @kontiki\/wal.*apps\/server\.$/,
      ),
      expect.stringContaining('not declared'),
    ]);
  });

  it.each([
    ['packages/raft/test/a.test.ts', '@kontiki/wal', 'packages/raft may not import @kontiki/wal'],
    ['packages/raft/src/a.ts', '@kontiki/sim', 'packages/raft may not import @kontiki/sim'],
    ['packages/raft/src/a.ts', 'kontiki', 'packages/raft may not import kontiki'],
    ['packages/std/src/a.ts', '@kontiki/raft', 'packages/std may not import @kontiki/raft, only external packages'],
    ['apps/server/src/a.ts', '@kontiki-tools/bench', 'apps/server may not import @kontiki-tools/bench'],
    ['examples/counter/src/a.ts', 'kontiki', 'examples/counter may not import kontiki'],
    ['packages/mvcc/src/store.ts', 'abstract-level', 'only in src/adapters/'],
    ['packages/daemon/src/log/logger.ts', 'yaml', 'only in src/settings/'],
    ['packages/raft/src/a.ts', 'lodash', 'lodash may be imported in packages/raft nowhere'],
    ['packages/raft/src/a.ts', '@scope/thing/deep', '@scope/thing may be imported in packages/raft nowhere'],
    ['packages/mvcc/src/adapters/a.ts', 'level', 'level is imported but not declared'],
    ['tools/bench/src/main.ts', 'lodash', 'lodash is imported but not declared'],
  ])('reports %s importing %s', (file, specifier, problem) => {
    expect(problems({ [file]: `import '${specifier}';` }).join('\n')).toContain(problem);
  });

  it('reports a package without rules, and a dependency that is not allowed', () => {
    expect(
      problems({
        'packages/cache/package.json': manifest('@kontiki/cache'),
        'packages/raft/package.json': manifest('@kontiki/raft', '@kontiki/std', '@kontiki/wal'),
      }),
    ).toEqual([
      expect.stringContaining('@kontiki/wal is declared but no source imports it'),
      expect.stringContaining('packages/raft may not import @kontiki/wal'),
      expect.stringContaining('packages/cache has no package rules'),
    ]);
  });
});
