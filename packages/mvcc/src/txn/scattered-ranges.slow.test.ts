/** Ranges over keys that were written in random order, and are not in the caches. */
import { copy, type FileSystem, SeededRandom } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openFileBackend } from '../adapters/file-backend.js';
import { encodeKeyValue, kvFieldLength, writeKvField } from '../codec.js';
import { all, single } from '../range.js';
import { MvccStore } from '../store.js';
import { NaiveStore } from '../testing/model.js';
import type { RangeOptions } from '../types.js';
import type { RangeItem } from './range-cursor.js';

function encoded(items: readonly RangeItem[]): string {
  const fields = items.map((item) => {
    if (!(item instanceof Uint8Array)) return item.fields;
    const field = new Uint8Array(kvFieldLength(item));
    writeKvField(field, 0, item);
    return field;
  });
  return Buffer.concat(fields).toString('hex');
}

async function usedStore(seed: number, keys: number, sizes: readonly number[], cacheBytes = 0) {
  const [disk, clock, random, model] = [
    new MemoryFileSystem(),
    new ManualClock(),
    new SeededRandom(seed),
    new NaiveStore(),
  ];
  const read = { bytes: 0, blocking: 0 };
  const fileSystem = new Proxy<FileSystem>(disk, {
    get: (_, name: 'open') =>
      name !== 'open'
        ? ((disk[name] as { bind?: (self: unknown) => unknown } | undefined)?.bind?.(disk) ?? disk[name])
        : async (path: string, mode: 'read') => {
            const file = await disk.open(path, mode);
            return {
              ...file,
              read: (into: Uint8Array, at: number) => file.read(into, at).finally(() => (read.bytes += into.length)),
              readNow: (into: Uint8Array, at: number) => ++read.blocking && file.readNow(into, at),
            };
          },
  });
  const leases = new Map<string, bigint>();
  const open = async () => {
    const backend = await openFileBackend({
      fileSystem,
      directory: '/db',
      clock,
      cacheBytes,
      segmentBytes: 2 ** 20,
    });
    const leaseOf = (key: string) => leases.get(key);
    return { backend, store: await MvccStore.open({ backend, clock, rangeCacheBytes: 0, leaseOf }) };
  };
  let { backend, store } = await open();
  const write = async (count: number) => {
    for (let i = 0; i < count; i++) {
      const [key, lease] = [`key/${random.int(keys)}`, BigInt(random.int(2))];
      const value = new Uint8Array(sizes[random.int(sizes.length)]! + random.int(8)).fill(i);
      for (const each of [store, model])
        each.txn({ compares: [], success: [{ kind: 'put', key, value, lease }], failure: [] });
      leases.set(key, lease);
      if (random.int(10) === 0) await backend.commit();
    }
    await backend.commit();
  };
  await write(2 * keys);
  const changes = {
    write: () => write(50),
    clear: async () => store.clearCaches(),
    async rewrite() {
      await write(1);
      await clock.until(store.compact(store.revision).done);
      await clock.until(backend.defragment());
    },
    async restart() {
      await clock.until(store.close().then(() => backend.close()));
      ({ backend, store } = await open());
    },
  };
  /** Measures and reads a range as a response does, and compares it with the model. @returns its length */
  const list = async (options: RangeOptions, meanwhile = async () => {}) => {
    const expected = model.range(all(), options).kvs.map(encodeKeyValue);
    const selection = store.planned.range(all(), options);
    const reader = store.planned.reader(selection.revision);
    reader.pin();
    const measuring = reader.measure(selection, { packs: false, held: { heldBytes: 0 }, maxHeldBytes: 1000 });
    const { byteLength } = await reader.run(measuring);
    expect(byteLength).toBe(expected.reduce((sum, kv) => sum + kvFieldLength(kv), 0));
    if (options.keysOnly) {
      const { kvs } = await reader.run(
        reader.measure(selection, { packs: true, held: { heldBytes: 0 }, maxHeldBytes: 2 ** 30 }),
      );
      expect(encoded(kvs!)).toBe(encoded(expected));
    }
    await meanwhile();
    const cursor = reader.entries(selection, { packs: false });
    function* next() {
      return (yield* cursor.fill()) ? copy(cursor.peek() as Uint8Array) : undefined;
    }
    for (const kv of expected) {
      if (Buffer.compare((await reader.run(next()))!, kv) !== 0) throw new Error('an entry differs from the model');
      cursor.advance();
    }
    expect(await reader.run(next())).toBeUndefined();
    reader.release();
    return byteLength;
  };
  Object.assign(read, { bytes: 0, blocking: 0 });
  return { disk, read, changes, list };
}

