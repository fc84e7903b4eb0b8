import { beforeEach, expect, it } from 'vitest';
import { RangeScheduler } from './range-scheduler.js';

let started: string[];
let nowMs: number;
let due: (() => void)[];
let isBusy: boolean;
let isPacing: boolean;
let timers: { delayMs: number; callback: () => void }[];

beforeEach(() => {
  started = [];
  nowMs = 0;
  due = [];
  isBusy = false;
  isPacing = false;
  timers = [];
});

function create(keepsArrivalOrder = false): RangeScheduler {
  return new RangeScheduler({
    clock: {
      monotonic: () => nowMs,
      after(delayMs, callback) {
        timers.push({ delayMs, callback });
        return { cancel() {} };
      },
    },
    isPacing: () => isPacing,
    nextIteration: (callback) => due.push(callback),
    isBusy: () => isBusy,
    keepsArrivalOrder,
  });
}

/** Runs what was scheduled for the next event-loop iteration, and all promises after it. */
async function nextIteration(): Promise<void> {
  for (const callback of due.splice(0)) callback();
  await settled();
}

function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

function read(scheduler: RangeScheduler, client: string, slicesMs: readonly number[], name = client): Promise<void> {
  return scheduler.run(client, async (pause) => {
    for (const [i, sliceMs] of slicesMs.entries()) {
      if (i > 0) await pause();
      started.push(name);
      nowMs += sliceMs;
    }
  });
}

it('starts as many reads per event-loop iteration as there is time for', async () => {
  const scheduler = create();
  for (const name of ['a', 'b', 'c', 'd', 'e']) void read(scheduler, name, [1]);
  await settled();
  expect(started.splice(0)).toEqual(['a', 'b']);
  await nextIteration();
  expect(started.splice(0)).toEqual(['c', 'd']);
  await nextIteration();
  await nextIteration();
  await nextIteration();
  void read(scheduler, 'f', [1]);
  await settled();
  expect(started).toEqual(['e', 'f']);
});

it('starts fewer reads per event-loop iteration while other requests wait', async () => {
  const scheduler = create();
  isBusy = true;
  for (const name of ['a', 'b', 'c']) void read(scheduler, name, [1]);
  await settled();
  expect(started).toEqual(['a']);
});

it('lets others read between the time slices of a long read', async () => {
  const scheduler = create();
  void read(scheduler, 'long', [2, 2, 2, 2]);
  void read(scheduler, 'short', [2]);
  await settled();
  for (let i = 0; i < 5; i++) await nextIteration();
  expect(started.indexOf('short')).toBeLessThan(3);
  expect(started.filter((name) => name === 'long')).toHaveLength(4);
});

it('does not delay a client that reads little because of one that reads much', async () => {
  const scheduler = create();
  for (let i = 0; i < 100; i++) void read(scheduler, 'noisy', [2]);
  await settled();
  for (let i = 0; i < 10; i++) await nextIteration();
  void read(scheduler, 'quiet', [1]);
  await nextIteration();
  await nextIteration();
  expect(started).toContain('quiet');
  expect(started.length).toBeLessThan(20);
});

it('leaves most of the time to other requests while these wait', async () => {
  const scheduler = create();
  isBusy = true;
  for (let i = 0; i < 1_000; i++) void read(scheduler, `client ${i % 10}`, [2]);
  await settled();
  for (let i = 0; i < 100; i++) {
    // Other requests.
    nowMs += 1;
    await nextIteration();
  }
  const readingMs = 2 * started.length;
  expect(readingMs / nowMs).toBeGreaterThan(0.1);
  expect(readingMs / nowMs).toBeLessThan(0.35);
  isBusy = false;
  started = [];
  await nextIteration();
  expect(started).toHaveLength(1);
});

it('keeps the order of arrival if that is configured', async () => {
  const scheduler = create(true);
  for (let i = 0; i < 30; i++) void read(scheduler, i < 20 ? 'noisy' : `quiet ${i}`, [2], String(i));
  await settled();
  for (let i = 0; i < 30; i++) await nextIteration();
  expect(started).toEqual(Array.from({ length: 30 }, (_, i) => String(i)));
});

it('continues after a read that failed, and after one that neither ends nor pauses', async () => {
  const scheduler = create();
  const failed = scheduler.run('a', () => Promise.reject(new Error('compacted')));
  void scheduler.run('b', () => new Promise(() => {}));
  void read(scheduler, 'c', [1]);
  await expect(failed).rejects.toThrow('compacted');
  expect(started).toEqual([]);
  await nextIteration();
  expect(started).toEqual(['c']);
});

it('sleeps between the reads of a paced flood, which only a few reads of other clients overtake', async () => {
  const scheduler = create();
  isBusy = isPacing = true;
  for (let i = 0; i < 5; i++) void read(scheduler, 'noisy', [1]);
  await settled();
  await nextIteration();
  expect([started.splice(0), due]).toEqual([['noisy'], []]);
  for (const client of ['noisy', 'a', 'b', 'c']) {
    void read(scheduler, client, [1]);
    await settled();
  }
  expect(started.splice(0)).toEqual(['a', 'b']);
  expect(timers.map(({ delayMs }) => delayMs)).toEqual([15]);
  nowMs += 13;
  timers[0]!.callback();
  await settled();
  expect(started).toHaveLength(1);
});
