import { flipBit } from '@kontiki/std/internal';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { all, between, single } from '../../range.js';
import { MvccStore } from '../../store.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';

const KEYS = 200;
const VALUE_BYTES = 4100;
const PLENTY = 2 ** 30;
const HOUR_MS = 3_600_000;
const keyOf = (i: number) => `k${String(i).padStart(3, '0')}`;
const indexes = Array.from({ length: KEYS }, (_, i) => i);

/** A store of several times its cache, whose neighbouring keys are far apart in the file. */
async function setUp(maxHotBytes = PLENTY) {
  const [disk, clock] = [new MemoryFileSystem(), new ManualClock()];
  const seen = { bytes: 0, rangeCalls: 0 };
  const open = disk.open.bind(disk);
  disk.open = async (...args) => {
    const file = await open(...args);
    const read: typeof file.read = (buffer, position) => {
      seen.bytes += buffer.length;
      return file.read(buffer, position);
    };
    return { ...file, read, readRanges: async () => seen.rangeCalls++ < 0 };
  };
  const backend = await openMemoryBackend({ clock, cacheBytes: 100_000 }, disk);
  const store = await MvccStore.open({ backend, clock, rangeCacheBytes: 100_000 });
  for (const i of indexes) store.put(keyOf((i * 7) % KEYS), new Uint8Array(VALUE_BYTES).fill((i * 7) % KEYS));
  await backend.commit();
  store.cached.limitHotCache(maxHotBytes, 0);
  const get = async (i: number) => (await store.cached.rangeEncoded(single(keyOf(i)))).kvs[0]?.at(-1);
  const bytesReadBy = async (read: () => Promise<unknown>) => {
    seen.bytes = 0;
    await read();
    return seen.bytes;
  };
  const passes = {
    lists: () => store.rangeInSlices(all()),
    async pages() {
      for (let i = 0; i < KEYS; i += 10) await store.rangeInSlices(between(keyOf(i), keyOf(i + 10)));
    },
    async gets() {
      for (const i of indexes) await get(i);
    },
  };
  return { store, backend, disk, clock, seen, get, bytesReadBy, passes };
}

it.each(['lists', 'pages', 'gets'] as const)(
  'the hot cache grows for repeated %s, and not for one pass',
  async (how) => {
    const { store, passes, bytesReadBy } = await setUp();
    await passes[how]();
    expect(store.cached.hotCacheBytes).toBe(0);
    for (let i = 0; i < 4; i++) await passes[how]();
    expect(await bytesReadBy(passes[how])).toBe(0);
  },
);

it('a response that is measured and then sent counts as one pass, and hashes do not count', async () => {
  const { store, clock } = await setUp();
  store.clearCaches();
  const selection = store.planned.range(all());
  const reader = store.planned.reader(store.revision);
  reader.pin();
  const options = { packs: false, held: { heldBytes: 0 }, maxHeldBytes: 1000 };
  const { byteLength } = await reader.run(reader.measure(selection, options));
  const cursor = reader.entries(selection, { packs: false, responseBytes: 1 });
  while (await reader.run(cursor.fill())) cursor.advance();
  for (let i = 0; i < 3; i++) await clock.until(store.hash(store.revision - i));
  expect(byteLength).toBeGreaterThan(KEYS * VALUE_BYTES);
  expect(store.cached.hotCacheBytes).toBe(0);
});

it('the hot cache keeps what is in use, and releases what is not', async () => {
  const { store, passes, bytesReadBy } = await setUp();
  for (let i = 0; i < 4; i++) await passes.lists();
  for (let hour = 1; hour <= 3; hour++) {
    store.cached.limitHotCache(PLENTY, hour * HOUR_MS);
    expect(await bytesReadBy(passes.lists)).toBe(0);
  }
  for (const hour of [4, 5]) store.cached.limitHotCache(PLENTY, hour * HOUR_MS);
  expect(store.cached.getEncoded(keyOf(0))).toBeNull();
  await passes.lists();
  expect(store.cached.hotCacheBytes).toBe(0);
});

it('a lower limit empties the hot cache, and keeps it empty', async () => {
  const { store, passes } = await setUp();
  for (let i = 0; i < 2; i++) await passes.lists();
  store.cached.limitHotCache(0, 0);
  for (let i = 0; i < 2; i++) await passes.lists();
  expect([store.cached.hotCacheBytes, store.cached.getEncoded(keyOf(0))]).toEqual([0, null]);
});

it('gets read only their own frames, in one call, and a repeated one stays in memory', async () => {
  const { store, get, seen, bytesReadBy } = await setUp(0);
  const wanted = [0, 1, 2, 3];
  const bytes = await bytesReadBy(async () => expect(await Promise.all(wanted.map(get))).toEqual(wanted));
  expect(bytes).toBeLessThan((wanted.length + 1) * VALUE_BYTES);
  expect(seen.rangeCalls).toBe(1);
  await get(2);
  expect(store.cached.getEncoded(keyOf(2))).not.toBeNull();
});

it('damage fails only the get that needs the damaged frame', async () => {
  const { disk, get } = await setUp();
  flipBit(disk, disk.paths().find((path) => path.endsWith('.kvs'))!, 8 * 2000);
  expect(await Promise.allSettled([1, 0, 2].map(get))).toMatchObject([
    { value: 1 },
    { reason: { code: 'CORRUPT' } },
    { value: 2 },
  ]);
});

it('reads agree with a model while the caches change and the files are rewritten', async () => {
  const step = fc.record({ change: fc.nat(5), keys: fc.array(fc.nat(KEYS - 1), { maxLength: 20 }) });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 4 }), async (steps) => {
      const { store, backend, clock, get, passes } = await setUp();
      const model = [...indexes];
      for (const [at, { change, keys }] of steps.entries()) {
        for (const i of keys.slice(0, 3)) store.put(keyOf(i), new Uint8Array(VALUE_BYTES).fill(++model[i]!));
        const reads = Promise.all([passes.lists(), passes.lists(), Promise.all(keys.map(get))]);
        if (change === 0) store.clearCaches();
        else if (change < 3) store.cached.limitHotCache(change === 1 ? 0 : PLENTY, at * HOUR_MS);
        else if (change === 3 && keys.length > 0)
          await clock.until(store.compact(store.revision).done.then(() => backend.defragment()));
        const [first, second, gotten] = await clock.until(reads);
        for (const { kvs } of [first, second]) expect(kvs.map(({ value }) => value.at(-1))).toEqual(model);
        expect(gotten).toEqual(keys.map((i) => model[i]));
      }
    }),
    { numRuns: 8 },
  );
});
