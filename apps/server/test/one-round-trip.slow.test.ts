import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it } from 'vitest';

const GATE = ['--feature-gates=FollowerCommit=true'];
const VALUE = Uint8Array.of(1);
const LEASE = 1n;

/** The result, if there is one before the first timeout or election. */
function soon<T>(cluster: SimulatedCluster, call: Promise<T>): Promise<T | 'waits'> {
  return Promise.race([call, cluster.time.sleep(80).then(() => 'waits' as const)]);
}

function renew({ running }: Machine): Promise<number> {
  return new Promise((resolve, reject) => running.renewals.renewAll([LEASE], (_, ttl) => resolve(ttl)).catch(reject));
}

it.each([
  [3, [undefined, 60]],
  [5, ['waits', 'waits']],
])('a read and a renewal at a follower of %i voters, without replies to heartbeats', (voters, expected) =>
  SimulatedCluster.run(async (cluster) => {
    const [leader, follower] = await cluster.bootstrap(voters);
    await follower.running.consensus.leaseGrant({ ID: LEASE, TTL: 60 });
    leader.lostTypes = ['heartbeatReply'];
    const calls: Promise<unknown>[] = [follower.running.consensus.readBarrier(), renew(follower), renew(leader)];
    expect(await Promise.all(calls.map((call) => soon(cluster, call)))).toEqual([...expected, 'waits']);
  }),
);

it('a batch of renewals confirms the leader only if its sender has the same term', () =>
  SimulatedCluster.run(async (cluster) => {
    const [leader, follower] = await cluster.bootstrap(3);
    const { consensus, renewals } = leader.running;
    await consensus.leaseGrant({ ID: LEASE, TTL: 60 });
    leader.lostTypes = ['heartbeatReply'];
    const id = follower.running.consensus.memberId;
    const batches = [-1, 0, 1].map((offset) =>
      soon(cluster, renewals.renewBatchAsLeader([LEASE], undefined, { id, term: consensus.term() + offset })),
    );
    expect(await Promise.all(batches)).toEqual(['waits', [60], 'waits']);
  }));

it.each([
  [[], 'waits'],
  [['--feature-gates=AllAlpha=true,SetMemberLocalAddr=false'], 'waits'],
  [GATE, undefined],
])('a put at a follower with the flags %j, while the leader gets no acknowledgement', (flags, expected) =>
  SimulatedCluster.run(async (cluster) => {
    const [leader, follower] = await cluster.bootstrap(3, flags);
    leader.lostTypes = ['appendReply'];
    expect(await soon(cluster, follower.put('key', VALUE))).toBe(expected);
  }),
);

describe('with FollowerCommit', () => {
  it('the leader does not renew a lease whose revocation only a follower has acknowledged', () =>
    SimulatedCluster.run(async (cluster) => {
      const [leader, follower, other] = await cluster.bootstrap(3, GATE);
      await leader.running.consensus.leaseGrant({ ID: LEASE, TTL: 60 });
      leader.lostTypes = ['appendReply'];
      await follower.running.consensus.leaseRevoke({ ID: LEASE }, undefined);
      const renewals = Promise.all([leader, follower, other].map(renew));
      await cluster.time.sleep(80);
      leader.lostTypes = [];
      expect(await renewals).toEqual([0, 0, 0]);
    }));

  it('a read outlasts a leader whose offered entries are lost with it', () =>
    SimulatedCluster.run(async (cluster) => {
      const [leader, follower, other] = await cluster.bootstrap(3, GATE);
      follower.lostTypes = other.lostTypes = ['append'];
      for (let i = 0; i < 20; i++) leader.put('lost', VALUE).catch(() => {});
      await cluster.time.sleep(5);
      const read = follower.running.consensus.readBarrier().then(() => 'served');
      expect(await soon(cluster, read)).toBe('waits');
      leader.kill();
      await cluster.time.sleep(5);
      follower.lostTypes = other.lostTypes = [];
      expect(await Promise.race([read, cluster.time.sleep(20_000)])).toBe('served');
    }));

  it.each([0, 1])('two members serve while the disk of member %i hangs', (at) =>
    SimulatedCluster.run(async (cluster) => {
      const machines: Machine[] = await cluster.bootstrap(3, GATE);
      await machines[0]!.running.consensus.leaseGrant({ ID: LEASE, TTL: 60 });
      machines.splice(at, 1)[0]!.onDisk = () => new Promise(() => {});
      for (const machine of machines) {
        await machine.put('key', VALUE);
        await machine.running.consensus.readBarrier();
        expect(await renew(machine)).toBe(60);
      }
    }),
  );

  it('the leader does not take slow disks of its followers for slow links', () =>
    SimulatedCluster.run(async (cluster) => {
      const [leader, ...followers] = await cluster.bootstrap(3, GATE);
      const term = leader.running.consensus.term();
      for (const each of followers)
        each.onDisk = ({ path }) => (path.includes('/wal/') ? cluster.time.sleep(200) : undefined);
      const writes: Promise<void>[] = [];
      for (; writes.length < 100; await cluster.time.sleep(100)) writes.push(leader.put('key', VALUE));
      await Promise.all(writes);
      expect(leader.running.consensus.term()).toBe(term);
    }));
});
