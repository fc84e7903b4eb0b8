/** A member that has proof that its data is lost: its later starts, and each remedy that it prints. */
import { dataDirPaths } from '@kontiki/datadir';
import { verifyFiles } from '@kontiki/datadir/testing';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CorruptDataError } from '../src/maintenance/corruption-check.js';
import { copyAtOnce, putOver } from './property/disks/copy-files.js';
import { put } from './property/disks/requests.js';

const MARK = '/data/member/snap/refused.txt';

async function grown(): Promise<[SimulatedCluster, Machine, Machine, Machine]> {
  const cluster = await SimulatedCluster.grown(3);
  onTestFinished(() => cluster.stop());
  return [cluster, ...(cluster.machines as [Machine, Machine, Machine])];
}

/** Starts a member, and cuts its power when it has stopped by itself. @returns its error */
async function refusalOf(cluster: SimulatedCluster, machine: Machine): Promise<string> {
  machine.start();
  await cluster.until('a refusal', () => machine.exit);
  machine.disk = machine.disk.powerCut(cluster.random, 'lost');
  return String(machine.exit);
}

async function expectRefusalInIsolation(cluster: SimulatedCluster, machine: Machine): Promise<void> {
  machine.isCutOff = true;
  expect(await refusalOf(cluster, machine)).toContain(`delete ${MARK}`);
  machine.isCutOff = false;
}

/** A follower that has stopped because it was started from an old copy. */
async function rolledBack() {
  const [cluster, leader, follower] = await grown();
  const id = follower.running.consensus.memberId;
  const old = copyAtOnce(follower.disk);
  await cluster.hashes();
  await cluster.wait(follower.stop());
  const latest = copyAtOnce(follower.disk);
  follower.expectDamage();
  cluster.simulated.checks.raft.forgetLog(id);
  follower.disk = new MemoryFileSystem();
  await putOver(follower.disk, old);
  expect(await refusalOf(cluster, follower)).toContain(`member rebuild ${id.toString(16)}`);
  await expectRefusalInIsolation(cluster, follower);
  return { cluster, leader, follower, id, latest };
}

it.each(['before', 'after'])(
  'a wiped founder that returns %s an election refuses until it is replaced',
  async (when) => {
    const [cluster, founder] = await grown();
    const id = founder.running.consensus.memberId;
    founder.kill();
    founder.wipe();
    if (when === 'after') await cluster.until('a leader', () => cluster.leader);
    await refusalOf(cluster, founder);
    await expectRefusalInIsolation(cluster, founder);

    await cluster.until('a leader', () => cluster.leader);
    await cluster.wait(cluster.leader!.running.rebuilds.start(id));
    await cluster.until('the new member', () =>
      cluster.machines.slice(1).every(({ running }) => running.membership.rebuildOf(id)?.phase === 'joining'),
    );
    founder.joins = cluster.machines.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
    founder.wipe();
    founder.start();
    expect((await cluster.hashes()).size).toBe(1);
    expect(founder.running.store.size).toBe(31);
  },
);

it('a wiped founder refuses although restarts have raised its term, and keeps what it has acknowledged', async () => {
  const [cluster, founder, ...others] = await grown();
  founder.kill();
  founder.wipe();
  founder.isCutOff = true;
  for (let i = 0; i < 3; i++) {
    founder.start();
    await cluster.until('an election', () => founder.member?.consensus.isLeader);
    await cluster.wait(put(founder.running, `alone${i}`, 'value'));
    founder.kill();
  }
  founder.isCutOff = false;
  expect(await refusalOf(cluster, founder)).toContain('its earlier data is missing');

  for (const other of others) other.kill();
  await founder.disk.remove(MARK);
  founder.start();
  await cluster.until('its keys', () => founder.member?.store.size === 3);
});

