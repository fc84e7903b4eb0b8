import { election, rpc } from '@kontiki/proto';
import { Deferred, fromLatin1 } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it } from 'vitest';

const KEY = 'flag';
const VALUE = fromLatin1('value');
const BEHIND = '14 etcdserver: this member has fallen behind its cluster; use another member';
const ISOLATED = expect.stringMatching(/^14 etcdserver: this member cannot reach a quorum/);
const REQUIRES_LEADER = { hasleader: 'true' };

let cluster: SimulatedCluster;

function scenario(name: string, body: (members: [Machine, Machine, Machine]) => Promise<void>): void {
  it(name, () =>
    SimulatedCluster.run(async (created) => {
      cluster = created;
      const members = await cluster.bootstrap(3);
      await members[0].put('first', VALUE);
      await body(members);
    }),
  );
}

interface Stream {
  /** `open`, or its status. */
  state: string;
  readonly messages: Uint8Array[];
}

function open(member: Machine, path: string, request: Uint8Array, metadata = {}): Stream {
  const stream = member.connect().stream(path, { metadata });
  const opened: Stream = { state: 'open', messages: [] };
  stream.send(request);
  const read = async (): Promise<void> => {
    for (let batch = await stream.receive(); batch; batch = await stream.receive()) opened.messages.push(...batch);
  };
  read().catch(({ grpcCode, message }) => (opened.state = `${grpcCode} ${message}`));
  return opened;
}

function watch(member: Machine, metadata = {}): Stream {
  const value = { key: fromLatin1(KEY), startRevision: 1, progressNotify: true };
  const request = rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } });
  return open(member, rpc.WatchDefinition.methods.watch.path, rpc.WatchRequest.encode(request).finish(), metadata);
}

function responsesOf({ messages }: Stream): rpc.WatchResponse[] {
  return messages.map((message) => rpc.WatchResponse.decode(message));
}

function hasEvent(stream: Stream): boolean {
  return responsesOf(stream).some(({ events }) => events.length > 0);
}

async function statesAfter(seconds: number, ...streams: readonly Stream[]): Promise<string[]> {
  await cluster.time.sleep(seconds * 1000);
  return streams.map(({ state }) => state);
}

/** Each fault returns its repair. */
function hang(member: Machine): () => void {
  const released = new Deferred<void>();
  member.onDisk = () => released.promise;
  return () => released.resolve();
}

function fill(member: Machine): () => void {
  member.onDisk = ({ kind }) => {
    if (kind === 'write') throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
  };
  return () => void (member.onDisk = () => {});
}

function loseAppends(member: Machine): () => void {
  member.lostTypes = ['append', 'snapshot'];
  return () => void (member.lostTypes = []);
}

function stopRequests(member: Machine): void {
  for (const { peerUrl } of cluster.machines) member.unreachable.add(peerUrl);
}

describe('a member that falls behind', () => {
  const hangUnasked = (member: Machine): (() => void) => {
    stopRequests(member);
    return hang(member);
  };
  for (const [cause, fault] of Object.entries({
    'a full disk': fill,
    'a hanging disk': hang,
    'lost appends': loseAppends,
    'a hanging disk, among members that it cannot ask': hangUnasked,
  })) {
    scenario(`ends and refuses watches until it has caught up, with ${cause}`, async ([leader, sick]) => {
      const renewal = rpc.LeaseKeepAliveRequest.encode({ ID: 1n }).finish();
      const lease = open(sick, rpc.LeaseDefinition.methods.leaseKeepAlive.path, renewal);
      const name = election.LeaderRequest.encode({ name: fromLatin1('election') }).finish();
      const observer = open(sick, election.ElectionDefinition.methods.observe.path, name);
      const streams = [watch(sick), watch(sick, REQUIRES_LEADER), observer, lease, watch(leader)];
      expect(await statesAfter(15, ...streams)).toEqual(Array(5).fill('open'));

      const repair = fault(sick);
      await leader.put(KEY, VALUE);
      expect(await statesAfter(7, ...streams)).toEqual(Array(5).fill('open'));
      expect(await statesAfter(6, ...streams)).toEqual([BEHIND, BEHIND, BEHIND, 'open', 'open']);
      // The progress notification, from which its client resumes.
      expect(responsesOf(streams[0]!).at(-1)).toMatchObject({ created: false, events: [] });
      await cluster.time.sleep(20_000);
      expect(await statesAfter(1, watch(sick), lease)).toEqual([BEHIND, 'open']);

      repair();
      await cluster.eventually(() => sick.running.store.revision === leader.running.store.revision);
      await cluster.time.sleep(100);
      const later = watch(sick);
      expect([await statesAfter(1, later), hasEvent(later)]).toEqual([['open'], true]);
    });
  }

  scenario('serves its history again when the others are gone', async ([leader, sick, other]) => {
    await sick.put(KEY, VALUE);
    loseAppends(sick);
    await leader.put('later', VALUE);
    expect(await statesAfter(15, watch(sick))).toEqual([BEHIND]);
    for (const member of [leader, other]) member.kill();
    await cluster.time.sleep(15_000);
    const history = watch(sick);
    expect([await statesAfter(1, history), hasEvent(history)]).toEqual([['open'], true]);
  });
});

describe('a voter without a leader or evidence', () => {
  scenario('ends each watch after thirty seconds, and accepts new ones', async ([leader, alone]) => {
    const [first, strict] = [watch(alone), watch(alone, REQUIRES_LEADER)];
    await cluster.time.sleep(20_000);
    alone.isCutOff = true;
    stopRequests(alone);
    await leader.put(KEY, VALUE);
    expect(await statesAfter(29, first, strict)).toEqual(['open', '14 etcdserver: no leader']);
    expect(await statesAfter(6, first)).toEqual([ISOLATED]);
    const second = watch(alone);
    expect(await statesAfter(29, second)).toEqual(['open']);
    expect(await statesAfter(4, second)).toEqual([ISOLATED]);
  });
});

describe('watches stay', () => {
  for (const [cause, fault] of Object.entries({ hang, 'are full': fill })) {
    scenario(`on all members whose disks ${cause}, although one has stopped earlier`, async (members) => {
      const streams = members.map((member) => watch(member));
      const repairs = [fault(members[1])];
      await members[0].put(KEY, VALUE);
      await cluster.time.sleep(500);
      repairs.push(fault(members[0]), fault(members[2]));
      members[0].put('stuck', VALUE).catch(() => {});
      expect(await statesAfter(35, ...streams)).toEqual(['open', 'open', 'open']);
      for (const repair of repairs) repair();
      await cluster.eventually(() => streams.every(hasEvent));
    });
  }

  scenario('on a member that takes a minute to receive a snapshot', async ([leader, slow]) => {
    const stream = watch(slow);
    const repair = loseAppends(slow);
    for (let i = 0; i < 60; i++) await leader.put(KEY, VALUE);
    const endMs = cluster.time.clock.monotonic() + 60_000;
    slow.onDisk = ({ path }) => {
      const isDelayed = path.includes('/snap/') && slow.running.snapshots.isReceiving;
      return isDelayed && cluster.time.clock.monotonic() < endMs ? cluster.time.sleep(2000) : undefined;
    };
    repair();
    expect([await statesAfter(25, stream), hasEvent(stream)]).toEqual([['open'], false]);
    await cluster.until('the events', () => hasEvent(stream));
    expect(stream.state).toBe('open');
  });
});
