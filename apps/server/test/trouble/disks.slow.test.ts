import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { Deferred, noopHistogram, noopLogger } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createHealthProbe } from '../../src/http/health-probe.js';
import { PeerClient } from '../../src/peers/peer-client.js';
import { kvService } from '../../src/rpc/services/kv/kv.js';
import { maintenanceService } from '../../src/rpc/services/maintenance/maintenance.js';
import { immediatePlans, immediateScheduler } from '../../src/testing/immediate-scheduler.js';

const MIB = 2 ** 20;
const VALUE = new Uint8Array(100);
const FLAGS = ['--heartbeat-interval=20', '--election-timeout=200', '--snapshot-count=10000'];

let cluster: SimulatedCluster;

function scenario(name: string, body: () => Promise<void>): void {
  it(name, () =>
    SimulatedCluster.run((created) => {
      cluster = created;
      return body();
    }),
  );
}

/** @returns the voters, the leader first */
async function startVoters(count: number): Promise<readonly [Machine, Machine, Machine]> {
  const members = await cluster.bootstrap(count, FLAGS);
  await acceptsWrites(members[0]);
  return members;
}

async function addReplica(flags: readonly string[] = []): Promise<Machine> {
  const replica = await cluster.announce(true, [...FLAGS, '--read-replica', ...flags]);
  await replica.open();
  await cluster.eventually(() => expect(replica.running.consensus.isLearner).toBe(true));
  return replica;
}

const leads = (member: Machine): boolean => member.running.consensus.isLeader;
const troubleOf = (member: Machine): readonly string[] => member.running.trouble.kinds;
const hasAlarm = (member: Machine): boolean => member.running.alarms.any;

function acceptsWrites(member: Machine): Promise<void> {
  return cluster.eventually(async () => expect(await member.put('k', VALUE).catch(String)).toBeUndefined());
}

async function leave(member: Machine, bytes: number): Promise<void> {
  member.disk.capacityBytes = bytes;
  await cluster.eventually(() => expect(troubleOf(member)).toEqual(bytes < 64 * MIB ? ['low_space'] : []));
}

/** Resolves when all that `member` has proposed so far is applied. */
async function settle(member: Machine): Promise<void> {
  for (let i = 0; i < 3; i++) await member.put('k', VALUE);
}

describe('a disk that is nearly full', () => {
  scenario('stops no write if it is that of a read replica', async () => {
    const [leader] = await startVoters(1);
    const replica = await addReplica();
    await leave(replica, 50 * MIB);
    await settle(replica);
    expect(hasAlarm(leader)).toBe(false);
    expect(await leader.running.clusterTrouble.isHealthy(replica.running.consensus.memberId)).toBe(false);
  });

  scenario('makes a leader hand over, and stops writes only while no majority has space', async () => {
    const [first, second, third] = await startVoters(3);
    await leave(first, 50 * MIB);
    await cluster.eventually(() => expect(leads(second) || leads(third)).toBe(true));
    await acceptsWrites(first);
    expect(hasAlarm(first)).toBe(false);

    await leave(second, 50 * MIB);
    await cluster.eventually(async () => expect(await third.put('k', VALUE).catch(String)).toContain('NoSpace'));
    await cluster.eventually(() => expect(leads(third)).toBe(true));

    // The alarm of the second member must not outlast its process.
    await cluster.eventually(() => expect(third.running.alarms.list(NOSPACE).length).toBe(2));
    await second.stop();
    await leave(first, 500 * MIB);
    await acceptsWrites(third);
  });
});

scenario('a leader whose disk is full leaves the writes to the others, and catches up when it has space', async () => {
  const [leader, other] = await startVoters(3);
  leader.disk.capacityBytes = 0;
  await cluster.eventually(async () =>
    expect(await other.put('k', VALUE).then(() => leads(leader), String)).toBe(false),
  );
  await acceptsWrites(other);
  expect(hasAlarm(other)).toBe(false);
  await leave(leader, 500 * MIB);
  await acceptsWrites(leader);
});

