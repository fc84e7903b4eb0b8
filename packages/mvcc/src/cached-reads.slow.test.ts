import { deepStrictEqual } from 'node:assert';
import { Deferred, type FileSystem } from '@kontiki/std';
import { flipBit } from '@kontiki/std/internal';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openFileBackend } from './adapters/file-backend.js';
import { all, between, single } from './range.js';
import { MvccStore } from './store.js';
import type { Txn } from './txn/txn.js';
import type { PackedRangeResult } from './types.js';

const KEYS = 300;
const keyOf = (i: number): string => `k${String(i).padStart(3, '0')}`;
const storedIn = (i: number): Uint8Array => new Uint8Array(900).fill(i);

/** A store that has just been opened, so that no value is in memory. It counts reads that block. */
async function coldStore(cacheBytes = 2 ** 26) {
  const [disk, clock] = [new MemoryFileSystem(), new ManualClock()];
  const seen = { blockingReads: 0, corrupt: 0 };
  const fileSystem: FileSystem = {
    async open(path, mode) {
      const file = await disk.open(path, mode);
      const readNow: typeof file.readNow = (buffer, position) => {
        seen.blockingReads++;
        return file.readNow(buffer, position);
      };
      return { ...file, readNow };
    },
    list: (directory) => disk.list(directory),
    makeDirectory: (directory) => disk.makeDirectory(directory),
    rename: (from, to) => disk.rename(from, to),
    remove: (path) => disk.remove(path),
    exists: (path) => disk.exists(path),
    syncDirectory: (directory) => disk.syncDirectory(directory),
    lock: (directory) => disk.lock(directory),
  };
  const options = { fileSystem, directory: '/db', clock, cacheBytes, onCorrupt: () => seen.corrupt++ };
  const first = await openFileBackend(options);
  const writer = await MvccStore.open({ backend: first, clock });
  for (let i = 0; i < KEYS; i++) writer.put(keyOf((i * 7) % KEYS), storedIn((i * 7) % KEYS));
  await writer.close();
  await first.close();
  const store = await MvccStore.open({ backend: await openFileBackend(options), clock });
  seen.blockingReads = 0;
  return { store, disk, seen };
}

/** The stored bytes of the entries in one piece, however they are packed. */
function bytesOf({ kvs }: PackedRangeResult): Buffer {
  const field = (kv: Uint8Array): Uint8Array[] => [Uint8Array.of(0x12, 0x80 | (kv.length % 128), kv.length >> 7), kv];
  return Buffer.concat(kvs.flatMap((kv) => (kv instanceof Uint8Array ? field(kv) : [kv.fields])));
}

it('reads of values that are not in memory give what blocking reads give, and block only with too small a cache', async () => {
  const index = fc.nat(KEYS + 5);
  const read = fc.record({ how: fc.nat(4), from: index, to: index, limit: fc.nat(KEYS), keysOnly: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(read, { minLength: 1, maxLength: 6 }), fc.boolean(), async (reads, isSmall) => {
      const { store, seen } = await coldStore(isSmall ? 40_000 : undefined);
      const { store: twin } = await coldStore();
      for (const { how, from, to, ...options } of reads) {
        const range = between(keyOf(from), keyOf(to));
        const txn: Txn = {
          compares: [{ range: single(keyOf(to)), target: 'value', result: 'equal', value: storedIn(to) }],
          success: [{ kind: 'range', range, options }],
          failure: [],
        };
        const wanted = twin.encoded.range(range, options);
        if (how === 0) deepStrictEqual(await store.cached.rangeEncoded(range, options), wanted);
        else if (how === 1) deepStrictEqual(await store.cached.read(txn), twin.read(txn));
        else if (how === 2) deepStrictEqual(await store.rangeInSlices(range, options), twin.range(range, options));
        else if (how === 3) {
          deepStrictEqual((await store.scan.part(range, { ...options, maxBytes: 2 ** 30 })).kvs, wanted.kvs);
        } else {
          const packed = await store.encoded.rangeInSlices(range, { limit: options.limit });
          expect(bytesOf(packed).equals(bytesOf(twin.encoded.range(range, { limit: options.limit })))).toBe(true);
        }
      }
      if (!isSmall) expect(seen.blockingReads).toBe(0);
    }),
    { numRuns: 25 },
  );
});

it('what is in memory is read while other reads wait for the disk', async () => {
  const { store, disk } = await coldStore();
  store.put('new', storedIn(1));
  const resumed = new Deferred<void>();
  disk.before = () => resumed.promise;
  const waiting = [store.cached.rangeEncoded(single(keyOf(0))), store.encoded.rangeInSlices(all())];
  expect(store.cached.getEncoded(keyOf(0))).toBeNull();
  expect(store.cached.getEncoded('new')).toBeInstanceOf(Uint8Array);
  expect(store.cached.rangeEncoded(single('new'))).toMatchObject({ count: 1 });
  resumed.resolve();
  expect(await Promise.all(waiting)).toMatchObject([{ count: 1 }, { count: KEYS + 1 }]);
});

it('every kind of read reports damage', async () => {
  const { store, disk, seen } = await coldStore();
  flipBit(disk, disk.paths().find((path) => path.endsWith('.kvs'))!, 8 * 100_000);
  const reads = [() => store.cached.rangeEncoded(all()), () => store.rangeInSlices(all()), () => store.range(all())];
  for (const read of [...reads, () => store.hash()]) {
    seen.corrupt = 0;
    await expect((async () => read())()).rejects.toMatchObject({ code: 'CORRUPT' });
    expect(seen.corrupt).toBe(1);
  }
});
