import { expect, it } from 'vitest';
import { RevisionTimes } from './revisions.js';

it('has an entry for each time at which the revision had grown', () => {
  const times = new RevisionTimes(10);
  times.add(7, 100);
  times.add(7, 105);
  times.add(9, 110.4);
  expect(times.entries).toEqual([
    [7, 100],
    [9, 110],
  ]);
});

it('thins out the older half when there are too many', () => {
  const times = new RevisionTimes(10);
  for (let revision = 1; revision <= 1000; revision++) times.add(revision, revision * 5);
  const revisions = times.entries.map(([revision]) => revision);
  expect(revisions.length).toBeLessThanOrEqual(10);
  expect(revisions[0]).toBe(1);
  expect(revisions.slice(-4)).toEqual([997, 998, 999, 1000]);
  expect(revisions).toEqual(revisions.toSorted((a, b) => a - b));
});

it('never gives a revision the time of a later one', () => {
  const times = new RevisionTimes(10);
  for (let revision = 1; revision <= 100; revision++) times.add(revision, revision * 3600);
  for (let revision = 2; revision <= 100; revision++) {
    const [, time, earliest = time] = times.entries.find(([known]) => known >= revision)!;
    expect(earliest).toBeLessThanOrEqual(revision * 3600);
  }
});
