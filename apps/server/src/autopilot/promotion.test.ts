import { expect, it } from 'vitest';
import { type Peer, PilotedMember } from './testing/piloted-member.js';

const voter = (): Peer => ({ reports: [] });
const learner = (marks: Partial<Peer> = {}): Peer => ({ reports: [], isLearner: true, isReady: true, ...marks });

it('a learner is promoted when it has been ready for the whole time', async () => {
  const leader = new PilotedMember([learner({ autoPromote: true })]);
  await leader.after(8000);
  leader.peers[0]!.isReady = false;
  await leader.after(2000);
  leader.peers[0]!.isReady = true;
  expect(await leader.after(10_000)).toEqual([]);
  expect(await leader.after(2000)).toEqual(['promote 2']);
});

it('the time begins anew with each leadership', async () => {
  const member = new PilotedMember([learner({ autoPromote: true })]);
  await member.after(5000);
  member.leads = false;
  await member.after(60_000);
  member.leads = true;
  expect(await member.after(9000)).toEqual([]);
  expect(await member.after(3000)).toEqual(['promote 2']);
});

it('of two learners that were added beside two voters, only the one votes that makes three', async () => {
  const peers = [voter(), learner({ promoteIfEven: true }), learner({ promoteIfEven: true })];
  expect(await new PilotedMember(peers).after(60_000)).toEqual(['promote 3']);
});

it('a standby stays a learner when a voter is removed, unless the flag asks for all learners', async () => {
  expect(await new PilotedMember([voter(), learner()]).after(60_000)).toEqual([]);
  expect(await new PilotedMember([voter(), learner()], { promotesAllLearners: true }).after(60_000)).toEqual([
    'promote 3',
  ]);
});

it('a voter that is being rebuilt counts, and its replacement votes sooner', async () => {
  const leader = new PilotedMember([voter(), voter(), learner({ promoteIfEven: true }), learner({ isReady: false })]);
  const replacement = { ...leader.membership.member(5n)!, autoPromote: true } as const;
  const rebuild = {
    id: 3n,
    replacementId: 5n,
    name: 'm',
    peerUrls: [],
    isVoter: true,
    autoPromote: false,
    removals: 1,
  };
  const members = leader.membership.list().filter(({ id }) => id !== 3n && id !== 5n);
  leader.membership.restore({ members, removed: [3n], rebuilds: [rebuild], clusterVersion: undefined });
  expect(await leader.after(60_000)).toEqual([]);
  leader.membership.apply({ kind: 'add', member: replacement });
  expect(await leader.after(60_000)).toEqual([]);
  leader.peers[3]!.isReady = true;
  expect(await leader.after(6500)).toEqual(['promote 5']);
  expect(await leader.after(60_000)).toEqual(['promote 5']);
});

it('a promotion that has failed is repeated, and 0 disables all of it', async () => {
  const leader = new PilotedMember([learner({ autoPromote: true })]);
  leader.failures = 1;
  expect(await leader.after(10_500)).toEqual(['promote 2']);
  expect(await leader.after(5000)).toEqual(['promote 2', 'promote 2']);

  const off = new PilotedMember([learner({ autoPromote: true })], { promoteLearnersAfterMs: 0 });
  expect([await off.after(600_000), off.requests]).toEqual([[], 0]);
});

it.each([
  [{}, ['promote 4']],
  [{ promoteLearnersAfterMs: 0 }, []],
])('a learner that the deployment wants as a voter, with the settings %j, leads to %j', async (settings, actions) => {
  const leader = new PilotedMember([voter(), learner(), learner()], settings);
  leader.autopilot.wantedVoters = [1n, 2n, 4n];
  expect(await leader.after(1000)).toEqual(actions);
});
