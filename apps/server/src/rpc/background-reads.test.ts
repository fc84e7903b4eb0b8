import { pause as sleep } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { BackgroundReads, type BackgroundReadsOptions } from './background-reads.js';

function readsWith(options: (clock: ManualClock) => Partial<BackgroundReadsOptions> = () => ({})) {
  const clock = new ManualClock();
  const store = { revision: 1 };
  const seen = { rests: 0 };
  const pause = async (waiting?: Promise<unknown>): Promise<void> => {
    if (waiting !== undefined) seen.rests++;
    await waiting;
  };
  const reads = new BackgroundReads({
    scheduler: { run: (_, read) => read(pause) },
    store,
    clock,
    nextIteration: (callback) => callback(),
    pendingWrite: () => undefined,
    burstMs: 400,
    share: 1 / 5,
    ...options(clock),
  });
  /** @returns the simulated time that the steps have taken */
  const work = async (steps: number, { stepMs = 1, isWritten = true, readsDisk = false } = {}): Promise<number> => {
    const startMs = clock.monotonic();
    seen.rests = 0;
    const read = reads.run('client', async (giveWay) => {
      for (let step = 0; step < steps; step++) {
        if (isWritten) store.revision++;
        clock.advanceSync(stepMs);
        await giveWay(readsDisk ? Promise.resolve() : undefined);
      }
      return clock.monotonic() - startMs;
    });
    return clock.until(read, 1);
  };
  return { clock, seen, work };
}

it('lets others go first after each small step while clients write, and not otherwise', async () => {
  const { clock, seen, work } = readsWith();
  await work(8, { stepMs: 0.125, isWritten: false });
  expect(seen.rests).toBe(0);
  await work(8, { stepMs: 0.125 });
  expect(seen.rests).toBe(4);
  await clock.advance(1000);
  await work(8, { stepMs: 0.125, isWritten: false });
  expect(seen.rests).toBe(0);
});

it('after a burst, reads that never end have their share of the time while clients write', async () => {
  const { work } = readsWith();
  expect(await work(400)).toBeLessThan(2 * 400);
  await work(200);
  expect(await work(100)).toBeCloseTo(500, -1);
});

it('waits for a write that is on its way, but not for one that hangs', async () => {
  expect(await readsWith((clock) => ({ pendingWrite: () => sleep(clock, 1) })).work(10)).toBe(20);
  expect(await readsWith(() => ({ pendingWrite: () => new Promise(() => {}) })).work(10)).toBe(30);
});

it('waits for it also after the disk has responded', async () => {
  const { work } = readsWith((clock) => ({ pendingWrite: () => sleep(clock, 1) }));
  expect(await work(10, { stepMs: 0, readsDisk: true })).toBe(10);
});
