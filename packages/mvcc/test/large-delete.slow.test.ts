import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeKey } from '../src/codec.js';
import { KeyIndex } from '../src/index/key-index.js';
import { all, between, from, MvccStore, prefix, type Txn } from '../src/index.js';
import { openMemoryBackend } from '../src/testing/index.js';
import { TimeSlicer } from '../src/time-slicer.js';
import { IncrementalView } from '../src/txn/incremental-view.js';
import { runBlocking } from '../src/txn/steps.js';
import { Write } from '../src/txn/write.js';

const VALUE = Uint8Array.of(1);
const keysOf = (count: number): string[] => Array.from({ length: count }, (_, i) => `k/${1000 + i}`);

async function storeWith(keys: readonly string[], plannedDeletes = Number.POSITIVE_INFINITY): Promise<MvccStore> {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock, watch: { plannedDeletes } });
  for (const key of keys) store.put(key, VALUE);
  return store;
}

it('a write keeps one object for a long run of deletes', async () => {
  const { history } = await openMemoryBackend({ clock: new ManualClock() });
  const source = { index: new KeyIndex(), compactedRevision: -1, load: (ordinal: number) => history.read(ordinal) };
  const filling = new Write(source, history, 1, 8);
  for (const key of keysOf(2000)) filling.put(key, VALUE, 0n);
  const write = new Write(source, history, 2, 8);
  expect(write.deleteRange(all())).toBe(2000);
  expect(write.stored).toHaveLength(1);
  expect([...write.changes()]).toEqual(keysOf(2000).map((key) => ({ kind: 'delete', key })));
});

it('a delete across the branches of a tall index leaves every range counted correctly', async () => {
  const keys = Array.from({ length: 20_000 }, (_, i) => `k/${10_000 + i}`);
  const store = await storeWith(keys);
  expect(store.deleteRange(between('k/12345', 'k/25000')).deleted).toBe(12_655);
  const left = keys.filter((key) => key < 'k/12345' || key >= 'k/25000');
  for (const start of keys.filter((_, i) => i % 1000 === 0)) {
    expect(store.range(from(start), { countOnly: true }).count).toBe(left.filter((key) => key >= start).length);
  }
});

it('runs of deletes have the effects of single ones, also in a transaction that is rolled back', async () => {
  const op = fc.oneof(
    fc.constantFrom('k/', 'k/10', 'k/12', 'k/1004').map((start) => ({ kind: 'delete', range: prefix(start) }) as const),
    fc.record({
      ...{
        kind: fc.constant('put' as const),
        key: fc.constantFrom('k/1004', 'k/1200', 'new'),
        ignoreValue: fc.boolean(),
      },
      ...{ value: fc.constant(VALUE), lease: fc.constantFrom(0n, 7n) },
    }),
  );
  await fc.assert(
    fc.property(fc.constantFrom(5, 256, 600), fc.array(fc.array(op, { maxLength: 4 })), async (count, txns) => {
      const outcomeOf = async (store: MvccStore) => {
        const run = (success: Txn['success']): unknown => {
          try {
            return store.txn({ compares: [], success, failure: [] });
          } catch (error) {
            return String(error);
          }
        };
        return [txns.map(run), store.range(all()), store.deletionBytes, await store.hash()];
      };
      expect(await outcomeOf(await storeWith(keysOf(count), 3))).toEqual(
        await outcomeOf(await storeWith(keysOf(count))),
      );
    }),
    { numRuns: 50 },
  );
});

it('the memory for a delete follows the number and the length of the keys that exist', async () => {
  const store = await storeWith(['a'.repeat(1000), 'b'.repeat(3000)]);
  const both = store.deletionBytes;
  expect(both).toBeGreaterThan(4000);
  expect(store.deleteKeys(['b'.repeat(3000), 'missing'])).toEqual({ revision: 4 });
  expect(store.deletionBytes).toBe(both / 2);
  store.deleteRange(all());
  expect(store.deletionBytes).toBe(0);
});

it('reads and deletes leave packed keys packed', async () => {
  const { history } = await openMemoryBackend({ clock: new ManualClock() });
  const index = new KeyIndex();
  const source = { index, compactedRevision: -1, load: (ordinal: number) => history.read(ordinal) };
  const filling = new Write(source, history, 1, 8);
  for (const key of keysOf(500)) filling.put(key, VALUE, 0n);
  // Encoding packs the leaves.
  for (const encoder = index.encoder(); encoder.next() !== undefined;);
  const packed: boolean[] = [];
  const view = new IncrementalView(source as never, {
    revision: 2,
    oldest: -1,
    slices: new TimeSlicer(new ManualClock()),
    check() {},
  });
  await view.visitKeys(all(), () => true, {});
  new Write(source, history, 2, 8).deleteRange(all());
  index.walk(all(), { enter: () => true, visit: (leaf) => packed.push(leaf.packed !== undefined) > 0 });
  expect(new Set(packed)).toEqual(new Set([true]));
  expect(index.keyBytes).toBe(500 * 6);
});

it.each([
  [3, 300_000],
  [200, 20_000],
])(
  'the events of a delete of %i keys of %i bytes are not buffered, and few are read at a time',
  async (count, bytes) => {
    const keys = keysOf(count).map((key) => key.padEnd(bytes, 'x'));
    const store = await storeWith(keys, 1024);
    const watcher = store.watchers.open({ range: all(), prevKv: false, consumer: { onReadable() {} } });
    expect(store.deleteRange(all()).deleted).toBe(count);
    expect(store.watchStatus.pendingEvents).toBe(1);
    const planned = store.watchers.takePlanned(watcher);
    if (planned?.kind !== 'planned') throw new Error('no plan');
    const cursor = store.planned.reader(planned.oldestRevision).events(planned);
    const batches: string[][] = [];
    while (runBlocking(cursor.fill())) {
      batches.push([]);
      for (; cursor.peek() !== undefined; cursor.advance()) batches.at(-1)!.push(decodeKey(cursor.peek()!.encodedKv));
    }
    expect(batches.flat().join() === keys.join()).toBe(true);
    expect(Math.max(...batches.map(({ length }) => length)) * bytes).toBeLessThan(64 * 1024 + bytes + 1);
  },
);
