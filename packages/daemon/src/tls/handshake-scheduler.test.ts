import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HandshakeScheduler } from './handshake-scheduler.js';

/** A scheduler on a clock that advances by the cost of each handshake, and by `runNextTimer`. */
function setUp() {
  let nowMs = 0;
  const timers: { readonly atMs: number; readonly callback: () => void }[] = [];
  const scheduler = new HandshakeScheduler({
    monotonic: () => nowMs,
    after(delayMs, callback) {
      timers.push({ atMs: nowMs + delayMs, callback });
      return { cancel() {} };
    },
  });
  const started: string[] = [];
  return {
    started,
    now: () => nowMs,
    schedule(address: string, costMs: number): void {
      scheduler.schedule(address, () => {
        started.push(address);
        nowMs += costMs;
      });
    },
    /** @returns false if there is no timer */
    runNextTimer(): boolean {
      const next = timers.shift();
      if (next === undefined) return false;
      nowMs = Math.max(nowMs, next.atMs);
      next.callback();
      return true;
    },
  };
}

it('starts handshakes at once while there are few', () => {
  const { schedule, started } = setUp();
  for (const address of ['a', 'b', 'a']) schedule(address, 1);
  expect(started).toEqual(['a', 'b', 'a']);
});

it('starts the handshake of another address second, however many one address queues', () => {
  const { schedule, started, runNextTimer } = setUp();
  for (let i = 0; i < 1000; i++) schedule('flood', 4);
  schedule('guest', 4);
  runNextTimer();
  runNextTimer();
  expect(started.slice(1)).toEqual(['flood', 'guest']);
});

it('starts each handshake once, and uses at most half of the time', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 1, max: 6 }))), (handshakes) => {
      const { schedule, started, runNextTimer, now } = setUp();
      for (const [address, costMs] of handshakes) schedule(address, costMs);
      while (runNextTimer());
      const count = (list: readonly string[], address: string): number =>
        list.filter((each) => each === address).length;
      for (const address of ['a', 'b', 'c']) {
        expect(count(started, address)).toBe(
          count(
            handshakes.map(([each]) => each),
            address,
          ),
        );
      }
      const workMs = handshakes.reduce((sum, [, costMs]) => sum + costMs, 0);
      // The last ones may not fill a time slice, so no pause follows them.
      expect(now()).toBeGreaterThan(2 * workMs - 4);
    }),
  ));
