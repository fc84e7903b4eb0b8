import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { EncodedLeafCache } from './encoded-leaf-cache.js';
import type { Leaf } from './index/btree-node.js';
import { KeyIndex } from './index/key-index.js';
import { all, between, single } from './range.js';
import { MvccStore } from './store.js';
import { openMemoryBackend } from './testing/memory-backend.js';
import { singleEntries } from './testing/single-entries.js';
import type { EncodedRangeResult, KeyRange, RangeOptions } from './types.js';

const KEYS = 500;
const name = (n: number): string => `k${String(n).padStart(4, '0')}`;

async function filled(valueBytes = 10): Promise<{ store: MvccStore; clock: ManualClock }> {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  for (let i = 0; i < KEYS; i++) store.put(name(i), new Uint8Array(valueBytes).fill(i));
  return { store, clock };
}

const text = ({ kvs, ...rest }: EncodedRangeResult): string =>
  [JSON.stringify(rest), ...kvs.map((kv) => toLatin1(kv))].join('\n');

describe('entries that are read often', () => {
  it('are packed from the second read on, until one of them changes', async () => {
    const { store, clock } = await filled();
    const read = () => clock.until(store.encoded.rangeInSlices(all()));
    expect((await read()).kvs).toHaveLength(KEYS);
    const second = await read();
    expect(second.kvs.length).toBeLessThan(KEYS / 40);
    expect((await read()).kvs).toEqual(second.kvs);
    store.put(name(KEYS / 2), fromLatin1('changed'));
    const changed = (await read()).kvs;
    expect(changed.length).toBeGreaterThan(second.kvs.length);
    expect(changed.filter((one) => second.kvs.includes(one))).toHaveLength(second.kvs.length - 1);
  });

  it('equal single entries, whatever is written, deleted, compacted and read in between', async () => {
    const { store, clock } = await filled();
    const random = new SeededRandom(3);
    let together = 0;
    for (let round = 0; round < 3000; round++) {
      const key = name(random.int(KEYS * 2));
      const kept = store.revision - Math.max(1, store.compactedRevision);
      switch (random.int(12)) {
        case 0:
          store.put(key, fromLatin1(`round ${round}`));
          break;
        case 1:
          store.deleteRange(random.int(20) === 0 ? between(key, name(random.int(KEYS * 2))) : single(key));
          break;
        case 2:
          // A transaction that is rolled back.
          expect(() =>
            store.txn({
              compares: [],
              success: [
                { kind: 'put', key, value: fromLatin1('never') },
                { kind: 'put', key: 'Ω', value: fromLatin1('') },
              ],
              failure: [],
            }),
          ).toThrow('latin1');
          break;
        case 3:
          if (kept === 0 || random.int(20) > 0) break;
          store.compact(store.revision - random.int(Math.min(50, kept)));
          await clock.until(store.compacted());
          break;
        default: {
          const range: KeyRange = random.int(2) === 0 ? all() : between(key, name(random.int(KEYS * 2)));
          const back = random.int(2) * random.int(Math.min(50, kept) + 1);
          const options: RangeOptions = { revision: store.revision - back, limit: random.int(2) * random.int(200) };
          const result = await clock.until(store.encoded.rangeInSlices(range, options));
          if (result.kvs.some((one) => !(one instanceof Uint8Array))) together++;
          const expected = text(store.encoded.range(range, options));
          if (text(singleEntries(result)) !== expected) expect(text(singleEntries(result))).toBe(expected);
        }
      }
    }
    expect(together).toBeGreaterThan(500);
  });

  it('are correct after a compaction has merged leaves', async () => {
    const { store, clock } = await filled();
    const compact = async (): Promise<void> => {
      store.compact(store.revision);
      await clock.until(store.compacted());
    };
    for (let i = 0; i < KEYS; i += 2) store.deleteRange(single(name(i)));
    await compact();
    // Leaves are half full. The last one is reduced until it is merged with the previous one, which has not changed.
    for (let i = KEYS - 10; i >= 0; i -= 10) {
      for (let times = 0; times < 2; times++) await clock.until(store.encoded.rangeInSlices(all()));
      store.deleteRange(between(name(i), name(i + 10)));
      await compact();
      const result = await clock.until(store.encoded.rangeInSlices(all()));
      expect(text(singleEntries(result))).toBe(text(store.encoded.range(all())));
    }
  });

  it('stay within the memory limit; those that are not read are evicted first', () => {
    const index = new KeyIndex();
    for (let i = 0; i < KEYS; i++) index.put(name(i), i + 1, i + 1);
    const leaves: Leaf[] = [];
    index.leavesStep(all(), KEYS, (leaf) => leaves.push(leaf) > 0);
    const maxBytes = 30_000;
    const cache = new EncodedLeafCache(() => new Uint8Array(98), maxBytes);
    const held = (): number => leaves.reduce((sum, { encoded }) => sum + (encoded?.fields.length ?? 0), 0);
    const [favourite, ...others] = leaves;
    cache.get(favourite!, 64);
    const first = cache.get(favourite!, 64);
    for (let round = 0; round < 100; round++) {
      const other = others[round % others.length]!;
      for (let times = 0; times < 2; times++) cache.get(other, 64);
      expect(cache.get(favourite!, 64)).toBe(first);
      expect(held()).toBeLessThanOrEqual(maxBytes);
    }
    const random = new SeededRandom(5);
    for (let round = 0; round < 1000; round++) {
      cache.get(leaves[random.int(leaves.length)]!, 64);
      expect(held()).toBeLessThanOrEqual(maxBytes);
    }
    expect(held()).toBeGreaterThan(maxBytes / 3);
  });

  it('are not packed for a read of a few', async () => {
    const { store, clock } = await filled();
    const few = between(name(100), name(110));
    for (const [range, limit] of [
      [few, 0],
      [all(), 10],
    ] as const) {
      const read = () => clock.until(store.encoded.rangeInSlices(range, { limit }));
      for (let times = 0; times < 3; times++) expect((await read()).kvs).toHaveLength(10);
    }
    for (let times = 0; times < 2; times++) await clock.until(store.encoded.rangeInSlices(all()));
    expect((await clock.until(store.encoded.rangeInSlices(few))).kvs.length).toBeLessThan(3);
  });

  it('are not kept beyond `rangeCacheBytes`', async () => {
    const clock = new ManualClock();
    const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock, rangeCacheBytes: 0 });
    for (let i = 0; i < KEYS; i++) store.put(name(i), new Uint8Array(10));
    const read = () => clock.until(store.encoded.rangeInSlices(all()));
    const [, second, third] = [await read(), await read(), await read()];
    // A leaf may exceed the limit.
    expect(third.kvs.filter((one) => second.kvs.includes(one)).length).toBeLessThanOrEqual(1);
    expect(text(singleEntries(third))).toBe(text(store.encoded.range(all())));
  });

  it('count as held by a read that pauses, as single entries do', async () => {
    const { store, clock } = await filled(100);
    let now = 0;
    clock.monotonic = () => (now += 10);
    const totalBytes = store.encoded.range(all()).kvs.reduce((sum, { length }) => sum + length, 0);
    for (let times = 0; times < 3; times++) {
      let held = 0;
      await store.encoded.rangeInSlices(all(), {}, undefined, async (_waiting, heldBytes) => {
        held = heldBytes!;
      });
      expect(held).toBeGreaterThan(totalBytes / 2);
      expect(held).toBeLessThan(totalBytes * 1.1);
    }
  });

  it('are not packed if they are large', async () => {
    const { store, clock } = await filled(8000);
    for (let times = 0; times < 3; times++) {
      expect((await clock.until(store.encoded.rangeInSlices(all()))).kvs).toHaveLength(KEYS);
    }
  });
});
