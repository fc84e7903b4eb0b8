import { expect, it } from 'vitest';
import { timeOf } from './revisions.js';

it('knows when a revision was written, as far as the member has seen it', () => {
  const revisions = { oldest: 1, newest: 9, times: [[5, 100] as const, [9, 110] as const] };
  expect(timeOf(revisions, 5)).toEqual({ date: new Date(100_000), isUpperBound: true });
  expect(timeOf(revisions, 6)).toEqual({ date: new Date(110_000), isUpperBound: false });
  expect(timeOf(revisions, 10)).toBeUndefined();
});

it('prefers the times of the audit log, and keeps all times in the order of the revisions', () => {
  const revisions = {
    oldest: 1,
    newest: 7,
    times: [
      [1, 90],
      [6, 105],
      [7, 106],
    ],
  } as const;
  // The member that logged revision 4 has a clock that is ahead.
  const audited = new Map([
    [3, 101_000],
    [4, 109_000],
    [5, 105_400],
  ]);
  const times = [2, 3, 4, 5, 6, 7].map((revision) => timeOf(revisions, revision, audited)!);
  expect(times.map(({ date }) => date.getTime())).toEqual([101_000, 101_000, 105_400, 105_400, 105_400, 106_000]);
  expect(times.map(({ isExact = false }) => isExact)).toEqual([false, true, false, true, false, false]);
});
