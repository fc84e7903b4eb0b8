import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { describe, expect, it } from 'vitest';
import { type Peer, PilotedMember } from './testing/piloted-member.js';

const peers = (...reports: Peer['reports'][]): Peer[] => reports.map((each) => ({ reports: each }));

/** Changes the sizes, and lets the member react. @returns the ids that have an alarm */
async function alarmsAfter(member: PilotedMember, sizes: Partial<PilotedMember['sizes']> = {}): Promise<bigint[]> {
  Object.assign(member.sizes, sizes);
  await member.after(4000);
  return member.alarms.list(0).map(({ memberID }) => memberID);
}

describe('the alarm NOSPACE', () => {
  it('comes when the quota refuses a write, and ends after a defragmentation that frees enough', async () => {
    const member = new PilotedMember([]);
    member.autopilot.notify({ hasRefusedWrite: true });
    expect(await alarmsAfter(member, { database: 100, inUse: 95 })).toEqual([1n]);
    expect(await alarmsAfter(member, { inUse: 85 })).toEqual([1n]);
    expect(await alarmsAfter(member, { inUse: 70 })).toEqual([]);
    expect(await member.after(0)).toEqual(['raise 1', 'defragment', 'end 1']);
  });

  it('does not come if deleted data is what fills the database', async () => {
    const member = new PilotedMember([]);
    await alarmsAfter(member, { database: 89, inUse: 30 });
    expect(await member.after(0)).toEqual([]);
    await alarmsAfter(member, { database: 95 });
    expect(await member.after(0)).toEqual(['defragment']);
  });

  it('comes before the disk of the only voter is full, and ends with twice the reserve', async () => {
    const member = new PilotedMember([]);
    expect(await alarmsAfter(member, { free: 70 })).toEqual([]);
    expect(await alarmsAfter(member, { free: 60 })).toEqual([1n]);
    expect(await alarmsAfter(member, { free: 100 })).toEqual([1n]);
    expect(await alarmsAfter(member, { free: 130 })).toEqual([]);
  });

  it('is not raised again for the same lack of space when an operator has disarmed it', async () => {
    const member = new PilotedMember([]);
    expect(await alarmsAfter(member, { free: 50 })).toEqual([1n]);
    member.alarms.deactivate(1n, NOSPACE);
    expect(await alarmsAfter(member, { free: 100 })).toEqual([]);
    await alarmsAfter(member, { free: 200 });
    expect(await alarmsAfter(member, { free: 50 })).toEqual([1n]);
  });

  it('follows the majority of the voters, and stays as it is while that is unknown', async () => {
    const member = new PilotedMember(peers([], []));
    const withReport = (reports: Peer['reports']): Promise<bigint[]> => {
      member.peers[0]!.reports = reports;
      return alarmsAfter(member, { free: 10 });
    };
    expect(await withReport([])).toEqual([]);
    expect(await withReport(undefined)).toEqual([]);
    expect(await withReport(['low_space'])).toEqual([1n]);
    expect(await withReport(undefined)).toEqual([1n]);
    expect(await withReport([])).toEqual([]);
  });

  it('is never that of a learner', async () => {
    const member = new PilotedMember(peers(['low_space']), {}, { isLearner: true });
    member.leads = false;
    member.alarms.activate(1n, NOSPACE);
    member.autopilot.notify({ hasRefusedWrite: true });
    expect(await alarmsAfter(member, { free: 10, database: 200, inUse: 200 })).toEqual([]);
  });

  it('stays with --nospace-recovery=false', async () => {
    const member = new PilotedMember(peers(undefined, []), { recoversFromNoSpace: false });
    member.restoredIds.push(77n);
    for (const id of [1n, 2n, 77n]) member.alarms.activate(id, NOSPACE);
    expect(await alarmsAfter(member)).toEqual([1n, 2n, 77n]);
  });

  it('of a restored snapshot becomes that of the leader, and ends with it; that of an operator stays', async () => {
    const member = new PilotedMember(peers([], []));
    member.restoredIds.push(77n);
    for (const id of [77n, 123n]) member.alarms.activate(id, NOSPACE);
    expect(await alarmsAfter(member, { database: 100, inUse: 100 })).toEqual([123n, 1n]);
    expect(await alarmsAfter(member, { inUse: 10 })).toEqual([123n]);
  });
});

describe('a member with corrupt data', () => {
  it('raises the alarm once if no majority is sound, and ends it when one is', async () => {
    const member = new PilotedMember(peers(['corruption'], []));
    member.leads = false;
    member.trouble.begin('corruption', 'a test');
    expect(await alarmsAfter(member)).toEqual([1n]);
    member.peers[0]!.reports = [];
    expect(await alarmsAfter(member)).toEqual([]);
    member.peers[0]!.reports = ['corruption'];
    expect(await alarmsAfter(member)).toEqual([1n]);
    member.alarms.deactivate(1n, CORRUPT);
    expect(await alarmsAfter(member)).toEqual([]);
  });

  it('resumes when its data turns out sound', async () => {
    const member = new PilotedMember(peers([], []));
    member.leads = false;
    member.trouble.begin('corruption', 'a test');
    await member.after(5000);
    expect(member.trouble.kinds).toEqual(['corruption']);
    member.isSound = true;
    await member.after(10_000);
    expect(member.trouble.kinds).toEqual([]);
  });
});

it('a follower ends the alarms of a removed member, since the leader may be an etcd', async () => {
  const member = new PilotedMember(peers([], []));
  member.leads = false;
  for (const id of [2n, 3n]) member.alarms.activate(id, CORRUPT);
  member.membership.apply({ kind: 'remove', id: 2n });
  expect(await alarmsAfter(member)).toEqual([3n]);
});

it('a stopped autopilot does nothing', async () => {
  const member = new PilotedMember([]);
  member.autopilot.notify({ hasRefusedWrite: true });
  member.autopilot.stop();
  member.autopilot.notify({ hasRefusedWrite: true });
  expect(await alarmsAfter(member, { free: 1 })).toEqual([]);
});
