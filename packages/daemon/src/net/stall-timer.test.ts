import { ManualClock } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';
import { startStallTimer } from './stall-timer.js';

function setUp(graceMs: () => number | undefined = () => 3000) {
  const [clock, onStall] = [new ManualClock(), vi.fn()];
  return { clock, onStall, timer: startStallTimer({ clock, graceMs, onStall }) };
}

it.each([16_000, 2 ** 20, 4 * 2 ** 20])(
  'a receiver at the promised rate may be seen in steps of %i bytes',
  async (step) => {
    const { clock, onStall, timer } = setUp();
    for (let i = 0; i < 5; i++) {
      timer.progressed(step);
      await clock.advance(step / 64);
    }
    expect(onStall).not.toHaveBeenCalled();
  },
);

it('a receiver that stops has stalled, however much it has read before', async () => {
  const { clock, onStall, timer } = setUp();
  timer.progressed(2 ** 40);
  await clock.advance(120_000);
  expect(onStall).toHaveBeenCalledOnce();
  expect(clock.pending).toBe(0);
});

it('a pause that delays nobody uses up the time for buffered bytes, but not the grace period', async () => {
  let graceMs: number | undefined;
  const { clock, onStall, timer } = setUp(() => graceMs);
  timer.progressed(2 ** 20);
  await clock.advance(60_000);
  graceMs = 3000;
  await clock.advance(2000);
  expect(onStall).not.toHaveBeenCalled();
  await clock.advance(2000);
  expect(onStall).toHaveBeenCalledOnce();
});
