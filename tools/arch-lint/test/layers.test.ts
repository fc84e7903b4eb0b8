import { describe, expect, it } from 'vitest';
import { inMemoryRepository } from '../src/repository.js';
import { layers } from '../src/rules/layers.js';

function problems(from: string, to: string): string[] {
  const files = { [`apps/server/src/${to}.ts`]: '', [`apps/server/src/${from}.ts`]: `import '../${to}.js';` };
  return layers(inMemoryRepository(files)).map(({ problem }) => problem);
}

describe('layers', () => {
  it('accepts imports from the same folder and from below, and all of tests', () => {
    expect(problems('rpc/a', 'rpc/b')).toEqual([]);
    expect(problems('rpc/a', 'config/b')).toEqual([]);
    expect(problems('config/a.test', 'rpc/b')).toEqual([]);
  });

  it('reports an import from above or from a neighbour', () => {
    expect(problems('config/a', 'rpc/b')).toEqual(['rpc/ is not below config/']);
    expect(problems('storage/a', 'apply/b')).toEqual(['apply/ is not below storage/']);
  });

  it('reports a folder without a layer', () => {
    expect(problems('other/a', 'config/b')).toEqual(['other/ belongs to no layer']);
  });
});
