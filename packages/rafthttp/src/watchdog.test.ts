import type { Clock, Timer } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Watchdog } from './watchdog.js';

it('calls back once, after the timeout', async () => {
  const clock = new ManualClock();
  let calls = 0;
  const dog = new Watchdog(clock, 1000, () => calls++);
  dog.start();
  for (let i = 0; i < 5; i++) {
    await clock.advance(999);
    dog.feed();
  }
  await clock.advance(999);
  expect(calls).toBe(0);
  await clock.advance(1);
  expect(calls).toBe(1);
  await clock.advance(5000);
  expect([calls, clock.pending]).toEqual([1, 0]);
});

it('can be stopped and started again', async () => {
  const clock = new ManualClock();
  let calls = 0;
  const dog = new Watchdog(clock, 1000, () => calls++);
  dog.start();
  await clock.advance(900);
  dog.stop();
  expect(clock.pending).toBe(0);
  await clock.advance(5000);
  dog.start();
  await clock.advance(999);
  expect(calls).toBe(0);
  await clock.advance(1);
  expect(calls).toBe(1);
});

it('does not report a timeout if this process was suspended', () => {
  let nowMs = 0;
  let due: (() => void) | undefined;
  const timer: Timer = {
    cancel: () => {
      due = undefined;
    },
  };
  const clock: Clock = {
    now: () => nowMs,
    monotonic: () => nowMs,
    after(_, callback) {
      due = callback;
      return timer;
    },
    every: () => timer,
  };
  const fire = (atMs: number): void => {
    nowMs = atMs;
    due?.();
  };
  let calls = 0;
  const dog = new Watchdog(clock, 1000, () => calls++);
  dog.start();
  fire(60_000);
  expect(calls).toBe(0);
  // Data that was received in the meantime is read now.
  dog.feed();
  fire(60_250);
  expect(calls).toBe(0);
  fire(61_000);
  expect(calls).toBe(1);
  // Without such data it is a timeout.
  dog.start();
  fire(120_000);
  expect(calls).toBe(1);
  fire(120_250);
  expect(calls).toBe(2);
});
