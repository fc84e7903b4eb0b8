import { expect, it } from 'vitest';
import { type DataPosition, RevisionRecord, type SavedRevisions } from './revision-record.js';

const AT: DataPosition = { owner: 'c/m', term: 3, index: 20, revision: 9 };
const CRASHED: SavedRevisions = { ...AT, isFinal: false, times: [[9, 100]], runs: [['first', 9]] };

it('trusts a crashed run only up to the revision that it saved', () => {
  const record = new RevisionRecord(CRASHED, { ...AT, index: 25, revision: 7 }, 'second');
  expect([record.isInHistory('first', 9), record.isInHistory('first', 10)]).toEqual([true, false]);
});

it.each([{ owner: 'd/m' }, { term: 4 }, { index: 19 }])('ignores the record if the data has %o', (other) => {
  const record = new RevisionRecord(CRASHED, { ...AT, ...other }, 'second');
  expect([record.times, record.isInHistory('first', 2)]).toEqual([[], false]);
});

it('does not date the revisions that a member catches up on', () => {
  const record = new RevisionRecord(CRASHED, AT, undefined);
  record.sample(9, 200, false);
  record.sample(15, 201, true);
  record.sample(16, 206, true);
  record.sample(30, 9000, true);
  expect(record.times.slice(1)).toEqual([
    [15, 201, 0],
    [16, 206],
    [30, 9000, 0],
  ]);
});
