import { noopLogger, pause } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { SlowLinks } from './slow-links.js';

const SLOW = { commitMs: 900, roundTripsMs: [600], majorityAt: 3n as bigint | undefined };

/** Member 1 leads 2, 3 and the learner 4, writes an entry at each heartbeat, and is elected again at once. */
function leaderWith(change: Partial<typeof SLOW>) {
  const { commitMs, roundTripsMs, majorityAt } = { ...SLOW, ...change };
  const clock = new ManualClock();
  const seen = { roundTrips: 0, stepDowns: 0 };
  const follower = { match: 0, next: 1, state: 'replicate', active: true } as const;
  const followers = [1n, 2n, 3n, 4n].map((id) => ({ ...follower, id, learner: id === 4n }));
  const indexAgo = (ms: number): number => Math.max(0, Math.floor((clock.monotonic() - ms) / 100));
  const slowLinks = new SlowLinks({
    raft: () => ({ id: 1n, role: 'leader', term: 2, commit: indexAgo(commitMs), durable: indexAgo(0), followers }),
    roundTrip: () => pause(clock, roundTripsMs[seen.roundTrips++ % roundTripsMs.length]!),
    hasMajorityWithout: async (id) => id === majorityAt,
    stepDown: () => seen.stepDowns++,
    electionMs: 1000,
    clock,
    logger: noopLogger,
  });
  clock.every(100, () => void slowLinks.check());
  return (ms: number) => clock.advance(ms).then(() => seen);
}

it('a leader behind slow links steps down, and again only much later', async () => {
  const after = leaderWith({});
  expect(await after(3000)).toMatchObject({ stepDowns: 1 });
  expect(await after(290_000)).toMatchObject({ stepDowns: 1 });
  expect(await after(20_000)).toMatchObject({ stepDowns: 2 });
});

it('nothing is sent while commits are quick', async () => {
  expect(await leaderWith({ commitMs: 300 })(10_000)).toEqual({ roundTrips: 0, stepDowns: 0 });
});

it.each<readonly [string, Partial<typeof SLOW>]>([
  ['only the disks of the others are slow', { roundTripsMs: [5] }],
  ['one round trip of two is slow', { roundTripsMs: [2000, 5] }],
  ['the links of all are slow', { majorityAt: undefined }],
  ['only a learner reaches a majority', { majorityAt: 4n }],
])('it stays if %s', async (_, change) => {
  const { roundTrips, stepDowns } = await leaderWith(change)(10_000);
  expect(roundTrips).toBeGreaterThan(0);
  expect(stepDowns).toBe(0);
});
