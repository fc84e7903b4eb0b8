import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openMemoryBackend } from '../testing/memory-backend.js';

/** A backend with versions of these sizes, each filled with its ordinal. */
async function written(sizes: readonly number[], options: { cacheBytes?: number; segmentBytes?: number } = {}) {
  const disk = new MemoryFileSystem();
  const clock = new ManualClock();
  const backend = await openMemoryBackend({ clock, cacheBytes: 0, ...options }, disk);
  const { history } = backend;
  const add = async (size: number): Promise<void> => {
    const ordinal = history.next;
    history.add(ordinal + 1, 0, false, size).fill(ordinal);
    await backend.commit();
  };
  for (const size of sizes) await add(size);
  const [path] = disk.paths().toSorted((a, b) => disk.contents(b).length - disk.contents(a).length);
  return { disk, clock, backend, history, add, path: path! };
}

const corrupt = expect.objectContaining({ code: 'CORRUPT' });
const summary = (bytes: Uint8Array): number[] => [bytes.length, ...new Set(bytes)];

it('`readOnce` returns versions of any size that stay valid, and caches none', async () => {
  const sizes = [10, 20_000, 10, 100_000, 5000, 5000, 5000, 5000, 70_000, 10];
  const { backend, disk, clock } = await written(sizes);
  await clock.until(backend.close());
  const { history } = await openMemoryBackend({ clock }, disk);
  const ordinals = sizes.map((_, i) => i + 1);
  const read = ordinals.map((ordinal) => history.readOnce!(ordinal));
  expect(read.map(summary)).toEqual(sizes.map((size, i) => [size, i + 1]));
  expect(ordinals.filter((ordinal) => history.readCached!(ordinal) !== undefined)).toEqual([]);
  expect(() => history.readOnce!(99)).toThrow(corrupt);
});

it.each<[string, (bytes: Uint8Array) => Uint8Array]>([
  ['a changed byte', (bytes) => bytes.fill(0, 30_000, 30_001)],
  ['a file that was cut short', (bytes) => bytes.subarray(0, 100)],
])('`readOnce` reports %s', async (_what, damage) => {
  const { disk, history, path } = await written([20_000, 20_000, 20_000, 20_000]);
  history.readOnce!(1);
  disk.alter(path, damage);
  expect(() => history.readOnce!(2)).toThrow(corrupt);
});

it('`readOnce` returns the right version or reports the damage, whichever byte has changed', async () => {
  const { disk, backend, history, path } = await written([]);
  const start = disk.contents(path).length;
  const values = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((i) =>
    history
      .add(i + 1, 0, false, i < 7 ? 2100 : 20_000)
      .fill(i)
      .slice(),
  );
  await backend.commit();
  const outcomes = new Set<string>();
  const intact = disk.contents(path).slice();
  for (let at = start; at < start + 6 * 2100; at++) {
    // Of the many bytes within values, some are enough.
    if (intact[at] !== 0 && intact[at] === intact[at - 1] && at % 500 !== 0) continue;
    disk.alter(path, () => intact.with(at, intact[at]! ^ 2));
    // Of another extent, so that the first one is read again.
    history.readOnce!(8);
    const outcome = [1, 2, 3, 4, 5, 6].map((ordinal) => {
      try {
        return Buffer.compare(history.readOnce!(ordinal), values[ordinal - 1]!) === 0 ? '.' : 'wrong';
      } catch (error) {
        expect(error).toMatchObject({ code: 'CORRUPT', message: expect.stringContaining(`${path} is damaged`) });
        return 'x';
      }
    });
    outcomes.add(outcome.join(''));
  }
  for (const outcome of outcomes) expect(outcome).toMatch(/^\.*x+\.*$/);
  expect([...outcomes]).toEqual(expect.arrayContaining(['xx....', '..xx..', '....xx']));
});

it('a scan that reuses its memory reports a file that was cut short', async () => {
  const { disk, history, path } = await written(new Array(8).fill(20_000));
  const ordinals: number[] = [];
  const scan = async (): Promise<void> => {
    for await (const run of history.scan({ chunkBytes: 1, passing: true })) {
      while (run.next()) ordinals.push(run.ordinal);
      await new Promise(setImmediate);
      if (ordinals.length === 2) disk.alter(path, (bytes) => bytes.subarray(0, 100));
    }
  };
  await expect(scan()).rejects.toEqual(corrupt);
  expect(ordinals).toEqual([1, 2, 3]);
});

it('finds versions among segments that have none', async () => {
  const { backend, history, add } = await written([], { segmentBytes: 1000 });
  const gaps = [0, 3, 0, 0, 1, 5, 0, 2];
  for (const gap of gaps) {
    await add(2000);
    for (let i = 0; i < gap; i++) {
      backend.put('t', Uint8Array.of(i), new Uint8Array(20_000));
      await backend.commit();
    }
  }
  expect(gaps.map((_, i) => summary(history.read(i + 1)))).toEqual(gaps.map((_, i) => [2000, i + 1]));
});

it('keeps few written versions in memory, and more after reads from the files', async () => {
  const { history, add } = await written(new Array(60).fill(100_000), { cacheBytes: 16 << 20 });
  const cached = (from: number): number =>
    Array.from({ length: 60 }, (_, i) => history.readCached!(from + i)).filter((bytes) => bytes !== undefined).length;
  expect(cached(1)).toBeLessThan(25);
  for (let ordinal = 1; ordinal <= 30; ordinal++) history.read(ordinal);
  for (let i = 0; i < 60; i++) await add(100_000);
  expect(cached(61)).toBeGreaterThan(45);
});

it('`readPassingNow` returns large versions in one buffer, and reports damage', async () => {
  const sizes = [200_000, 10, 150_000, 200_000, 20_000, 20_000];
  const { history, disk, path } = await written(sizes);
  const buffers = new Set<ArrayBufferLike>();
  for (const ordinal of [1, 3, 3, 2, 4, 1]) {
    const bytes = history.readPassingNow!(ordinal);
    expect(summary(bytes)).toEqual([sizes[ordinal - 1], ordinal]);
    if (ordinal !== 2) buffers.add(bytes.buffer);
  }
  expect(buffers.size).toBe(1);
  disk.alter(path, (bytes) => bytes.fill(0, 300_000, 300_001));
  expect(() => history.readPassingNow!(3)).toThrow(corrupt);
  expect(summary(history.readPassingNow!(1))).toEqual([200_000, 1]);
});

it('the size in use follows the live versions, however many commits lie between their adds and their drops', async () => {
  const SIZE = 3000;
  await fc.assert(
    fc.asyncProperty(fc.array(fc.constantFrom('add', 'add', 'drop', 'commit'), { size: 'large' }), async (steps) => {
      const { backend, history } = await written([]);
      const live: number[] = [];
      for (const step of steps) {
        if (step === 'commit') await backend.commit();
        else if (step === 'drop' && live.length > 0) history.drop(live.shift()!);
        else history.add(live[live.push(history.next) - 1]! + 1, 0, false, SIZE).fill(1);
      }
      await backend.commit();
      expect(Math.abs(backend.sizeInUseBytes() - live.length * SIZE)).toBeLessThan(SIZE + 100 * steps.length);
    }),
    { numRuns: 50, examples: [[[...Array(20).fill('add'), ...Array(20).fill('drop')]]] },
  );
});
