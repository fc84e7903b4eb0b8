import type { ChangedRevision, Write } from '@kontiki/transfer';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { joinMoves, moveOf } from './moves.js';

const writesOf = (pairs: readonly (readonly [string, string])[]): Write[] =>
  pairs.flatMap(([from, to]): Write[] => [
    { target: { key: from }, revision: 1, kind: 'deleted' },
    { target: { key: to }, revision: 1, kind: 'created' },
  ]);
const moved = (from: string, to: string, names: string): Write[] =>
  writesOf([...names].map((name) => [from + name, to + name]));

/** The revisions of each entry. @param all  the writes of the revisions from 0 on */
async function entriesOf(all: readonly (readonly Write[])[]): Promise<number[][]> {
  async function* history(): AsyncGenerator<ChangedRevision, number> {
    for (const [revision, { length }] of [...all.entries()].reverse())
      yield { revision, counts: { created: 0, changed: 0, deleted: length / 2 }, changes: [] };
    return 1;
  }
  const entries: number[][] = [];
  for await (const { revisions } of joinMoves(history(), async (revision) => moveOf(all[revision]!)))
    entries.push(revisions.map(({ revision }) => revision));
  return entries;
}

it('joins the transactions of a move, whatever its names are', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', '/'), maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(name, name, fc.constantFrom('5', '56'), async (from, to, last) => {
      fc.pre(from !== to);
      expect(await entriesOf(['12', '34', last].map((names) => moved(from, to, names)))).toEqual([[2, 1, 0]]);
    }),
  );
});

it('keeps apart other moves, a second move of the same keys, and other changes', async () => {
  const other = writesOf([
    ['a/3', 'b/3'],
    ['a/4', 'c/4'],
  ]);
  expect(await entriesOf([moved('a/', 'b/', '12'), other, moved('a/', 'b/', '56')])).toEqual([[2], [1], [0]]);
  expect(await entriesOf([moved('a/', 'b/', '12'), moved('a/', 'c/', '34'), moved('a/', 'c/', '5')])).toEqual([
    [2, 1],
    [0],
  ]);
  expect(await entriesOf([moved('a/', 'a/a/', '12'), moved('a/a/', 'a/a/a/', '12')])).toEqual([[1], [0]]);
});
