import { MvccStore, rowsOf, single } from '@kontiki/mvcc';
import { HISTORY_TABLE, markScheduled } from '@kontiki/mvcc/internal';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { systemClock } from '@kontiki/std/node';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findHistoryConflict } from './history-conflict.js';

const { signal } = new AbortController();

/** A step is `a=1`, `-a` (deletes a), `-ab` (deletes a and b in one revision) or `compact`. */
async function apply(store: MvccStore, steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    if (step[0] === '-') store.deleteKeys([...step.slice(1)]);
    else if (step !== 'compact') store.put(step[0]!, Buffer.from(step.slice(2)));
    else if (store.compactedRevision < store.revision) await store.compact(store.revision).done;
  }
}

async function dataAfter(steps: readonly string[]) {
  const backend = await openMemoryBackend({ clock: systemClock });
  const store = await MvccStore.open({ backend, clock: systemClock });
  await apply(store, steps);
  return { store, backend, [Symbol.asyncDispose]: () => store.close().then(() => backend.close()) };
}

const write = fc.constantFrom('a=1', 'a=2', 'b=1', 'b=2', 'c=1', '-a', '-b', '-abc');
const writes = fc.array(write);
const steps = fc.array(fc.oneof(write, write, write, fc.constant('compact')));

it('a continuation has no conflict, also during a compaction and while the member catches up', () =>
  fc.assert(
    fc.property(steps, steps, steps, fc.nat(20), fc.boolean(), async (shared, missed, next, count, compacts) => {
      await using own = await dataAfter(shared);
      await using later = await dataAfter([...shared, ...missed]);
      if (compacts) markScheduled(later.backend, later.store.revision);
      const conflict = findHistoryConflict(own, later.backend, signal);
      await apply(own.store, [...missed, ...next].slice(0, count));
      expect(await conflict).toBeUndefined();
    }),
    { numRuns: 300 },
  ));

it('without a compaction, the conflict is the first revision at which reads differ', () =>
  fc.assert(
    fc.property(writes, writes, writes, async (shared, ours, theirs) => {
      await using own = await dataAfter([...shared, ...ours]);
      await using later = await dataAfter([...shared, ...theirs]);
      const read = (store: MvccStore, revision: number): string | false =>
        revision <= store.revision &&
        [...'abc']
          .flatMap((key) => store.range(single(key), { revision }).kvs)
          .map(({ key, value, modRevision }) => `${key} ${value} ${modRevision}`)
          .join();
      const revisions = Array.from({ length: own.store.revision }, (_, i) => i + 1);
      const expected = revisions.find((revision) => read(own.store, revision) !== read(later.store, revision));
      expect(await findHistoryConflict(own, later.backend, signal)).toBe(expected);
    }),
  ));

it.each([
  ['another value', 'a=1', 'a=2 b=1 compact'],
  ['a lost update', 'a=1 b=1 a=2', 'a=1 b=1 b=2 b=3 compact'],
  ['a lost delete', 'a=1 b=1 -a', 'a=1 b=1 b=2 b=3 compact'],
  ['a key that the member never had', 'a=1', 'b=1 b=2 compact'],
  ['a lower revision', 'a=1 -a compact', 'a=1'],
])('%s is a conflict after a compaction too', async (_, ours, theirs) => {
  await using own = await dataAfter(ours.split(' '));
  await using later = await dataAfter(theirs.split(' '));
  expect(await findHistoryConflict(own, later.backend, signal)).toBe(own.store.revision);
});

it('a compaction can make a history that has lost a key identical to one that has deleted it', async () => {
  const stored: unknown[][] = [];
  for (const history of ['a=1 b=1 -b a=2 compact', 'a=1 c=1 -c a=2 compact']) {
    await using own = await dataAfter(['a=1', 'b=1']);
    await using later = await dataAfter(history.split(' '));
    expect(await findHistoryConflict(own, later.backend, signal)).toBeUndefined();
    stored.unshift([]);
    for await (const rows of rowsOf(later.backend, HISTORY_TABLE)) stored[0]!.push(...rows);
  }
  expect(stored[0]).toEqual(stored[1]);
});
