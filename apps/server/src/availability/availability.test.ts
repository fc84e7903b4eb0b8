import { rpc } from '@kontiki/proto';
import { beforeEach, expect, it } from 'vitest';
import { ELECTION_MS, type FakeCall, FakeMember } from './testing/fake-member.js';

let member: FakeMember;

beforeEach(() => void (member = new FakeMember()));

function setLeader(hasLeader: boolean): void {
  member.hasLeader = hasLeader;
  member.notify();
}

function open(kind: 'unary' | 'stream', requiresLeader = true): FakeCall {
  const method = kind === 'unary' ? rpc.KVDefinition.methods.put : rpc.LeaseDefinition.methods.leaseKeepAlive;
  return member.open(method, { requiresLeader });
}

async function statesAfter(ms: number, calls: readonly { readonly state: string }[]): Promise<string[]> {
  await member.clock.advance(ms);
  return calls.map(({ state }) => state);
}

it('serves the calls that arrive during an election when it is decided', async () => {
  const before = open('stream');
  setLeader(false);
  const calls = [before, open('stream'), open('unary')];
  expect(await statesAfter(0.9 * ELECTION_MS, calls)).toEqual(['served', 'waiting', 'waiting']);
  setLeader(true);
  expect(await statesAfter(10 * ELECTION_MS, calls)).toEqual(['served', 'served', 'served']);
});

it('rejects unary calls after one election timeout without a leader, and all streams after three', async () => {
  const before = open('stream');
  setLeader(false);
  await member.clock.advance(0.5 * ELECTION_MS);
  const calls = [before, open('stream'), open('unary')];
  expect(await statesAfter(0.5 * ELECTION_MS, calls)).toEqual(['served', 'waiting', 'NoLeader']);
  expect(open('unary').state).toBe('NoLeader');
  expect(await statesAfter(2 * ELECTION_MS - 1, calls)).toEqual(['served', 'waiting', 'NoLeader']);
  expect(await statesAfter(1, calls)).toEqual(['NoLeader', 'NoLeader', 'NoLeader']);
  expect(open('stream').state).toBe('NoLeader');
  expect(open('stream', false).state).toBe('served');
});

it('delays the refusal of a watch, and serves it if a leader is elected meanwhile', async () => {
  const watch = (): FakeCall => member.open(rpc.WatchDefinition.methods.watch, { requiresLeader: true });
  setLeader(false);
  await member.clock.advance(3 * ELECTION_MS);
  const first = watch();
  expect(await statesAfter(400, [first])).toEqual(['waiting']);
  const second = watch();
  expect(await statesAfter(100, [first, second])).toEqual(['NoLeader', 'waiting']);
  setLeader(true);
  expect(await statesAfter(400, [second])).toEqual(['served']);
});

it('ends a stream that waited for one election when a later one takes too long', async () => {
  setLeader(false);
  const calls = [open('stream')];
  await member.clock.advance(2 * ELECTION_MS);
  setLeader(true);
  setLeader(false);
  expect(await statesAfter(2 * ELECTION_MS, calls)).toEqual(['served']);
  expect(await statesAfter(ELECTION_MS, calls)).toEqual(['NoLeader']);
});

it('does not serve a call that was cancelled while it waited', async () => {
  setLeader(false);
  const call = open('unary');
  call.cancel();
  setLeader(true);
  expect(await statesAfter(0, [call])).toEqual(['ContextCanceled']);
});

it('waits no longer on a member that has never had a leader', async () => {
  member = new FakeMember(false);
  const calls = [open('stream')];
  expect(await statesAfter(0, calls)).toEqual(['waiting']);
  expect(await statesAfter(3 * ELECTION_MS, calls)).toEqual(['NoLeader']);
});

it.each([
  ['ends a watch', 0, 4000, 'cannot reach a quorum'],
  ['keeps a watch if it applies entries meanwhile', 1, 4000, 'served'],
  ['keeps a watch if the leader stays for long each time', 0, 30_000, 'served'],
])('a member that keeps finding and losing its leader %s', async (_, entries, stayMs, state) => {
  const watch = member.open(rpc.WatchDefinition.methods.watch);
  for (let i = 0; i < 10; i++) {
    setLeader(false);
    await member.clock.advance(ELECTION_MS);
    setLeader(true);
    member.applied += entries;
    await member.clock.advance(stayMs);
  }
  expect(watch.state).toContain(state);
});

it('a member that has applied its removal ends its watches, although it still believes in its leader', async () => {
  const watch = member.open(rpc.WatchDefinition.methods.watch);
  member.isRemoved = true;
  member.availability.tick();
  expect(await statesAfter(0, [watch])).toEqual([expect.stringContaining('fallen behind')]);
});
