import { expect, it } from 'vitest';
import { ManualClock } from './manual-clock.js';

it.each(['advance', 'advanceSync'] as const)('%s runs due timers in order, each at its own time', async (advance) => {
  const clock = new ManualClock();
  const calls: string[] = [];
  const record = (name: string) => () => void calls.push(`${name} ${clock.monotonic()}`);
  clock.after(20, record('late'));
  clock.every(10, record('every'));
  clock.after(5, record('canceled')).cancel();
  clock.after(26, record('not due'));
  await clock[advance](25);
  expect([calls, clock.monotonic(), clock.pending]).toEqual([['every 10', 'late 20', 'every 20'], 25, 2]);
});

it('runs timers late after a stall, and keeps a jump of the wall time out of the monotonic time', async () => {
  const clock = new ManualClock(1_000);
  const fired = new Promise((resolve) => clock.after(10, () => resolve(clock.monotonic())));
  clock.jump(-500);
  await clock.stall(30);
  expect([await fired, clock.now()]).toEqual([30, 530]);
});