describe('a member whose commits wait for space', () => {
  const LAST = 'applied, and not in the files of the database';

  /** The log has space left, as on a real disk, where it is allocated in advance. */
  async function startFull(): Promise<Machine> {
    const [member] = await startVoters(1);
    member.onDisk = ({ kind, path }) => {
      if (kind === 'write' && path.includes('/snap/')) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
    };
    await member.put('last', Buffer.from(LAST));
    await cluster.eventually(() => expect(member.running.quota.isDiskFull()).toBe(true));
    return member;
  }

  function call({ handlers }: { handlers: object }, method: string, request: object = {}): Promise<unknown> {
    return (handlers as Record<string, (request: object) => Promise<unknown>>)[method]!(request);
  }

  const defragment = ({ running }: Machine): Promise<unknown> =>
    call(
      maintenanceService(running, {
        clock: cluster.time.clock,
        logger: noopLogger,
        scheduler: immediateScheduler(),
        limits: () => [],
      }),
      'defragment',
    );

  scenario('sends snapshots with all that it has applied', async () => {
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

  scenario('computes the same hash of its keys as with space, and one of its database', async () => {
    const member = await startFull();
    const { store, database } = member.running;
    const hash = await store.hash(0);
    await expect(database.hash()).resolves.toBeTypeOf('number');
    member.onDisk = () => {};
    await cluster.eventually(() => expect(member.running.quota.isDiskFull()).toBe(false));
    expect(await store.hash(0)).toEqual(hash);
  });

  scenario('says why a physical compaction does not end, and ends it when there is space', async () => {
    const member = await startFull();
    const options = {
      maxTxnOps: 1,
      plans: immediatePlans(),
      clock: cluster.time.clock,
      scheduler: undefined as never,
      rangeSeconds: () => noopHistogram,
    };
    const request = rpc.CompactionRequest.fromPartial({ revision: member.running.store.revision, physical: true });
    const compact = (): Promise<unknown> => call(kvService(member.running, options), 'compact', request);
    await expect(compact()).rejects.toThrow('disk of this member is full');
    await expect(compact()).rejects.toThrow('disk of this member is full');
    member.onDisk = () => {};
    await member.running.store.compacted();
    await expect(compact()).rejects.toMatchObject({ code: 'COMPACTED' });
  });

  scenario('fails a defragmentation, also one that is the first to find no space', async () => {
    const [member] = await startVoters(1);
    member.disk.capacityBytes = 0;
    await expect(defragment(member)).rejects.toThrow('disk of this member is full');
    await expect(defragment(member)).rejects.toThrow('disk of this member is full');
    await leave(member, 500 * MIB);
    await defragment(member);
  });
});

scenario('the alarm of a member whose disk is too full to learn of it ends', async () => {
  const [leader, other, full] = await startVoters(3);
  full.disk.capacityBytes = 0;
  await leader.put('big', new Uint8Array(MIB));
  await cluster.eventually(() => expect(troubleOf(full)).toEqual(['low_space']));
  await leader.running.consensus.raiseAlarm(full.running.consensus.memberId, NOSPACE);
  await acceptsWrites(other);
  await leave(full, 500 * MIB);
});

scenario('the alarm of a member ends although it does not reach the majority that has space', async () => {
  const [leader, other, low] = await startVoters(3);
  low.unreachable.add(other.peerUrl);
  await leave(low, 50 * MIB);
  await leader.running.consensus.raiseAlarm(low.running.consensus.memberId, NOSPACE);
  await acceptsWrites(other);
});

scenario('a read replica with a smaller quota than the voters raises no alarm', async () => {
  const [leader] = await startVoters(1);
  const replica = await addReplica(['--quota-backend-bytes=20000']);
  for (let i = 0; i < 10; i++) await leader.put(`big${i}`, new Uint8Array(5000));
  await cluster.eventually(() => expect(troubleOf(replica)).toEqual(['low_space']));
  await settle(leader);
  expect(hasAlarm(leader)).toBe(false);
});

scenario('the alarms of a removed member end, and no others', async () => {
  const [leader] = await startVoters(1);
  const member = leader.running;
  const { member: added } = await member.members.add(['http://127.0.0.1:1'], true);
  for (const id of [added.id, 77n]) await member.consensus.raiseAlarm(id, CORRUPT);
  await member.members.remove(added.id);
  await cluster.eventually(() => expect(member.alarms.list(0)).toEqual([{ memberID: 77n, alarm: CORRUPT }]));
});

scenario('a leader whose disk hangs hands over, answers its probes, and catches up afterwards', async () => {
  const [leader, ...others] = await startVoters(3);
  const hanging = new Deferred<void>();
  leader.onDisk = () => hanging.promise;
  leader.put('k', VALUE).catch(() => {});
  await cluster.eventually(() => expect(others.some(leads)).toBe(true));
  expect(troubleOf(leader)).toEqual(['disk_stall']);
  await acceptsWrites(others[0]);

  const probe = createHealthProbe(leader.running);
  await probe.serializableRead();
  await expect(probe.linearizableRead()).rejects.toThrow('timed out');
  hanging.resolve();
  await acceptsWrites(leader);
});

scenario('members whose disks all hang keep their leader, stay ready, and accept a change of the members', async () => {
  const members = await startVoters(3);
  const [leader] = members;
  const term = leader.running.consensus.term();
  const hanging = new Deferred<void>();
  for (const member of members) member.onDisk = () => hanging.promise;
  const put = leader.put('k', VALUE).catch(() => {});
  await cluster.eventually(() => expect(members.flatMap(troubleOf)).toHaveLength(3));
  const probes = members.map(({ running }) => createHealthProbe(running));
  const reads = Promise.all(probes.map((probe) => probe.linearizableRead()));
  // Longer than a report needs to be confirmed.
  await cluster.time.sleep(1500);
  hanging.resolve();
  await Promise.all([put, reads]);
  expect(members.flatMap(troubleOf)).toHaveLength(3);
  expect(probes.map((probe) => probe.trouble('disk_stall'))).toEqual([undefined, undefined, undefined]);
  expect(await leader.running.clusterTrouble.isHealthy(members[1].running.consensus.memberId)).toBe(true);
  await cluster.eventually(() => expect(members.flatMap(troubleOf)).toEqual([]));
  expect(leader.running.consensus.term()).toBe(term);
});

scenario('the comparison of data before a start does not wait for members that do not respond', async () => {
  const [leader, ...others] = await startVoters(3);
  for (const member of others) await member.stop();
  // A request for a hash would never be answered, as by a member that is cut off.
  const hashKv = vi.spyOn(PeerClient.prototype, 'hashKv').mockReturnValue(new Promise(() => {}));
  onTestFinished(() => hashKv.mockRestore());
  await expect(leader.running.checks.initial()).resolves.toBeUndefined();
});

scenario('a member whose database hangs while its log does not keeps a limited amount in memory', async () => {
  const [leader] = await startVoters(1);
  const replica = await addReplica();
  const hanging = new Deferred<void>();
  replica.onDisk = ({ path }) => (path.includes('/snap/') ? hanging.promise : undefined);
  await leader.put('k', VALUE);
  await cluster.eventually(() => expect(troubleOf(replica)).toEqual(['disk_stall']));
  for (let i = 0; i < 80; i++) await leader.put('big', new Uint8Array(MIB));
  expect(replica.running.database.sizeBytes()).toBeLessThan(70 * MIB);
  hanging.resolve();
  await cluster.eventually(() =>
    expect(replica.running.consensus.revision()).toBe(leader.running.consensus.revision()),
  );
});

for (const [kind, operation] of [
  ['lock', 'lock'],
  ['syncDirectory', 'fsync'],
]) {
  scenario(`a start logs that it waits for ${operation}, and continues afterwards`, async () => {
    const [member] = await startVoters(1);
    const warnings = (): readonly string[] => member.log.filter((line) => line.includes('the start is waiting'));
    await member.stop();
    const resumed = new Deferred<void>();
    let stalledPath = '';
    member.onDisk = (each) => {
      if (each.kind !== kind) return;
      stalledPath ||= each.path;
      return resumed.promise;
    };
    member.start();
    await cluster.time.sleep(30_000);
    expect(warnings().length).toBeGreaterThan(1);
    expect(warnings()[0]).toContain(operation);
    expect(warnings()[0]).toContain(stalledPath);

    resumed.resolve();
    await cluster.eventually(() => member.running);
    expect(troubleOf(member)).toEqual([]);
    await acceptsWrites(member);

    const duringStart = warnings();
    member.onDisk = () => cluster.time.sleep(20_000);
    member.put('key', VALUE).catch(() => {});
    await cluster.time.sleep(19_000);
    expect(warnings()).toEqual(duringStart);
  });
}
