import { describe, expect, it } from 'vitest';
import { type Peer, PilotedMember } from './testing/piloted-member.js';

const withPriority = (priority: number, more: Partial<Peer> = {}): Peer => ({
  reports: [],
  candidacy: { priority },
  ...more,
});
/** As a member of etcd or of an earlier release. */
const plain = (): Peer => ({ reports: [] });

/** Member 2 leads for a second, and then this member again. */
async function losesOffice(member: PilotedMember): Promise<void> {
  for (const leads of [false, true]) {
    member.leads = leads;
    member.term++;
    await member.after(leads ? 0 : 1000);
  }
}

/** @returns the whole seconds until its next action */
async function secondsToAct(member: PilotedMember): Promise<number> {
  const { length } = await member.after(0);
  let seconds = 0;
  while ((await member.after(1000)).length === length && seconds < 1000) seconds++;
  return seconds;
}

describe('a healthy leader', () => {
  it('hands over to the highest priority, once that member has been fit for a while', async () => {
    const leader = new PilotedMember([withPriority(2), withPriority(5), plain()]);
    expect(await leader.after(9000)).toEqual([]);
    expect((await leader.after(2000))[0]).toBe('hand-over 3');
  });

  it('of priority 0 soon hands over to a member that tells no priority', async () => {
    const leader = new PilotedMember([plain(), withPriority(0)], { priority: 0 });
    expect(await leader.after(3000)).toEqual(['hand-over 2']);
  });

  it('waits for a better member that came a little later', async () => {
    const leader = new PilotedMember([withPriority(2), withPriority(5, { connectedSince: undefined })]);
    await leader.after(5000);
    leader.peers[1]!.connectedSince = 5000;
    expect((await leader.after(11_000))[0]).toBe('hand-over 3');
  });

  it('learns the priority with which a member was restarted', async () => {
    const leader = new PilotedMember([plain(), plain()]);
    await leader.after(5000);
    Object.assign(leader.peers[0]!, withPriority(2, { connectedSince: 5000 }));
    expect(await leader.after(11_000)).toEqual(['hand-over 2']);
  });

  it('hands over to a member that is always a little behind under load', async () => {
    const leader = new PilotedMember([withPriority(2), plain()]);
    leader.log = () => {
      const commit = 10 + Math.floor(leader.clock.monotonic() / 100);
      [leader.peers[0]!.match, leader.peers[1]!.match] = [commit - 1, commit];
      return { durable: commit, commit };
    };
    expect(await leader.after(12_000)).toEqual(['hand-over 2']);
  });

  it.each<readonly [string, Partial<Peer>]>([
    ['has the same priority', { candidacy: { priority: 3 } }],
    ['is a learner', { isLearner: true }],
    ['is in trouble', { reports: ['low_memory'] }],
    ['does not respond', { reports: undefined }],
    ['is behind', { match: 9 }],
    ['receives a snapshot', { state: 'snapshot' }],
    ['is behind a slow link', { roundTripMs: 300 }],
    ['lacks CPU time', { candidacy: { priority: 5, isOverloaded: true } }],
    ['is stopping', { candidacy: { priority: 5, isStopping: true } }],
    ['does not reach the third voter', { candidacy: { priority: 5, unreachable: ['3'] } }],
  ])('stays if the preferred member %s', async (_, change) => {
    const leader = new PilotedMember([withPriority(5, change), plain()], { priority: 3 });
    expect(await leader.after(60_000)).toEqual([]);
  });

  it('hands over although the third voter is down for both', async () => {
    const down = { reports: undefined, connectedSince: undefined };
    const leader = new PilotedMember([{ reports: [], candidacy: { priority: 2, unreachable: ['3'] } }, down]);
    expect(await leader.after(11_000)).toEqual(['hand-over 2']);
  });

  it.each<readonly [string, (round: number) => Partial<Peer>]>([
    ['is restarted', (round) => ({ connectedSince: round })],
    ['has trouble', () => ({ reports: ['disk_stall'] })],
    ['falls behind', () => ({ match: 9 })],
  ])('stays if the preferred member %s every few seconds', async (_, flap) => {
    const leader = new PilotedMember([withPriority(2), plain()]);
    for (let round = 1; round < 10; round++) {
      Object.assign(leader.peers[0]!, { reports: [], match: 10 });
      await leader.after(8000);
      Object.assign(leader.peers[0]!, flap(round));
      expect(await leader.after(1500)).toEqual([]);
    }
  });
});

describe('the wait for a preferred member', () => {
  it('triples whenever it loses the leadership, up to a limit, and is short again after a long calm', async () => {
    const member = new PilotedMember([withPriority(2), plain()]);
    const waits: number[] = [];
    while (waits.length < 5) {
      waits.push(await secondsToAct(member));
      await losesOffice(member);
    }
    expect(waits).toEqual([10, 30, 90, 270, 300]);
    member.leads = false;
    await member.after(601_000);
    await losesOffice(member);
    expect(await secondsToAct(member)).toBe(30);
  });

  it('triples after each transfer that fails', async () => {
    const member = new PilotedMember([withPriority(2), plain()]);
    expect(await member.after(39_000)).toHaveLength(1);
    expect(await member.after(90_000)).toHaveLength(2);
    expect(await member.after(3000)).toHaveLength(3);
  });
});

describe('a leader that move-leader has chosen', () => {
  const chosen = (moved: { to: string; term: number }) =>
    new PilotedMember([withPriority(2), { reports: [], candidacy: { moved } }]);

  it('stays for ten minutes, also if its predecessor is restarted', async () => {
    const leader = chosen({ to: '1', term: 1 });
    await leader.after(1000);
    Object.assign(leader.peers[1]!, { candidacy: {}, connectedSince: 1000 });
    expect(await leader.after(598_000)).toEqual([]);
    expect(await leader.after(2000)).toEqual(['hand-over 2']);
  });

  it('still hands over in trouble', async () => {
    const leader = chosen({ to: '1', term: 1 });
    leader.trouble.begin('low_memory', 'a test');
    expect((await leader.after(2000))[0]).toBe('hand-over 2');
  });

  it.each([
    { to: '1', term: 0 },
    { to: '2', term: 1 },
  ])('is not meant by the move %j', async (moved) => {
    expect(await chosen(moved).after(11_000)).toEqual(['hand-over 2']);
  });
});

it('a leader in trouble hands over to the highest priority, also if another voter has a longer log', async () => {
  const leader = new PilotedMember([withPriority(0, { match: 11 }), plain()]);
  leader.log = () => ({ durable: 11, commit: 10 });
  leader.trouble.begin('low_memory', 'a test');
  expect((await leader.after(2000))[0]).toBe('hand-over 3');
});

it('a leader that its deployment no longer wants hands over to the highest priority that stays', async () => {
  const leader = new PilotedMember([plain(), withPriority(2), withPriority(3)], { priority: 9 });
  leader.autopilot.wantedVoters = [2n, 3n];
  expect((await leader.after(1000))[0]).toBe('hand-over 3');
});
