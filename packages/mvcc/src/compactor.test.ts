import { fromLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import type { FileBackend } from './adapters/file-backend.js';
import { readMarks } from './backend/layout.js';
import { rowsOf } from './backend/rows.js';
import { all, single } from './range.js';
import { decodeRevision } from './revision.js';
import { MvccStore } from './store.js';
import { openMemoryBackend } from './testing/memory-backend.js';

const eventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

interface Opened {
  readonly clock: ManualClock;
  readonly disk: MemoryFileSystem;
  readonly backend: FileBackend;
  readonly store: MvccStore;
}

async function open(
  disk: MemoryFileSystem = new MemoryFileSystem(),
  clock: ManualClock = new ManualClock(),
): Promise<Opened> {
  const backend = await openMemoryBackend({ clock, commitIntervalMs: 1e9 }, disk);
  const store = await MvccStore.open({ backend, clock, compactionBatchLimit: 10, compactionPauseMs: 50 });
  return { clock, disk, backend, store };
}

/** Puts ten keys `rounds` times each. */
function fill(store: MvccStore, rounds: number): void {
  for (let i = 0; i < rounds * 10; i++) store.put(`k${i % 10}`, fromLatin1(String(i)));
}

async function stored(backend: FileBackend): Promise<number[]> {
  const mains: number[] = [];
  for await (const records of rowsOf(backend, 'key')) for (const [key] of records) mains.push(decodeRevision(key).main);
  return mains;
}

describe('a compaction', () => {
  it('removes versions in batches with pauses', async () => {
    const { clock, backend, store } = await open();
    fill(store, 5);
    const { done } = store.compact(51);
    const left: number[] = [];
    for (let i = 0; i < 6; i++) {
      for (let i = 0; i < 5; i++) await eventLoop();
      left.push((await stored(backend)).length);
      clock.advanceSync(49);
      await eventLoop();
      expect((await stored(backend)).length).toBe(left.at(-1));
      clock.advanceSync(1);
    }
    await done;
    expect(left.at(-1)).toBe(10);
    const steps = left.map((count, i) => (left[i - 1] ?? 50) - count);
    // All versions of a key are removed in one step, so a batch may be a little larger.
    for (const step of steps) expect(step).toBeLessThanOrEqual(14);
    expect(new Set(left).size).toBeGreaterThan(2);
  });

  it('resolves when everything is removed and committed', async () => {
    const { clock, backend, store } = await open();
    fill(store, 3);
    const { done } = store.compact(25);
    expect(store.compactedRevision).toBe(25);
    expect(readMarks(backend)).toEqual({ scheduled: 25, finished: undefined });
    await clock.until(done);
    expect(readMarks(backend)).toEqual({ scheduled: 25, finished: 25 });
    expect(backend.pending.changes).toBe(0);
    expect(await stored(backend)).toEqual([16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31]);
  });

  it('is rejected below the last one and above the current revision', async () => {
    const { store } = await open();
    fill(store, 1);
    expect(() => store.compact(-1)).toThrow(expect.objectContaining({ code: 'COMPACTED', compactRevision: -1 }));
    expect(() => store.compact(12)).toThrow(expect.objectContaining({ code: 'FUTURE_REVISION' }));
    store.compact(0);
    expect(() => store.compact(0)).toThrow(expect.objectContaining({ code: 'COMPACTED', compactRevision: 0 }));
    store.compact(11);
    expect(() => store.compact(11)).toThrow(expect.objectContaining({ code: 'COMPACTED', compactRevision: 11 }));
  });

  it('runs after the previous one', async () => {
    const { clock, backend, store } = await open();
    fill(store, 4);
    const order: string[] = [];
    const first = store.compact(20).done.then(() => order.push('first'));
    const second = store.compact(41).done.then(() => order.push('second'));
    expect(store.compactedRevision).toBe(41);
    await clock.until(Promise.all([first, second]));
    await clock.until(store.compacted());
    expect(order).toEqual(['first', 'second']);
    expect((await stored(backend)).length).toBe(10);
  });

  it('does not change the versions that a hash reads', async () => {
    const slow = new (class extends ManualClock {
      #looks = 0;

      override monotonic(): number {
        return super.monotonic() + 10 * this.#looks++;
      }
    })();
    const { clock, backend, store } = await open(undefined, slow);
    fill(store, 30);
    const expected = await clock.until(store.hash(301));
    const hashes = [store.hash(301), store.hash(301)];
    const { done } = store.compact(301);
    await eventLoop();
    expect((await stored(backend)).length).toBe(300);
    for (const hash of hashes) expect(await clock.until(hash)).toEqual(expected);
    await clock.until(done);
    expect((await stored(backend)).length).toBe(10);
  });

  it('stops when the store is closed, and continues when it is opened', async () => {
    const { clock, disk, backend, store } = await open();
    fill(store, 10);
    const { done } = store.compact(101);
    const failure = done.catch((error: unknown) => error);
    for (let i = 0; i < 5; i++) await eventLoop();
    const closed = store.close();
    expect(await clock.until(failure)).toMatchObject({ code: 'CLOSED' });
    await closed;
    const left = (await stored(backend)).length;
    expect(left).toBeGreaterThan(10);
    expect(left).toBeLessThan(100);
    await clock.until(backend.close());
    const again = await open(disk);
    expect(again.store.compactedRevision).toBe(101);
    expect(() => again.store.range(all(), { revision: 100 })).toThrow(expect.objectContaining({ code: 'COMPACTED' }));
    await again.clock.until(again.store.compacted());
    expect((await stored(again.backend)).length).toBe(10);
    expect(readMarks(again.backend)).toEqual({ scheduled: 101, finished: 101 });
  });

  it('does not delay closing the store, neither in a pause nor in a hash', async () => {
    const slow = new (class extends ManualClock {
      #looks = 0;

      override monotonic(): number {
        return super.monotonic() + 10 * this.#looks++;
      }
    })();
    const clock = new ManualClock();
    const pausing = await MvccStore.open({
      backend: await openMemoryBackend({ clock }),
      clock,
      compactionBatchLimit: 1,
      compactionPauseMs: 1e9,
    });
    fill(pausing, 20);
    const compaction = pausing.compact(150).done.catch((error: unknown) => error);
    for (let i = 0; i < 5; i++) await eventLoop();
    await pausing.close();
    expect(await compaction).toMatchObject({ code: 'CLOSED' });

    const { store } = await open(undefined, slow);
    fill(store, 30);
    const hash = store.hash().catch((error: unknown) => error);
    const held = store.compact(150).done.catch((error: unknown) => error);
    for (let i = 0; i < 5; i++) await eventLoop();
    await store.close();
    expect(await held).toMatchObject({ code: 'CLOSED' });
    expect(await slow.until(hash)).toMatchObject({ code: 'CLOSED' });
  });

  it('reports errors of the backend', async () => {
    const { clock, disk, store } = await open();
    fill(store, 2);
    const { done } = store.compact(21);
    const failure = done.catch((error: unknown) => error);
    disk.before = ({ kind }) => {
      if (kind === 'write') throw new Error('no space left');
    };
    expect(await clock.until(failure)).toMatchObject({ code: 'POISONED', cause: { message: 'no space left' } });
    expect(() => store.put('a', fromLatin1(''))).toThrow(expect.objectContaining({ code: 'POISONED' }));
  });

  it('that removes all versions does not change the revision', async () => {
    const { clock, disk, backend, store } = await open();
    store.put('a', fromLatin1('1'));
    store.deleteRange(single('a'));
    store.put('a', fromLatin1('1'));
    store.deleteRange(single('a'));
    await clock.until(store.compact(5).done);
    expect(await stored(backend)).toEqual([5]);
    store.put('b', fromLatin1('1'));
    await clock.until(store.compact(6).done);
    expect(await stored(backend)).toEqual([6]);
    await clock.until(store.close());
    await clock.until(backend.close());
    expect((await open(disk)).store.revision).toBe(6);
  });
});

describe('a compaction whose steps take time', () => {
  /** Each look at the clock takes a millisecond. Pauses are recorded, and end at once. */
  async function openSlow(keys: number, compactionBatchLimit = 1e9) {
    const backend = await openMemoryBackend({ clock: new ManualClock(), commitIntervalMs: 1e9 });
    const rests: number[] = [];
    let nowMs = 0;
    const clock = Object.assign(new ManualClock(), {
      monotonic: () => nowMs++,
      after(delayMs: number, callback: () => void) {
        if (delayMs > 0 && delayMs < 50) rests.push(delayMs);
        const timer = delayMs < 50 ? setImmediate(callback) : undefined;
        return { cancel: () => clearImmediate(timer) };
      },
    });
    const store = await MvccStore.open({ backend, clock, compactionBatchLimit, compactionHashes: 1 });
    for (let i = 0; i < 2 * keys; i++) store.put(`k${i % keys}`, fromLatin1('v'));
    rests.length = 0;
    return { store, rests };
  }

  it('rests, but for two seconds at most', async () => {
    const { store, rests } = await openSlow(15_000);
    await store.compact(store.revision).done;
    expect(rests.reduce((sum, ms) => sum + ms, 0)).toBe(2000);
  });

  it('does not rest while a later one waits', async () => {
    const { store, rests } = await openSlow(1000);
    const [first, second] = [store.compact(1500), store.compact(2000)];
    await first.done;
    expect(rests).toEqual([]);
    await second.done;
    expect(rests).not.toEqual([]);
  });

  it('neither rests nor pauses while somebody waits for all compactions, and still lets others run', async () => {
    const { store, rests } = await openSlow(1000, 10);
    store.compact(store.revision);
    let [turns, isDone] = [0, false];
    void store.compacted().then(() => (isDone = true));
    for (; !isDone; turns++) await eventLoop();
    expect(rests).toEqual([]);
    expect(turns).toBeGreaterThan(100);
  });
});
