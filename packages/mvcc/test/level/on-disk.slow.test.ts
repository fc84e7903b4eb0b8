import { randomBytes } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Deferred, equals } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { Level } from 'level';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type LevelBackendOptions, openLevelBackend, portableClock } from '../../src/adapters/level.js';
import { all, single } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { interceptBatches, newFolder, simulatedDisk } from './databases.js';

const MIB = 1024 * 1024;
const value = randomBytes(64 * 1024);

/** Commits only when it is asked to, or has much to commit. */
async function open(options: LevelBackendOptions) {
  const backend = await openLevelBackend({ clock: new ManualClock(), ...options });
  const store = await MvccStore.open({ backend, clock: portableClock });
  const close = (): Promise<void> => store.close().then(() => backend.close());
  onTestFinished(close);
  return { backend, store, close };
}

async function fill({ backend, store }: Awaited<ReturnType<typeof open>>, keys: number): Promise<void> {
  for (let i = 0; i < keys; i++) store.put(`k${i}`, value, { lease: BigInt(i % 2) });
  await backend.commit();
}

it('opens a store without a read of its values, also one that was not closed', async () => {
  const folder = newFolder();
  const killed = new Level(folder);
  const first = await open({ db: killed });
  await fill(first, 100);
  await killed.close();

  const db = new Level(folder);
  let bytes = 0;
  const view = db.valueEncoding('view');
  const decode = vi.spyOn(view, 'decode').mockImplementation((read) => {
    bytes += (read as Uint8Array).length;
    return read as Uint8Array;
  });
  const backend = await openLevelBackend({ db });
  const leased: string[] = [];
  const store = await MvccStore.open({ backend, clock: portableClock, onAttached: (key) => void leased.push(key) });
  decode.mockRestore();
  expect(bytes).toBeGreaterThan(0);
  expect(bytes).toBeLessThan(100 * 64);
  expect([store.size, leased.length]).toEqual([100, 50]);
  expect(store.range(all()).kvs.every((kv) => equals(kv.value, value))).toBe(true);
  await store.close();
  await backend.close();
});

it('reads a range that is larger than its cache in small parts, without blocking', async () => {
  const db = new Level(newFolder());
  const opened = await open({ db, cacheBytes: 4 * MIB });
  await fill(opened, 100);
  const [getSync, getMany] = [vi.spyOn(db, 'getSync'), vi.spyOn(db, 'getMany')];
  const { kvs } = await opened.store.rangeInSlices(all());
  expect(kvs.filter((kv) => equals(kv.value, value))).toHaveLength(100);
  expect(getSync).not.toHaveBeenCalled();
  const sizes = getMany.mock.settledResults.map((result) => Buffer.concat(result.value).length);
  expect(Math.max(...sizes)).toBeLessThan(MIB / 2);
  const { history } = opened.backend;
  const cached = kvs.filter((_, i) => history.readCached!(i + 1) !== undefined);
  expect(cached.length * value.length).toBeLessThanOrEqual(4 * MIB);
  expect(cached).not.toEqual([]);
});

/** Writes and compacts so many values. */
async function discard(opened: Awaited<ReturnType<typeof open>>, keys: number): Promise<void> {
  await fill(opened, keys);
  opened.store.deleteRange(all());
  await opened.store.compact(opened.store.put('last', value).revision).done;
}