it('equal the model, across writes, rewrites of the files, restarts and emptied caches', async () => {
  const options = fc.record<RangeOptions>({
    keysOnly: fc.boolean(),
    limit: fc.constantFrom(0, 5, 150),
    minModRevision: fc.constantFrom(0, 0, 300),
    sortOrder: fc.constantFrom('none', 'descend'),
    sortTarget: fc.constantFrom('key', 'key', 'mod'),
  });
  const step = fc.tuple(
    fc.constantFrom('write', 'clear', 'rewrite', 'restart'),
    options,
    fc.constantFrom('write', 'clear'),
  );
  const sizes = fc.array(fc.constantFrom(0, 90, 900, 4000, 70_000), { minLength: 3, maxLength: 6 });
  await fc.assert(
    fc.property(fc.nat(), sizes, fc.array(step, { minLength: 2, maxLength: 5 }), async (seed, sizes, steps) => {
      const { changes, list } = await usedStore(seed, 250, sizes);
      for (const [before, options, meanwhile] of steps) {
        await changes[before]();
        await list(options, changes[meanwhile]);
      }
    }),
    { numRuns: 20 },
  );
});

it('read no value for keys alone, and otherwise each value once, without blocking', async () => {
  const { read, list } = await usedStore(1, 1500, [4000, 9000]);
  await list({ keysOnly: true });
  await list({ keysOnly: true, sortTarget: 'create', sortOrder: 'descend', limit: 20 });
  await list({ keysOnly: true, sortTarget: 'mod', sortOrder: 'ascend' });
  for (const sortOrder of ['ascend', 'descend'] as const)
    await list({ keysOnly: true, sortOrder, minModRevision: 900 });
  expect(read.bytes).toBe(0);
  const bytes = await list({});
  expect(read.bytes / bytes).toBeCloseTo(1, 1);
  expect(read.blocking).toBe(0);
});

it('read a history that fits the cache only once', async () => {
  const { read, changes, list } = await usedStore(3, 1500, [100], 2 ** 24);
  await changes.clear();
  const bytes = await list({});
  // The history has about 2.3 versions for each key.
  expect(read.bytes / bytes).toBeLessThan(3);
});

it('are complete while many of them compete for the buffers', async () => {
  const { list } = await usedStore(2, 100, [10, 100_000, 600_000]);
  const sorts = (['key', 'mod', 'create', 'version'] as const).flatMap((sortTarget) =>
    (['ascend', 'descend'] as const).map((sortOrder) => ({ sortTarget, sortOrder })),
  );
  expect(new Set(await Promise.all([...sorts, ...sorts].map((sort) => list(sort)))).size).toBe(1);
});

it.each<[string, (bytes: Uint8Array) => Uint8Array]>([
  ['changed values', (bytes) => bytes.map((byte, at) => (at % 5000 === 2500 ? byte ^ 1 : byte))],
  ['files that were cut short', (bytes) => bytes.subarray(0, 100)],
])('report %s although their length is known', async (_, damage) => {
  const { disk, list } = await usedStore(3, 300, [4000]);
  for (const path of disk.paths()) if (path.endsWith('.kvs')) disk.alter(path, damage);
  await expect(list({})).rejects.toMatchObject({ code: 'CORRUPT' });
});

it('the gets of one response share their waits for the disk', async () => {
  const clock = new ManualClock();
  const backend = await openFileBackend({ fileSystem: new MemoryFileSystem(), directory: '/db', clock });
  const store = await MvccStore.open({ backend, clock });
  const keys = Array.from({ length: 20 }, (_, i) => `key/${i}`);
  for (const [i, key] of keys.entries()) store.put(key, new Uint8Array(20_000).fill(i));
  const expected = keys.map((key) => encoded(store.range(single(key)).kvs.map(encodeKeyValue)));
  await backend.commit();
  store.clearCaches();
  const gets = keys.map((key) => store.planned.range(single(key)));
  const reader = store.planned.reader(store.revision);
  reader.pin();
  let waits = 0;
  const pause = async (waiting?: Promise<unknown>) => {
    if (waiting !== undefined) waits++;
    await waiting;
  };
  const options = { packs: false, held: { heldBytes: 0 }, maxHeldBytes: 2 ** 20, gets };
  for (const [i, get] of gets.entries())
    expect(encoded((await reader.run(reader.measure(get, options), pause)).kvs!)).toBe(expected[i]);
  expect(waits).toBeGreaterThan(0);
  expect(waits).toBeLessThan(keys.length / 2);
});
