import { MemberRemovedError } from '@kontiki/datadir';
import { rpc } from '@kontiki/proto';
import { Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { afterEach, expect, it } from 'vitest';
import { put } from '../disks/requests.js';

let cluster: SimulatedCluster;
afterEach(() => cluster.stop());

async function grown(voters = 3, flags: readonly string[] = []): Promise<readonly [Machine, Machine, Machine]> {
  cluster = await SimulatedCluster.grown(voters, flags);
  return cluster.machines as [Machine, Machine, Machine];
}

const start = (via: Machine, id: bigint) => cluster.wait(via.member!.rebuilds.start(id));
const phaseOf = (id: bigint) => cluster.leader?.member?.membership.rebuildOf(id)?.phase;
const pass = (ms: number) => cluster.time.clock.advance(ms);

async function expectRefusal(via: Machine, id: bigint, message: RegExp): Promise<void> {
  const { roles } = cluster;
  await expect(start(via, id)).rejects.toThrow(message);
  await pass(3000);
  expect(cluster.roles).toEqual(roles);
}

it('is refused, with nothing changed, whenever a later step could not succeed', async () => {
  const [m1, m2, m3] = await grown();
  const id = m3.member!.consensus.memberId;
  await expectRefusal(m1, 5n, /MemberNotFound/);

  m3.disk.capacityBytes = 10 * 2 ** 20;
  await expectRefusal(m1, id, /needs 65 MiB beside its old data.*Nothing was changed/);
  m3.disk.capacityBytes = Number.POSITIVE_INFINITY;

  m2.expectDamage();
  m2.member!.trouble.begin('corruption', 'a test');
  await expectRefusal(m1, id, /unhealthy cluster/);
  m2.kill();
  await expectRefusal(m1, id, /unhealthy cluster/);
  m2.start();
  await pass(1000);

  await cluster.wait(m1.member!.consensus.setDowngrade({ enabled: true, targetVersion: '3.6.0' }));
  await expectRefusal(m1, id, /a downgrade is enabled/);
});

it('is refused for one of two voters, and while another voter is being rebuilt', async () => {
  const [m1, m2] = await grown(2);
  await expectRefusal(m1, m2.member!.consensus.memberId, /two other voters/);
  const [m3] = [await cluster.add(), await cluster.add(), await cluster.add()];
  const id = m3.member!.consensus.memberId;
  m3.kill();
  await start(m1, id);
  await cluster.until('the addition', () => phaseOf(id) === 'joining');
  await expectRefusal(m1, m2.member!.consensus.memberId, /the rebuild of "m3" has not ended/);
});

it('can be asked for again, and ends the alarms of the member', async () => {
  const [m1, m2, m3] = await grown();
  const id = m3.member!.consensus.memberId;
  await cluster.wait(m1.member!.consensus.raiseAlarm(id, rpc.AlarmType.CORRUPT));
  const first = await start(m1, id);
  expect(first).toMatchObject({ rejoins: true, rebuild: { phase: 'adding', name: 'm3' } });
  await cluster.until('the addition', () => phaseOf(id) === 'joining');
  expect(m1.member!.alarms.list(0)).toEqual([]);
  await cluster.until('the end', () => phaseOf(id) === 'done');
  expect((await start(m2, id)).rebuild).toEqual({ ...first.rebuild, phase: 'done' });
  expect(m3.member!.consensus.memberId).toBe(first.rebuild.replacementId);
});

it('waits for a member that is down, also if it is rebuilt twice meanwhile', async () => {
  const [m1, m2, m3] = await grown();
  await cluster.wait(m1.member!.members.moveLeader(m2.member!.consensus.memberId));
  const id = m1.member!.consensus.memberId;
  m1.kill();
  const { rejoins, rebuild } = await start(m3, id);
  expect(rejoins).toBe(false);
  await cluster.until('the addition', () => phaseOf(id) === 'joining');
  await start(m2, rebuild.replacementId);
  await pass(10_000);
  m1.start();
  await cluster.until('the end', () => phaseOf(id) === 'done');
  expect(cluster.roles).toEqual(['m1', 'm2', 'm3']);
  expect(await cluster.hashes()).toHaveLength(1);
});

it('reaches a member that was restarted before it had received anything', async () => {
  const [m1] = await grown();
  const m4 = new Machine(cluster, []);
  m4.joins = cluster.machines.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  m4.delayMs = 600_000;
  await cluster.wait(m1.member!.members.add([m4.peerUrl], true, false));
  m4.start();
  await cluster.until('its start', () => m4.member);
  const id = m4.member!.consensus.memberId;
  m4.kill();
  m4.delayMs = 1;
  await start(m1, id);
  m4.start();
  await cluster.until('the end', () => phaseOf(id) === 'done');
  expect(cluster.roles).toEqual(['m1', 'm2', 'm3', 'm4 learner']);
});

it('keeps the role of a read replica and of a standby learner', async () => {
  const [m1] = await grown(3, ['--max-learners=2']);
  const replica = await cluster.add({ isLearner: true, flags: ['--max-learners=2', '--read-replica'] });
  const standby = await cluster.add({ isLearner: true, flags: ['--max-learners=2'] });
  for (const id of [replica.member!.consensus.memberId, standby.member!.consensus.memberId]) {
    await start(m1, id);
    await cluster.until('the end', () => phaseOf(id) === 'done');
  }
  await pass(70_000);
  expect(cluster.roles).toEqual(['m1', 'm2', 'm3', 'm4 learner', 'm5 learner']);
});

it('is abandoned by --force-new-cluster, which a rebuilt member does not apply to its empty data', async () => {
  const [m1, m2, m3] = await grown();
  const id = m3.member!.consensus.memberId;
  await start(m1, id);
  cluster.stop();
  cluster.simulated.checks.forgetHistory();
  m1.flags = ['--force-new-cluster'];
  m1.start();
  await pass(10_000);
  expect([phaseOf(id), cluster.roles]).toEqual(['abandoned', ['m1']]);

  cluster.keepMachines(1);
  await cluster.add();
  await cluster.add();
  const own = m1.member!.consensus.memberId;
  await start(cluster.machines[1]!, own);
  await cluster.until('the end', () => phaseOf(own) === 'done');
  expect(cluster.roles).toEqual(['m1', m2.name, m3.name]);
});

it.each([
  { flags: [], rejoins: false },
  { flags: ['--rejoin=false'], rejoins: false },
  { flags: ['--rejoin'], rejoins: true },
])(
  'a member that is removed and added by hand rejoins only if its flags say so: $flags',
  async ({ flags, rejoins }) => {
    const [m1, , m3] = await grown(3, flags);
    // Ids are made of address and second.
    await pass(1000);
    await cluster.wait(m1.member!.members.remove(m3.member!.consensus.memberId));
    await cluster.wait(m1.member!.members.add([m3.peerUrl], false));
    await pass(10_000);
    expect(cluster.roles).toEqual(rejoins ? ['m1', 'm2', 'm3'] : ['', 'm1', 'm2']);
    expect(m3.exit instanceof MemberRemovedError).toBe(!rejoins);
    expect(m3.disk.paths().some((path) => path.includes('removed') && !path.endsWith('/removed.txt'))).toBe(rejoins);
  },
);

it('a copy of the old directory does not take the identity of a replacement that has run', async () => {
  const [m1, , m3] = await grown();
  const id = m3.member!.consensus.memberId;
  await pass(100);
  const copy = m3.disk.paths().map((path) => [path, m3.disk.contents(path).slice()] as const);
  await start(m1, id);
  await cluster.until('the end', () => phaseOf(id) === 'done');
  m3.kill();
  await m3.disk.rename('/data', '/lost');
  for (const [path, bytes] of copy) m3.disk.alter(path, () => bytes);
  cluster.simulated.checks.raft.forgetLog(id);
  m3.start();
  await cluster.until('its exit', () => m3.exit);
  expect(m3.exit).toMatchObject({ name: 'MemberRemovedError', rejoins: false });
});

it('a directory whose data was set aside does not bootstrap a cluster', async () => {
  const [m1] = await grown();
  m1.kill();
  await m1.disk.rename('/data/member', '/data/member.removed-20260101000000');
  m1.start();
  await cluster.until('its exit', () => m1.exit);
  expect(String(m1.exit)).toMatch(/member\.removed-20260101000000 shows that this directory belonged to a cluster/);
  expect(m1.disk.paths().filter((path) => path.startsWith('/data/member/'))).toEqual([]);
});

it('a voter that is started as a read replica says so', async () => {
  await grown();
  const voter = await cluster.add({ flags: ['--read-replica'] });
  expect(voter.log.filter((line) => line.includes('--read-replica has no effect'))).toHaveLength(1);
});

it.each([
  { voters: 1, autoPromote: false, flags: [], votes: false },
  { voters: 2, autoPromote: false, flags: [], votes: true },
  { voters: 3, autoPromote: false, flags: [], votes: false },
  { voters: 1, autoPromote: true, flags: [], votes: true },
  { voters: 1, autoPromote: false, flags: ['--promote-learners-after=1m'], votes: true },
])('a learner beside $voters voters, autoPromote $autoPromote, $flags: votes $votes', async (setting) => {
  const [m1] = await grown(setting.voters, setting.flags);
  const learner = await cluster.add({ isLearner: true, autoPromote: setting.autoPromote });
  // What it was added for is stored.
  m1.kill();
  m1.start();
  await pass(70_000);
  expect(cluster.roles).toContain(setting.votes ? learner.name : `${learner.name} learner`);
});

it('a standby stays a learner while a voter is missing, also under the next leader', async () => {
  const [m1, m2, m3] = await grown(3);
  const standby = await cluster.add({ isLearner: true });
  await cluster.wait(m1.member!.members.remove(m3.member!.consensus.memberId));
  await pass(70_000);
  await cluster.wait(cluster.leader!.member!.members.moveLeader(m2.member!.consensus.memberId));
  await pass(70_000);
  expect(cluster.roles).toContain(`${standby.name} learner`);
});

it('a request for a promotion succeeds if the leader was quicker, and fails for any other voter', async () => {
  const [m1] = await grown(1);
  const { member } = await cluster.add({ isLearner: true, autoPromote: true });
  const ids = [m1.member!.consensus.memberId, member!.consensus.memberId] as const;
  await pass(70_000);
  expect(cluster.roles).toEqual(['m1', 'm2']);
  m1.kill();
  m1.start();
  await pass(10_000);
  await expect(cluster.wait(cluster.leader!.member!.members.promote(ids[1]))).resolves.toHaveLength(2);
  await expect(cluster.wait(cluster.leader!.member!.members.promote(ids[0]))).rejects.toThrow('MemberNotLearner');
});

it('a learner that is seconds behind is not promoted, however few entries that is', async () => {
  const [m1] = await grown(1, ['--promote-learners-after=5s']);
  for (let i = 0; i < 300; i++) await cluster.wait(put(m1.member!, 'history', 'value'));
  const learner = await cluster.add({ isLearner: true });
  learner.delayMs = 3000;
  const writer = cluster.time.clock.every(1000, () => void put(m1.member!, 'key', 'value'));
  await pass(30_000);
  await expect(cluster.wait(m1.member!.members.promote(learner.member!.consensus.memberId))).rejects.toThrow(
    /LearnerNotReady/,
  );
  expect(cluster.roles).toEqual(['m1', 'm2 learner']);
  learner.delayMs = 1;
  // A comparison with the leader would show that its data is sound.
  learner.unreachable.add(m1.peerUrl);
  learner.expectDamage();
  learner.member!.trouble.begin('corruption', 'a test');
  await pass(12_000);
  expect(cluster.roles).toEqual(['m1', 'm2 learner']);
  learner.member!.trouble.end('corruption');
  await pass(12_000);
  writer.cancel();
  expect(cluster.roles).toEqual(['m1', 'm2']);
});

it('a voter with corrupt data counts as down when members are removed, and gets no leadership at a stop', async () => {
  const [m1, m2, m3] = await grown();
  m1.kill();
  m1.flags = ['--strict-reconfig-check=true'];
  m1.start();
  await cluster.until('a leader', () => cluster.leader && m1.member?.consensus.hasLeader);
  await cluster.wait(cluster.leader!.member!.members.moveLeader(m1.member!.consensus.memberId));
  const [corrupt, sound] = [m2, m3].sort((a, b) =>
    a.member!.consensus.memberId < b.member!.consensus.memberId ? -1 : 1,
  ) as [Machine, Machine];
  const id = corrupt.member!.consensus.memberId;
  corrupt.expectDamage();
  corrupt.member!.trouble.begin('corruption', 'a test');
  await expect(cluster.wait(m1.member!.members.remove(sound.member!.consensus.memberId))).rejects.toThrow('Unhealthy');
  await cluster.wait(m1.member!.members.transferLeadershipBeforeStop(2000, [id]));
  expect(cluster.leader).toBe(sound);
  await cluster.wait(m1.member!.members.remove(id));
  expect(cluster.roles).toEqual(['m1', sound.name]);
});
