import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { SlowestRequests } from './slowest-requests.js';

const MINUTE_MS = 60_000;

it('keeps the slowest calls of each of the last ten minutes', async () => {
  const clock = new ManualClock();
  const slowest = new SlowestRequests(clock);
  const end = (tookMs: number): void => {
    if (slowest.accepts(tookMs)) slowest.add({ time: clock.now(), tookMs, method: '', remote: '', content: '' });
  };
  const durations = (): number[] => slowest.recent.map(({ tookMs }) => tookMs);
  for (let tookMs = 1; tookMs <= 50; tookMs++) end(tookMs);
  expect(durations()).toEqual([50, 49, 48, 47, 46, 45, 44, 43, 42, 41]);
  // Is none of the slowest, so it costs nothing.
  expect(slowest.accepts(41)).toBe(false);
  await clock.advance(MINUTE_MS);
  end(3);
  expect(durations()).toHaveLength(11);
  await clock.advance(10 * MINUTE_MS - 1);
  expect(durations()).toEqual([3]);
  await clock.advance(MINUTE_MS);
  expect([durations(), clock.pending]).toEqual([[], 0]);
});
