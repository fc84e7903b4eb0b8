import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { Deferred, noopHistogram, noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { afterEach, describe, expect, it } from 'vitest';
import { createHealthProbe } from '../../src/http/health-probe.js';
import { kvService } from '../../src/rpc/kv.js';
import { maintenanceService } from '../../src/rpc/maintenance.js';
import { immediatePlans, immediateScheduler } from '../../src/testing/immediate-scheduler.js';
import { MemoryCluster, type MemoryMember } from '../memory-cluster.js';

const MIB = 2 ** 20;
const VALUE = new Uint8Array(100);
const PATIENCE = { timeout: 20_000, interval: 50 };

let cluster: MemoryCluster;
let resume: Deferred<void> | undefined;
afterEach(() => {
  resume?.resolve();
  return cluster.stop();
});

/** @returns the voters, the leader first */
async function startVoters(count: number): Promise<readonly [MemoryMember, MemoryMember, MemoryMember]> {
  cluster = new MemoryCluster();
  const members = Array.from({ length: count }, (_, i) => cluster.member(`m${i}`, ['--initial-cluster-token=t']));
  const initial = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  await Promise.all(members.map((member) => member.start(initial)));
  await acceptsWrites(members[0]!);
  return members.toSorted((a, b) => Number(leads(b)) - Number(leads(a))) as [MemoryMember, MemoryMember, MemoryMember];
}

async function addReplica(leader: MemoryMember, flags: readonly string[] = []): Promise<MemoryMember> {
  const replica = cluster.member('replica', ['--read-replica', '--initial-cluster-state=existing', ...flags]);
  await leader.running.members.add([replica.peerUrl], true);
  await replica.start(`${leader.name}=${leader.peerUrl},replica=${replica.peerUrl}`);
  await expect.poll(() => replica.running.consensus.isLearner, PATIENCE).toBe(true);
  return replica;
}

const leads = (member: MemoryMember): boolean => member.running.consensus.isLeader;
const troubleOf = (member: MemoryMember): readonly string[] => member.running.trouble.kinds;
const hasAlarm = (member: MemoryMember): boolean => member.running.alarms.any;

function acceptsWrites(member: MemoryMember): Promise<void> {
  return expect.poll(() => member.put('k', VALUE).catch(String), PATIENCE).toBeUndefined();
}

async function leave(member: MemoryMember, bytes: number): Promise<void> {
  member.disk.capacityBytes = bytes;
  await expect.poll(() => troubleOf(member), PATIENCE).toEqual(bytes < 64 * MIB ? ['low_space'] : []);
}

/** Resolves when all that `member` has proposed so far is applied. */
async function settle(member: MemoryMember): Promise<void> {
  for (let i = 0; i < 3; i++) await member.put('k', VALUE);
}

describe('a disk that is nearly full', () => {
  it('stops no write if it is that of a read replica', async () => {
    const [leader] = await startVoters(1);
    const replica = await addReplica(leader);
    await leave(replica, 50 * MIB);
    await settle(replica);
    expect(hasAlarm(leader)).toBe(false);
    expect(await leader.running.clusterTrouble.isHealthy(replica.running.consensus.memberId)).toBe(false);
  });

  it('makes a leader hand over, and stops writes only while no majority has space', async () => {
    const [first, second, third] = await startVoters(3);
    await leave(first, 50 * MIB);
    await expect.poll(() => leads(second) || leads(third), PATIENCE).toBe(true);
    await acceptsWrites(first);
    expect(hasAlarm(first)).toBe(false);

    await leave(second, 50 * MIB);
    await expect.poll(() => third.put('k', VALUE).catch(String), PATIENCE).toContain('NoSpace');
    await expect.poll(() => leads(third), PATIENCE).toBe(true);

    // The alarm of the second member must not outlast its process.
    await expect.poll(() => third.running.alarms.list(NOSPACE).length, PATIENCE).toBe(2);
    await second.stop();
    await leave(first, 500 * MIB);
    await acceptsWrites(third);
  });
});

it('a leader whose disk is full leaves the writes to the others, and catches up when it has space', async () => {
  const [leader, other] = await startVoters(3);
  leader.disk.capacityBytes = 0;
  await expect.poll(() => other.put('k', VALUE).then(() => leads(leader), String), PATIENCE).toBe(false);
  await acceptsWrites(other);
  expect(hasAlarm(other)).toBe(false);
  await leave(leader, 500 * MIB);
  await acceptsWrites(leader);
});

describe('a member whose commits wait for space', () => {
  const LAST = 'applied, and not in the files of the database';

  /** The log has space left, as on a real disk, where it is allocated in advance. */
  async function startFull(): Promise<MemoryMember> {
    const [member] = await startVoters(1);
    member.disk.before = ({ kind, path }) => {
      if (kind === 'write' && path.includes('/snap/')) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
    };
    await member.put('last', Buffer.from(LAST));
    await expect.poll(() => member.running.quota.isDiskFull(), PATIENCE).toBe(true);
    return member;
  }

  function call({ handlers }: { handlers: object }, method: string, request: object = {}): Promise<unknown> {
    return (handlers as Record<string, (request: object) => Promise<unknown>>)[method]!(request);
  }

  const defragment = ({ running }: MemoryMember): Promise<unknown> =>
    call(
      maintenanceService(running, {
        clock: systemClock,
        logger: noopLogger,
        scheduler: immediateScheduler(),
        limits: () => [],
      }),
      'defragment',
    );

  it('sends snapshots with all that it has applied', async () => {
    const { snapshots, consensus } = (await startFull()).running;
    const { applied: index, term } = consensus.raft();
    const captured = await snapshots.capture({ index, term } as never);
    for (const snapshot of [await snapshots.export(), await snapshots.open(captured)]) {
      const chunks: Buffer[] = [];
      for await (const chunk of snapshot.chunks) chunks.push(Buffer.from(chunk));
      await snapshot.release();
      expect(Buffer.concat(chunks).includes(LAST)).toBe(true);
    }
  });

  it('computes the same hash of its keys as with space, and one of its database', async () => {
    const member = await startFull();
    const { store, database } = member.running;
    const hash = await store.hash(0);
    await expect(database.hash()).resolves.toBeTypeOf('number');
    member.disk.before = () => {};
    await expect.poll(() => member.running.quota.isDiskFull(), PATIENCE).toBe(false);
    expect(await store.hash(0)).toEqual(hash);
  });

  it('says why a physical compaction does not end, and ends it when there is space', async () => {
    const member = await startFull();
    const options = {
      maxTxnOps: 1,
      plans: immediatePlans(),
      clock: systemClock,
      scheduler: undefined as never,
      rangeSeconds: () => noopHistogram,
    };
    const request = rpc.CompactionRequest.fromPartial({ revision: member.running.store.revision, physical: true });
    const compact = (): Promise<unknown> => call(kvService(member.running, options), 'compact', request);
    await expect(compact()).rejects.toThrow('disk of this member is full');
    await expect(compact()).rejects.toThrow('disk of this member is full');
    member.disk.before = () => {};
    await member.running.store.compacted();
    await expect(compact()).rejects.toMatchObject({ code: 'COMPACTED' });
  });

  it('fails a defragmentation, also one that is the first to find no space', async () => {
    const [member] = await startVoters(1);
    member.disk.capacityBytes = 0;
    await expect(defragment(member)).rejects.toThrow('disk of this member is full');
    await expect(defragment(member)).rejects.toThrow('disk of this member is full');
    await leave(member, 500 * MIB);
    await defragment(member);
  });
});

it('the alarm of a member whose disk is too full to learn of it ends', async () => {
  const [leader, other, full] = await startVoters(3);
  full.disk.capacityBytes = 0;
  await leader.put('big', new Uint8Array(MIB));
  await expect.poll(() => troubleOf(full), PATIENCE).toEqual(['low_space']);
  await leader.running.consensus.raiseAlarm(full.running.consensus.memberId, NOSPACE);
  await acceptsWrites(other);
  await leave(full, 500 * MIB);
});

it('the alarm of a member ends although it does not reach the majority that has space', async () => {
  const [leader, other, low] = await startVoters(3);
  low.unreachable.add(other.peerUrl);
  await leave(low, 50 * MIB);
  await leader.running.consensus.raiseAlarm(low.running.consensus.memberId, NOSPACE);
  await acceptsWrites(other);
});

it('a read replica with a smaller quota than the voters raises no alarm', async () => {
  const [leader] = await startVoters(1);
  const replica = await addReplica(leader, ['--quota-backend-bytes=20000']);
  for (let i = 0; i < 10; i++) await leader.put(`big${i}`, new Uint8Array(5000));
  await expect.poll(() => troubleOf(replica), PATIENCE).toEqual(['low_space']);
  await settle(leader);
  expect(hasAlarm(leader)).toBe(false);
});

it('the alarms of a removed member end, and no others', async () => {
  const [leader] = await startVoters(1);
  const member = leader.running;
  const { member: added } = await member.members.add(['http://127.0.0.1:1'], true);
  for (const id of [added.id, 77n]) await member.consensus.raiseAlarm(id, CORRUPT);
  await member.members.remove(added.id);
  await expect.poll(() => member.alarms.list(0), PATIENCE).toEqual([{ memberID: 77n, alarm: CORRUPT }]);
});

it('a leader whose disk hangs hands over, answers its probes, and catches up afterwards', async () => {
  const [leader, ...others] = await startVoters(3);
  const hanging = new Deferred<void>();
  resume = hanging;
  leader.disk.before = () => hanging.promise;
  leader.put('k', VALUE).catch(() => {});
  await expect.poll(() => others.some(leads), PATIENCE).toBe(true);
  expect(troubleOf(leader)).toEqual(['disk_stall']);
  await acceptsWrites(others[0]);

  const probe = createHealthProbe(leader.running);
  await probe.serializableRead();
  await expect(probe.linearizableRead()).rejects.toThrow('timed out');
  hanging.resolve();
  await acceptsWrites(leader);
});

it('members whose disks all hang keep their leader, stay ready, and accept a change of the members', async () => {
  const members = await startVoters(3);
  const [leader] = members;
  const term = leader.running.consensus.term();
  const hanging = new Deferred<void>();
  resume = hanging;
  for (const { disk } of members) disk.before = () => hanging.promise;
  const put = leader.put('k', VALUE).catch(() => {});
  await expect.poll(() => members.flatMap(troubleOf), PATIENCE).toHaveLength(3);
  const probes = members.map(({ running }) => createHealthProbe(running));
  const reads = Promise.all(probes.map((probe) => probe.linearizableRead()));
  // Longer than a report needs to be confirmed.
  await new Promise((resolve) => setTimeout(resolve, 1500));
  hanging.resolve();
  await Promise.all([put, reads]);
  expect(members.flatMap(troubleOf)).toHaveLength(3);
  expect(probes.map((probe) => probe.trouble('disk_stall'))).toEqual([undefined, undefined, undefined]);
  expect(await leader.running.clusterTrouble.isHealthy(members[1].running.consensus.memberId)).toBe(true);
  await expect.poll(() => members.flatMap(troubleOf), PATIENCE).toEqual([]);
  expect(leader.running.consensus.term()).toBe(term);
});

it('the comparison of data before a start does not wait for members that do not respond', async () => {
  const [leader, ...others] = await startVoters(3);
  for (const member of others) await member.stop();
  await expect(leader.running.checks.initial()).resolves.toBeUndefined();
});

it('a member whose database hangs while its log does not keeps a limited amount in memory', async () => {
  const [leader] = await startVoters(1);
  const replica = await addReplica(leader);
  const hanging = new Deferred<void>();
  resume = hanging;
  replica.disk.before = ({ path }) => (path.includes('/snap/') ? hanging.promise : undefined);
  await leader.put('k', VALUE);
  await expect.poll(() => troubleOf(replica), PATIENCE).toEqual(['disk_stall']);
  for (let i = 0; i < 80; i++) await leader.put('big', new Uint8Array(MIB));
  expect(replica.running.database.sizeBytes()).toBeLessThan(70 * MIB);
  hanging.resolve();
  await expect.poll(() => replica.running.consensus.revision(), PATIENCE).toBe(leader.running.consensus.revision());
});