it.each([
  { writes: 0, flags: [], proof: 'entry' },
  { writes: 20, flags: ['--snapshot-count=1000'], proof: 'entry' },
  { writes: 200, flags: [], proof: 'snapshot' },
])(
  'a member refuses a majority on old copies that has $writes new writes in the same term, and keeps its own',
  async ({ writes, flags, proof }) => {
    const [cluster, first, second, newest] = await grown();
    const majority = [first, second];
    for (const machine of cluster.machines) machine.flags = flags;
    const startMajority = async (): Promise<number> => {
      for (const machine of majority) machine.start();
      await cluster.until('a leader', () => cluster.leader);
      return cluster.leader!.running.driver.status().term;
    };
    cluster.stop();
    const copies = majority.map(({ disk }) => copyAtOnce(disk));
    const term = await startMajority();
    await newest.open();
    for (let i = 0; i < 10; i++) await cluster.wait(put(newest.running, `newer${i}`, 'value'));
    const hash = await cluster.wait(newest.running.store.hash());
    for (const machine of cluster.machines) machine.kill('power cut');

    cluster.simulated.checks.forgetHistory();
    for (const [i, machine] of majority.entries()) {
      machine.disk = new MemoryFileSystem();
      await putOver(machine.disk, copies[i]!);
    }
    expect(await startMajority()).toBe(term);
    for (let i = 0; i < writes; i++) await cluster.wait(put(first.running, `other${i}`, 'value'));
    // From here on, its history is checked apart.
    const { disk } = newest;
    newest.joins = undefined;
    newest.wipe();
    newest.disk = disk;
    const checks = cluster.simulated.hosts[2]!.ownChecks!;
    checks.forgetHistory();
    expect(await refusalOf(cluster, newest)).toMatch(new RegExp(`${proof}.*old copies.*revision \\d+ with \\d+ keys`));
    await expectRefusalInIsolation(cluster, newest);
    await cluster.wait(put(first.running, 'writable', 'value'));

    cluster.stop();
    checks.forgetHistory();
    await newest.disk.remove(MARK);
    newest.flags = ['--force-new-cluster', '--force-new-cluster-bump-amount=0'];
    newest.start();
    await cluster.until('a new cluster', () => cluster.leader === newest);
    expect(await cluster.wait(newest.running.store.hash())).toEqual(hash);
  },
);

it('a member that is rebuilt joins again by itself, and keeps the refused data', async () => {
  const { cluster, leader, follower, id } = await rolledBack();
  await cluster.wait(leader.running.rebuilds.start(id));
  follower.start();
  expect((await cluster.hashes()).size).toBe(1);
  expect(follower.disk.paths()).toContainEqual(expect.stringMatching(/member\.removed-\d+\/snap\/refused.txt/));
});

it('a member whose latest files are put back continues when the mark is deleted, but not on its old files', async () => {
  const { cluster, follower, id, latest } = await rolledBack();
  await follower.disk.remove(MARK);
  await refusalOf(cluster, follower);
  cluster.simulated.checks.raft.forgetLog(id);
  await putOver(follower.disk, latest);
  await expectRefusalInIsolation(cluster, follower);
  await follower.disk.remove(MARK);
  follower.start();
  expect((await cluster.hashes()).size).toBe(1);
});

it('--force-new-cluster changes nothing until the mark is deleted, even if a crash has left that empty', async () => {
  const { cluster, follower } = await rolledBack();
  cluster.stop();
  follower.disk.alter(MARK, () => new Uint8Array());
  const lastIndex = async (): Promise<number> =>
    (await verifyFiles(follower.disk, dataDirPaths('/data', undefined), {})).member!.lastIndex;
  const before = await lastIndex();
  cluster.simulated.checks.forgetHistory();
  follower.flags = ['--force-new-cluster'];
  await expectRefusalInIsolation(cluster, follower);
  expect(await lastIndex()).toBe(before);
  await follower.disk.remove(MARK);
  follower.start();
  await cluster.until('a new cluster', () => cluster.leader === follower && follower.running.store.size >= 29);
});

it('verify reports the mark', async () => {
  const { follower } = await rolledBack();
  const paths = dataDirPaths('/data', undefined);
  const { findings } = await verifyFiles(follower.disk, paths, {});
  expect(findings).toContainEqual(expect.objectContaining({ path: MARK, severity: 'damaged' }));
});

it('a member that cannot write the mark stops too, and says so', async () => {
  const { cluster, follower } = await rolledBack();
  await follower.disk.remove(MARK);
  follower.onDisk = ({ kind, path }) => {
    if (kind === 'open' && path === MARK) throw new Error('EIO');
  };
  expect(await refusalOf(cluster, follower)).toContain('keep the member from being restarted');
});

it.each([true, false])('a failed initial check is recorded only if a majority agrees (%s)', async (isOutvoted) => {
  const [cluster, , follower] = await grown();
  vi.spyOn(follower.running.checks, 'initial').mockRejectedValue(new CorruptDataError('it differs', isOutvoted));
  await expect(cluster.wait(follower.running.checkBeforeServing())).rejects.toThrow('it differs');
  expect(await follower.disk.exists(MARK)).toBe(isOutvoted);
});
