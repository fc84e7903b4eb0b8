import { expect, it } from 'vitest';
import { inMemoryRepository } from '../src/repository.js';
import { costlyImports } from '../src/rules/costly-imports.js';

it('reports node:http in programs, but not its types, and not in tests', () => {
  const repository = inMemoryRepository({
    'apps/server/src/a.ts': "import type { Server } from 'node:http';\nimport { request } from 'node:http';",
    'apps/server/src/a.test.ts': "import { request } from 'node:http';",
  });
  expect(costlyImports(repository)).toMatchObject([{ file: 'apps/server/src/a.ts', line: 2 }]);
});
