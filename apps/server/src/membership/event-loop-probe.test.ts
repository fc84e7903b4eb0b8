import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { EventLoopProbe } from './event-loop-probe.js';

it('reports a process whose timers are late most of the time, until they are punctual again', () => {
  const clock = new ManualClock();
  let lateMs = 0;
  const probe = new EventLoopProbe({
    monotonic: () => clock.monotonic(),
    after: (delayMs, callback) => clock.after(delayMs + lateMs, callback),
  });
  const verdicts = [0, 3, 90, 3].map((each) => {
    lateMs = each;
    probe.poll();
    clock.advanceSync(1000);
    return probe.poll();
  });
  expect(verdicts).toEqual([false, false, true, false]);
});
