import { crc32 } from 'node:zlib';
import { concat, fromLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { FileBackend } from './adapters/file-backend.js';
import { createFrame, FRAME_HEADER_BYTES, INDEX_END } from './files/format/frame.js';
import { UINT64_BYTES } from './files/format/numbers.js';
import { all } from './range.js';
import { MvccStore } from './store.js';
import { openMemoryBackend } from './testing/memory-backend.js';

const clock = new ManualClock();
const value = fromLatin1('v');
const KEYS = 2000;

interface Opened {
  readonly store: MvccStore;
  readonly backend: FileBackend;
  readonly leases: Map<string, bigint>;
  /** Number of bytes that were read to open it. */
  readonly readBytes: number;
}

async function open(disk: MemoryFileSystem, indexSaveVersions?: number): Promise<Opened> {
  const backend = await openMemoryBackend({ clock, segmentBytes: 10_000 }, disk);
  let readBytes = 0;
  const { scan } = backend.history;
  backend.history.scan = (options) => {
    const runs = scan.call(backend.history, options);
    return {
      async *[Symbol.asyncIterator]() {
        for await (const run of runs) {
          readBytes += run.bytes.length;
          yield run;
        }
      },
    } as unknown as ReturnType<typeof scan>;
  };
  const leases = new Map<string, bigint>();
  const onAttached = (key: string, lease: bigint): void => void leases.set(key, lease);
  const store = await MvccStore.open({
    backend,
    clock,
    onAttached,
    attached: () => leases,
    ...(indexSaveVersions !== undefined && { indexSaveVersions }),
  });
  return { store, backend, leases, readBytes };
}

async function close({ store, backend }: Opened): Promise<void> {
  await clock.until(store.close());
  await clock.until(backend.close());
}

/** Creates, changes and closes a store. */
async function left(): Promise<{ readonly disk: MemoryFileSystem; readonly shown: string }> {
  const disk = new MemoryFileSystem();
  const opened = await open(disk);
  const { store, leases } = opened;
  for (let i = 0; i < KEYS; i++) store.put(`key/${i}`, value);
  for (let i = 0; i < KEYS; i += 3) store.put(`key/${i}`, value, { lease: -7n });
  for (let i = 0; i < KEYS; i += 3) leases.set(`key/${i}`, -7n);
  store.deleteRange({ start: 'key/2', end: 'key/3', single: false });
  for (const key of leases.keys()) if (key.startsWith('key/2')) leases.delete(key);
  const shown = showing(opened);
  await close(opened);
  return { disk, shown };
}

function showing({ store, leases }: Opened): string {
  const { revision, size } = store;
  const states = [revision, revision - 1, KEYS / 2].map((at) => store.range(all(), { revision: at }));
  return JSON.stringify([revision, size, states, [...leases].map(String).toSorted()], (_, part) =>
    typeof part === 'bigint' ? String(part) : part,
  );
}

it('a store that was closed is opened from its cached index, with the same content', async () => {
  const { disk, shown } = await left();
  const opened = await open(disk);
  expect(opened.readBytes).toBeLessThan(30_000);
  expect(showing(opened)).toBe(shown);
  opened.store.put('key/1', value);
  opened.store.put('later', value);
  const later = showing(opened);
  await opened.backend.commit();
  // After a kill, newer versions are read from the files.
  const again = await open(disk.restart());
  expect(again.readBytes).toBeLessThan(30_000);
  expect(showing(again)).toBe(later);
  await close(again);
});

it.each([
  ['cut', (length: number) => [length >> 1, 0]],
  ['changed in the middle', (length: number) => [length, length >> 1]],
  ['changed at its end', (length: number) => [length, length - 1]],
  ['empty', () => [0, 0]],
])('a cached index is not needed when it is %s', async (_name, damage) => {
  const { disk, shown } = await left();
  const file = await disk.open('/db/index', 'write');
  const [length, at] = damage(await file.size()) as [number, number];
  await file.truncate(length);
  if (at > 0) await file.write([Uint8Array.of(0xa5, 0x5a)], at - 1);
  await file.close();
  const opened = await open(disk);
  expect(opened.readBytes).toBeGreaterThan(60_000);
  expect(showing(opened)).toBe(shown);
  await close(opened);
});

/** A store that was killed after its index was saved in the background. */
async function killed(): Promise<{ readonly disk: MemoryFileSystem; readonly shown: string }> {
  const disk = new MemoryFileSystem();
  const opened = await open(disk, KEYS);
  for (let i = 0; i < KEYS; i++) opened.store.put(`key/${i}`, value);
  while (!disk.paths().includes('/db/index')) await clock.until(eventLoop());
  for (let i = 0; i < 10; i++) opened.store.put(`key/${i}`, value);
  await opened.backend.commit();
  return { disk: disk.restart(), shown: showing(opened) };
}

const eventLoop = (): Promise<void> => new Promise((resolve) => clock.after(5, resolve));

it('a store that was killed is opened from the index that was saved while it ran', async () => {
  const { disk, shown } = await killed();
  const opened = await open(disk);
  expect(opened.readBytes).toBeLessThan(30_000);
  expect(showing(opened)).toBe(shown);
  await close(opened);
});

it('an index with few changes is saved once the writes calm down, not before', async () => {
  const disk = new MemoryFileSystem();
  let opened = await open(disk);
  for (let i = 0; i < 40_000; i++) opened.store.put(`key/${i}`, value);
  await close(opened);
  opened = await open(disk, 10);
  let saves = 0;
  disk.before = ({ kind, path }) => void (kind === 'rename' && path === '/db/index.tmp' && saves++);
  const write = async (perSecond: number, seconds: number): Promise<void> => {
    for (let ms = 0; ms < seconds * 1000; ms += 100) {
      for (let i = 0; i < perSecond / 10; i++) opened.store.put(`key/${i}`, value);
      await clock.until(new Promise<void>((resolve) => clock.after(100, resolve)));
    }
  };
  // Too few changes.
  await write(100, 5);
  expect(saves).toBe(0);
  // Enough, but the store is busy.
  await write(1_200, 3);
  expect(saves).toBe(0);
  await write(10, 5);
  expect(saves).toBe(1);
  await close(opened);
});

it('an index that was not finished is removed when the backend opens', async () => {
  const { disk, shown } = await killed();
  disk.alter('/db/index.tmp', () => new Uint8Array(1000));
  const opened = await open(disk);
  expect(disk.paths()).not.toContain('/db/index.tmp');
  expect(showing(opened)).toBe(shown);
  await close(opened);
});

it('an index of release 0.1, which no history has recorded, is replaced by a new one', async () => {
  const { disk, shown } = await left();
  const index = disk.contents('/db/index');
  const parts = index.subarray(0, index.length - FRAME_HEADER_BYTES - 3 * UINT64_BYTES);
  const version = index.subarray(index.length - 3 * UINT64_BYTES, index.length - UINT64_BYTES);
  const end = createFrame(INDEX_END, version, (bytes) => crc32(bytes));
  disk.alter('/db/kept', () => concat([parts, end]));
  await disk.remove('/db/index');
  const opened = await open(disk);
  expect(opened.readBytes).toBeGreaterThan(30_000);
  expect(showing(opened)).toBe(shown);
  opened.store.put('key/1', value);
  const later = showing(opened);
  await close(opened);
  expect(disk.paths()).not.toContain('/db/kept');
  const again = await open(disk);
  expect(again.readBytes).toBeLessThan(30_000);
  expect(showing(again)).toBe(later);
  await close(again);
});

it.each<[string, (disk: MemoryFileSystem, opened: Opened) => void]>([
  [
    'because the disk is full',
    (disk) => {
      disk.before = ({ kind, path }) => {
        if (kind === 'write' && path === '/db/index.tmp') throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      };
    },
  ],
  [
    'because the leases cannot be read',
    (_disk, { leases }) => {
      leases[Symbol.iterator] = () => {
        throw new Error('no leases');
      };
    },
  ],
])('if an index cannot be saved %s, the one before is removed', async (_why, fail) => {
  const disk = new MemoryFileSystem();
  const opened = await open(disk, KEYS);
  const { store, backend } = opened;
  for (let i = 0; i < KEYS; i++) store.put(`key/${i}`, value);
  while (!disk.paths().includes('/db/index')) await clock.until(eventLoop());
  store.deleteRange({ start: 'key/2', end: 'key/3', single: false });
  store.put('last', value);
  await clock.until(store.compact(store.revision).done);
  fail(disk, opened);
  for (let i = 0; i < KEYS; i++) store.put('key/1', value);
  while (disk.paths().includes('/db/index')) await clock.until(eventLoop());
  for (let i = 0; i < 5; i++) await clock.until(eventLoop());
  await clock.until(backend.commit());
  const again = await open(disk.restart());
  // No deleted key exists again.
  expect(again.store.size).toBe(store.size);
  expect(again.store.range(all())).toEqual(store.range(all()));
  await close(again);
});

it.each([
  [2 ** 20, 0],
  [2 ** 36, 1],
])('of a store of %d bytes, a hundredth changes: its index is saved %d times', async (bytes, expected) => {
  const disk = new MemoryFileSystem();
  let opened = await open(disk);
  for (let i = 0; i < 10_000; i++) opened.store.put(`key/${i}`, value);
  await close(opened);
  const backend = await openMemoryBackend({ clock }, disk);
  backend.sizeInUseBytes = () => bytes;
  const store = await MvccStore.open({ backend, clock, attached: () => [], indexSaveVersions: 10 });
  opened = { ...opened, store, backend };
  let saves = 0;
  disk.before = ({ kind, path }) => void (kind === 'rename' && path === '/db/index.tmp' && saves++);
  for (let i = 0; i < 100; i++) store.put(`key/${i}`, value);
  await clock.until(new Promise<void>((resolve) => clock.after(5000, resolve)));
  expect(saves).toBe(expected);
  await close(opened);
});

it('a save in the background rests as much longer as its owner asks for', async () => {
  const delaysMs: number[] = [];
  let nowMs = 0;
  // Every time slice is over at once.
  const hurried = {
    now: () => nowMs,
    monotonic: () => (nowMs += 10),
    every: clock.every.bind(clock),
    after(delayMs: number, callback: () => void) {
      delaysMs.push(delayMs);
      const timer = setImmediate(callback);
      return { cancel: () => clearImmediate(timer) };
    },
  };
  const backend = await openMemoryBackend({ clock }, new MemoryFileSystem());
  const options = { backend, clock: hurried, attached: () => [], indexSaveVersions: 10, indexSavePauseMs: () => 67 };
  const store = await MvccStore.open(options);
  for (let i = 0; i < 20; i++) store.put(`key/${i}`, value);
  await expect.poll(() => delaysMs).toContain(10 + 67);
  await clock.until(store.close());
  await clock.until(backend.close());
});