const fileBytes = (folder: string): number =>
  readdirSync(folder).reduce(
    (sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

it('frees the space of many compacted versions unasked', async () => {
  const [folder, clock] = [newFolder(), new ManualClock()];
  await discard(await open({ db: new Level(folder), clock }), 300);
  expect(fileBytes(folder)).toBeGreaterThan(300 * value.length);
  await expect.poll(() => clock.advance(1000).then(() => fileBytes(folder)), { timeout: 30_000 }).toBeLessThan(MIB);
});

it('frees the space of a sublevel when it is defragmented', async () => {
  const folder = newFolder();
  const root = new Level(folder);
  onTestFinished(() => root.close());
  await root.put('other', 'record');
  const opened = await open({ db: root.sublevel('store') });
  await discard(opened, 100);
  expect(fileBytes(folder)).toBeGreaterThan(100 * value.length);
  await opened.backend.defragment();
  expect(fileBytes(folder)).toBeLessThan(MIB);
  expect(equals(opened.store.range(single('last')).kvs[0]!.value, value)).toBe(true);
  expect(await root.get('other')).toBe('record');
});

it('never combines compactRange with many writes, during which it would not end', async () => {
  const [clock, step] = [new ManualClock(), new Deferred<void>()];
  const compactRange = vi.fn(() => step.promise);
  const db = Object.assign(simulatedDisk(), { compactRange, approximateSize: async () => 0 });
  const opened = await open({ db, clock });
  onTestFinished(() => step.resolve());
  await discard(opened, 300);
  for (let second = 0; second < 3; second++) {
    await fill(opened, 40);
    await clock.advance(1000);
  }
  // LevelDB stalls a writer that is faster than its compactions: then nothing is written, but much waits.
  const stall = new Deferred<void>();
  onTestFinished(() => stall.resolve());
  interceptBatches(db, (write) => stall.promise.then(write));
  const stalled = fill(opened, 20);
  await clock.advance(3000);
  stall.resolve();
  await stalled;
  expect(compactRange).not.toHaveBeenCalled();
  await clock.advance(1000);
  expect(compactRange).toHaveBeenCalledOnce();
  await fill(opened, 1);
  const many = fill(opened, 40);
  await clock.advance(1000);
  expect(opened.backend.pending.changes).toBe(40);
  step.resolve();
  await many;
});

it('writes small, synced batches for a writer that waits while much is pending', async () => {
  const db = simulatedDisk();
  const batches: { bytes: number; sync: boolean }[] = [];
  interceptBatches(db, (write, operations, { sync }) => {
    batches.push({ bytes: operations.reduce((sum, op) => sum + (op.type === 'put' ? op.value.length : 0), 0), sync });
    return write();
  });
  const { store, backend } = await open({ db });
  for (let i = 0; i < 200; i++) {
    store.put(`k${i}`, value);
    if (backend.pending.bytes > 2 * MIB) await backend.commit();
  }
  expect(Math.max(...batches.map(({ bytes }) => bytes))).toBeLessThan(2.2 * MIB);
  expect(batches.every(({ sync }) => sync)).toBe(true);
  // Nobody commits these, and the clock stands still.
  for (let i = 0; i < 20; i++) store.put(`k${i}`, value);
  await expect.poll(() => backend.pending.bytes).toBe(0);
});

it.each([false, true])('has a whole commit after a batch has failed (written: %s)', async (isWritten) => {
  const db = simulatedDisk();
  const first = await open({ db });
  await fill(first, 3);
  const [failing, fail] = [new Deferred<void>(), new Deferred<void>()];
  interceptBatches(db, async (write) => {
    if (isWritten) await write();
    failing.resolve();
    await fail.promise;
  });
  first.store.deleteRange(single('k0'));
  const commit = first.backend.commit();
  await failing.promise;
  first.store.put('later', value);
  fail.reject(new Error('no space'));
  await expect(commit).rejects.toMatchObject({ code: 'POISONED' });
  expect(() => first.store.range(all())).toThrow(expect.objectContaining({ code: 'POISONED' }));
  await first.close();
  interceptBatches(db, (write) => write());
  const { store } = await open({ db });
  expect([store.revision, store.range(all()).kvs.length]).toEqual(isWritten ? [5, 2] : [4, 3]);
});

it('ends the reads in progress with their result or CLOSED when it closes', async () => {
  const folder = newFolder();
  const first = await open({ db: new Level(folder) });
  await fill(first, 40);
  await first.close();
  const outcomes = new Set<unknown>();
  for (let turns = 0; turns < 8; turns++) {
    const { store, backend } = await open({ db: new Level(folder), cacheBytes: 0 });
    const scan = async (): Promise<void> => {
      let count = 0;
      for await (const cursor of backend.history.scan({ fromMain: 12 })) while (cursor.next()) count++;
      expect(count).toBe(30);
    };
    const reads = [store.rangeInSlices(all()), store.hash(), scan(), backend.defragment()];
    const ended = Promise.allSettled(reads);
    backend.history.scan();
    for (let i = 0; i < turns ** 2; i++) await new Promise((resolve) => setImmediate(resolve));
    await backend.close();
    for (const read of await ended) if (read.status === 'rejected') outcomes.add(read.reason.code ?? read.reason);
  }
  expect([...outcomes]).toEqual(['CLOSED']);
});
