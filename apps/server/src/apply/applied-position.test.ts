import type { Entry } from '@kontiki/raft';
import { AssertionError, Deferred, EMPTY } from '@kontiki/std';
import { beforeEach, expect, it } from 'vitest';
import { AppliedPosition } from './applied-position.js';

const entry = (index: number, term = 2): Entry => ({ kind: 'normal', index, term, data: EMPTY });
const snapshot = (index: number, term = 2) => ({ index, term, confState: { voters: [1n], learners: [] } });

let stored: number;
let position: AppliedPosition;
beforeEach(() => {
  stored = 5;
  position = new AppliedPosition(() => stored);
});

it('entries follow the database, each other and a snapshot, whatever the term of that is', async () => {
  position.advance([entry(6, 1), entry(7, 3)]);
  stored = 7;
  await position.restore(snapshot(20), async () => {
    stored = 20;
  });
  expect(() => position.advance([entry(21)])).not.toThrow();
});

it.each([
  ['an entry again', [entry(5)]],
  ['a gap before the entries', [entry(7)]],
  ['a gap between them', [entry(6), entry(8)]],
  ['a term that decreases', [entry(6), entry(7, 1)]],
])('%s is a bug', (_, entries) => {
  expect(() => position.advance(entries)).toThrow(AssertionError);
});

it('an applied index that was not stored is a bug', () => {
  position.advance([entry(6)]);
  expect(() => position.advance([entry(7)])).toThrow('entry 6 was applied, but the database is at 5');
});

it('a snapshot of the past, or with the database of another entry, is a bug', async () => {
  await expect(position.restore(snapshot(5), async () => {})).rejects.toThrow('would revert entry 5');
  await expect(position.restore(snapshot(9), async () => {})).rejects.toThrow('the database is at 5');
});

it('an entry or a snapshot during an installation is a bug', async () => {
  void position.restore(snapshot(9), () => new Deferred<void>().promise);
  expect(() => position.advance([entry(6)])).toThrow('while a snapshot is installed');
  await expect(position.restore(snapshot(10), async () => {})).rejects.toThrow('two snapshots');
});
