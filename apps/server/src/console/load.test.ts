import { expect, it } from 'vitest';
import { type Distribution, type LoadCounters, LoadHistory, quantileMs } from './load.js';

const BOUNDS = [0.001, 0.01, Number.POSITIVE_INFINITY];
const none: Distribution = { bounds: BOUNDS, counts: [0, 0, 0] };
const idle: LoadCounters = { reads: 0, writes: 0, callSeconds: none, syncSeconds: none, watchers: 0 };

it('turns counters into rates and percentiles', () => {
  const history = new LoadHistory(10);
  const first = { ...idle, reads: 1000, callSeconds: { bounds: BOUNDS, counts: [500, 500, 500] } };
  history.add(100, first);
  expect(history.load.times).toEqual([]);
  history.add(105, { ...first, reads: 1050, writes: 5, callSeconds: { bounds: BOUNDS, counts: [500, 600, 600] } });
  history.add(110, { ...first, reads: 1050, writes: 5, callSeconds: { bounds: BOUNDS, counts: [500, 600, 600] } });
  expect(history.load).toEqual({
    times: [105, 110],
    readsPerSecond: [10, 0],
    writesPerSecond: [1, 0],
    medianCallMs: [5.5, null],
    slowCallMs: [9.91, null],
    slowSyncMs: [null, null],
    watchers: [0, 0],
  });
});

it('keeps the last points only, and ignores a clock that was set back', () => {
  const history = new LoadHistory(2);
  for (const time of [0, 5, 10, 7, 12, 17]) history.add(time, idle);
  expect(history.load.times).toEqual([12, 17]);
});

it('estimates quantiles as Prometheus does', () => {
  expect(quantileMs({ bounds: BOUNDS, counts: [10, 10, 10] }, 0.5)).toBe(0.5);
  // Values above the last finite bound count as that bound.
  expect(quantileMs({ bounds: BOUNDS, counts: [0, 0, 4] }, 0.99)).toBe(10);
  expect(quantileMs(none, 0.5)).toBeNull();
});
