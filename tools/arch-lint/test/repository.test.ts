import { describe, expect, it } from 'vitest';
import { format } from '../src/finding.js';
import { type Repository, readRepository } from '../src/repository.js';
import { costlyImports } from '../src/rules/costly-imports.js';
import { cycles, folderCycles } from '../src/rules/cycles.js';
import { dependencies } from '../src/rules/dependencies.js';
import { documentedTests } from '../src/rules/documented-tests.js';
import { entryPoints } from '../src/rules/entry-points.js';
import { expectations } from '../src/rules/expectations.js';
import { ioBoundaries } from '../src/rules/io-boundaries.js';
import { layers } from '../src/rules/layers.js';
import { machinePaths } from '../src/rules/machine-paths.js';
import { nameLookups } from '../src/rules/name-lookups.js';
import { publicNames } from '../src/rules/public-names.js';
import { relativeImports } from '../src/rules/relative-imports.js';

describe('the repository', () => {
  let repository: Repository;
  const read = (): Repository => (repository ??= readRepository());

  it('is read', () => {
    expect(read().sources.length).toBeGreaterThan(100);
    expect([...read().manifests.keys()]).toContain('packages/std');
  });

  const rules = {
    'packages import only what their rules allow': dependencies,
    'files do not import each other in cycles': cycles,
    'folders do not import each other in cycles': folderCycles,
    'the server and kontikictl import only from lower layers': layers,
    'packages are imported by their entry points only': entryPoints,
    'packages export what their pages show': publicNames,
    'no relative import leaves its package': relativeImports,
    'only drivers and adapters perform I/O': ioBoundaries,
    'programs do not load fetch': costlyImports,
    'host names are resolved by systemResolver': nameLookups,
    'no file contains a local path': machinePaths,
    'tests that are linked in documents exist': documentedTests,
    'there are no expectations in promise executors': expectations,
  };
  for (const [title, rule] of Object.entries(rules)) {
    it(title, () => expect(rule(read()).map(format)).toEqual([]));
  }
});
