import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withSharedTicks } from './shared-ticks.js';

it('calls each task once in every period until it is cancelled, and those of one period together', async () => {
  const task = fc.record({ periodMs: fc.constantFrom(5, 12), startMs: fc.nat(40), lifeMs: fc.nat(40) });
  await fc.assert(
    fc.property(fc.array(task, { maxLength: 6 }), async (plans) => {
      const clock = new ManualClock();
      const shared = withSharedTicks(clock);
      const tasks = plans.map((plan) => ({ ...plan, endMs: plan.startMs + plan.lifeMs, calls: [] as number[] }));
      const cancels = new Map();
      let nowMs = 0;
      while (nowMs < 100) {
        for (const each of tasks) {
          if (nowMs === each.startMs)
            cancels.set(each, shared.every(each.periodMs, () => each.calls.push(nowMs)).cancel);
          if (nowMs >= each.endMs) cancels.get(each)();
        }
        nowMs++;
        await clock.advance(1);
      }
      for (const { periodMs, startMs, endMs, calls } of tasks) {
        const isAlive = (atMs: number) => atMs > startMs && atMs <= endMs;
        const ticks = tasks.filter((each) => each.periodMs === periodMs).flatMap((each) => each.calls);
        expect(calls).toEqual([...new Set(ticks.filter(isAlive))].sort((a, b) => a - b));
        expect(calls).toEqual(calls.map((_, i) => calls[0]! + i * periodMs));
        expect((calls[0] ?? endMs) - startMs).toBeLessThanOrEqual(periodMs);
        expect(endMs - (calls.at(-1) ?? startMs)).toBeLessThan(periodMs);
      }
    }),
  );
});

it('calls no task that another has just cancelled or added', async () => {
  const clock = new ManualClock();
  const shared = withSharedTicks(clock);
  const calls: string[] = [];
  shared.every(10, () => {
    cancelled.cancel();
    shared.every(10, () => calls.push('added'));
  });
  const cancelled = shared.every(10, () => calls.push('cancelled'));
  await clock.advance(10);
  expect(calls).toEqual([]);
});
