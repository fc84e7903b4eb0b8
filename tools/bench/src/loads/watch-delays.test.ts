import { expect, it } from 'vitest';
import { SAMPLE_EVERY, WatchDelays } from './watch-delays.js';

const [FIRST, SECOND] = [SAMPLE_EVERY, 2 * SAMPLE_EVERY];

it('counts from the response to the event, and nothing if the event comes first', () => {
  let now = 100;
  const watch = new WatchDelays(() => now);
  watch.answered(FIRST);
  expect(watch).toMatchObject({ hasCaughtUp: false, missing: 1 });
  now = 130;
  watch.received(FIRST);
  watch.received(SECOND);
  now = 135;
  watch.answered(SECOND);
  expect(watch).toMatchObject({ delaysMs: [30, 0], hasCaughtUp: true, missing: 0 });
});

it('counts events that a compaction took until the end of the watch, and goes on after the last write', () => {
  let now = 100;
  const watch = new WatchDelays(() => now);
  watch.answered(FIRST);
  watch.answered(SECOND);
  now = 20_100;
  expect(watch.compacted(FIRST + 1)).toBe(SECOND + 1);
  expect(watch).toMatchObject({ delaysMs: [20_000, 20_000], ends: 1, hasCaughtUp: true, missing: 0 });
});
