import { describe, expect, it } from 'vitest';
import { format } from '../src/finding.js';
import { inMemoryRepository } from '../src/repository.js';
import { cycles, folderCycles } from '../src/rules/cycles.js';

const problems = (files: Record<string, string>): string[] => cycles(inMemoryRepository(files)).map(format);

describe('cycles', () => {
  it('accepts files in dependency order', () => {
    expect(
      problems({
        'packages/x/src/a.ts': "import './b.js'; import './c.js'; import './nowhere.js';",
        'packages/x/src/b.ts': "import type { C } from './c.js';",
        'packages/x/src/c.ts': "import 'node:fs';",
      }),
    ).toEqual([]);
  });

  it('reports a cycle through type imports and folders', () => {
    expect(
      problems({
        'packages/x/src/a.ts': "import { b } from './deep/b.js';",
        'packages/x/src/deep/b.ts': "\nexport { c } from '../c.js';",
        'packages/x/src/c.ts': "\n\nimport type { A } from './a.js';",
      }),
    ).toEqual([
      'packages/x/src/c.ts:3  [no cycles] these import each other: src/a.ts → src/deep/b.ts → src/c.ts → src/a.ts. ' +
        'Move the shared part into a separate file, or pass it as an argument.',
    ]);
  });

  it('reports a file that imports itself, and cycles that do not include the first file', () => {
    expect(problems({ 'packages/x/src/a.ts': "import './a.js';" })).toHaveLength(1);
    expect(
      problems({
        'packages/x/src/a.ts': "import './b.js';",
        'packages/x/src/b.ts': "import './c.js';",
        'packages/x/src/c.ts': "type B = import('./b.js').B;",
        'packages/y/src/a.ts': "await import('./b.js');",
        'packages/y/src/b.ts': "import './a.js';",
      }),
    ).toEqual([expect.stringContaining('src/b.ts → src/c.ts → src/b.ts'), expect.stringContaining('packages/y')]);
  });
});

describe('cycles of folders', () => {
  const problems = (files: Record<string, string>) =>
    folderCycles(inMemoryRepository(files)).map(({ problem }) => problem);

  it.each(['src', 'src/deep'])('reports folders of %s that import each other through different files', (base) => {
    expect(
      problems({
        [`packages/x/${base}/a/one.ts`]: "import '../b/one.js';",
        [`packages/x/${base}/a/two.ts`]: '',
        [`packages/x/${base}/b/one.ts`]: '',
        [`packages/x/${base}/b/inner/two.ts`]: "import type { A } from '../../a/two.js';",
      }),
    ).toEqual([`these import each other: ${base}/a → ${base}/b → ${base}/a`]);
  });

  it('counts a file beside a folder, and no test', () => {
    const files = { 'packages/x/src/a.ts': "import './b/one.js';", 'packages/x/src/b/one.ts': '' };
    expect(problems({ ...files, 'packages/x/src/b/two.ts': "import '../a.js';" })).toHaveLength(1);
    expect(problems({ ...files, 'packages/x/src/b/two.test.ts': "import '../a.js';" })).toEqual([]);
  });
});
