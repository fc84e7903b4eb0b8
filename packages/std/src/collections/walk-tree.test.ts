import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { walkTree } from './walk-tree.js';

type Tree = number | readonly Tree[];

function walked(nodes: readonly Tree[]): readonly (readonly [Tree, number])[] {
  const visits: [Tree, number][] = [];
  walkTree({ nodes, context: 0 }, (node, depth) => {
    visits.push([node, depth]);
    return typeof node === 'number' ? undefined : { nodes: node, context: depth + 1 };
  });
  return visits;
}

it('visits the nodes in the order of a recursion, with the context of their parent', async () => {
  const { forest } = fc.letrec<{ tree: Tree; forest: readonly Tree[] }>((tie) => ({
    tree: fc.oneof({ maxDepth: 5 }, fc.nat(), tie('forest')),
    forest: fc.array(tie('tree'), { maxLength: 3 }),
  }));
  const model = (nodes: readonly Tree[], depth: number): readonly (readonly [Tree, number])[] =>
    nodes.flatMap((node) => [[node, depth] as const, ...(typeof node === 'number' ? [] : model(node, depth + 1))]);
  await fc.assert(fc.property(forest, (nodes) => void expect(walked(nodes)).toEqual(model(nodes, 0))));
});
