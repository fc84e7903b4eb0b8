import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { BackgroundReads } from './background-reads.js';
import type { Pause } from './range-scheduler.js';

it('lets others go first after each small step while clients write, and not otherwise', async () => {
  const clock = new ManualClock();
  const store = { revision: 1 };
  let rests = 0;
  const pause: Pause = async (waiting) => {
    if (waiting !== undefined) rests++;
  };
  const reads = new BackgroundReads({ scheduler: { run: (_, read) => read(pause) }, store, clock, nextIteration() {} });
  const restsOfEightSteps = async (): Promise<number> => {
    rests = 0;
    await reads.run('client', async (giveWay) => {
      for (let step = 0; step < 8; step++) {
        clock.advanceSync(0.125);
        await giveWay();
      }
    });
    return rests;
  };
  expect(await restsOfEightSteps()).toBe(0);
  store.revision++;
  expect(await restsOfEightSteps()).toBe(4);
  await clock.advance(1000);
  expect(await restsOfEightSteps()).toBe(0);
});

it('after a burst, reads that never end have a fifth of the time while clients write', async () => {
  const clock = new ManualClock();
  const store = { revision: 1 };
  const pause: Pause = async (waiting) => void (await waiting);
  const nextIteration = (callback: () => void): void => callback();
  const reads = new BackgroundReads({ scheduler: { run: (_, read) => read(pause) }, store, clock, nextIteration });
  const work = async (steps: number): Promise<number> => {
    const startMs = clock.monotonic();
    const read = reads.run('client', async (giveWay) => {
      for (let step = 0; step < steps; step++) {
        store.revision++;
        clock.advanceSync(1);
        await giveWay();
      }
    });
    await clock.until(read);
    return clock.monotonic() - startMs;
  };
  expect(await work(400)).toBeLessThan(2 * 400);
  await work(200);
  expect(await work(100)).toBeCloseTo(500, -1);
});
