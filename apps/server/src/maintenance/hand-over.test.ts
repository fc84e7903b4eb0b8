import type { RaftStatus } from '@kontiki/raft';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Trouble, type TroubleKind } from '../observability/trouble.js';
import { HandOver } from './hand-over.js';

type Follower = Partial<RaftStatus['followers'][number]> & { readonly reports: readonly string[] | undefined };

/** Member 1 leads with 10 committed entries; its transfers never succeed. Followers have the ids 2, 3, … */
function leaderOf(kind: TroubleKind | undefined, ...others: readonly Follower[]) {
  const clock = new ManualClock();
  const trouble = new Trouble(noopLogger);
  if (kind !== undefined) trouble.begin(kind, 'a test');
  const followers = [{}, ...others].map((other, i) => ({
    ...{ id: BigInt(i + 1), learner: false, match: 10, next: 11, state: 'replicate' as const, active: true },
    ...other,
  }));
  const durable = kind === undefined ? Math.max(...followers.map(({ match }) => match)) : 10;
  const transfers: bigint[] = [];
  const handOver = new HandOver({
    trouble,
    others: { of: async (id) => others[Number(id) - 2]!.reports },
    raft: () => ({ id: 1n, role: 'leader', term: 2, commit: 10, durable, transferTarget: 0n, followers }),
    transferLeadership: (target) => transfers.push(target),
    electionMs: 1000,
    clock,
    logger: noopLogger,
  });
  clock.every(100, () => void handOver.check());
  return async (ms: number): Promise<readonly bigint[]> => {
    await clock.advance(ms);
    return transfers;
  };
}

const HEALTHY: Follower = { reports: [] };

it('a leader without trouble stays', async () => {
  expect(await leaderOf(undefined, HEALTHY, HEALTHY)(5000)).toEqual([]);
});

it('a leader in trouble hands over to the healthy voter with the longest log', async () => {
  const after = leaderOf('low_space', HEALTHY, { reports: ['disk_stall'], match: 12 }, { reports: [], match: 11 });
  expect(await after(100)).toEqual([4n]);
});

it.each<readonly [string, Follower]>([
  ['is in trouble too', { reports: ['low_space'] }],
  ['has a trouble of a later release', { reports: ['overheated'] }],
  ['does not respond', { reports: undefined, match: 11 }],
  ['is a learner', { reports: [], learner: true }],
  ['is behind', { reports: [], match: 9 }],
  ['receives a snapshot', { reports: [], state: 'snapshot' }],
])('it stays if the other member %s', async (_, other) => {
  expect(await leaderOf('corruption', other)(5000)).toEqual([]);
});

it('one whose disk hangs and that cannot ask anybody hands over to a voter that has written more', async () => {
  expect(await leaderOf('disk_stall', { reports: undefined })(5000)).toEqual([]);
  expect(await leaderOf('disk_stall', { reports: undefined, match: 11 })(100)).toEqual([2n]);
});

it.each([[['disk_stall']], [undefined]])(
  'one that commits nothing hands over if the third of five reports %j',
  async (reports) => {
    const silent: Follower = { reports: undefined };
    const ahead: Follower = { reports: [], match: 11 };
    expect(await leaderOf(undefined, ahead, HEALTHY, silent, silent)(20_000)).toEqual([]);
    const after = leaderOf(undefined, { reports }, ahead, silent, silent);
    expect(await after(4000)).toEqual([]);
    expect(await after(2000)).toEqual([3n]);
  },
);

it('after a transfer that failed it tries the next voter, and the same one only much later', async () => {
  const after = leaderOf('low_space', HEALTHY, HEALTHY);
  expect(await after(29_000)).toEqual([2n, 3n]);
  expect(await after(3000)).toEqual([2n, 3n, 2n, 3n]);
});
