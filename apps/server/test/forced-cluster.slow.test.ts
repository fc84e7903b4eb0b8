/** `--force-new-cluster` acts once, and raises the revision if writes may be lost. */
import { dataDirPaths } from '@kontiki/datadir';
import { verifyFiles } from '@kontiki/datadir/testing';
import { all } from '@kontiki/mvcc';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { type Machine, OPTIONS, SimulatedCluster, start, startAndStop, time } from '@kontiki-tools/sim';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ServerOptions } from '../src/config/options.js';
import { copyAtOnce, putOver } from './property/disks/copy-files.js';
import { INTERRUPTIONS, interrupt } from './property/disks/disk-states.js';
import { put } from './property/disks/requests.js';

const FORCE = '--force-new-cluster';
const RECORD = '/data/member/snap/forced.json';
const BILLION = 1e9;
/** Of a cluster that `SimulatedCluster.grown` has filled. */
const REVISION = 31;

async function grown(voters: number): Promise<[SimulatedCluster, Machine]> {
  const cluster = await SimulatedCluster.grown(voters);
  onTestFinished(() => cluster.stop());
  return [cluster, cluster.machines[0]!];
}

/** Loses all machines but the first, and starts that one with these flags. */
async function recover(cluster: SimulatedCluster, flags: readonly string[] = [FORCE]): Promise<void> {
  const survivor = cluster.machines[0]!;
  cluster.stop();
  cluster.keepMachines(1);
  cluster.simulated.checks.forgetHistory();
  survivor.flags = flags;
  await survivor.open();
  await cluster.time.clock.advance(3000);
}

describe('a flag that stays set', () => {
  it('removes none of the members that were added since, and loses none of their writes', async () => {
    const [cluster, forced] = await grown(3);
    await recover(cluster);
    const [other] = [await cluster.add(), await cluster.add()];
    await cluster.wait(forced.stop());
    await cluster.eventually(() => put(other.running, 'order', 'paid'));
    await forced.open();
    expect((await cluster.hashes()).size).toBe(1);
    expect(cluster.roles).toHaveLength(3);
    expect(forced.running.store.modRevision('order')).toBeGreaterThan(BILLION);
    expect(forced.running.store.revision).toBeLessThan(2 * BILLION);
    expect(forced.log.join()).toContain('has acted already');
  });

  it.each(['deleting the record', 'a start without it'])(
    'does nothing after another loss of the quorum, but acts again after %s',
    async (remedy) => {
      const [cluster, forced] = await grown(3);
      await recover(cluster);
      await cluster.add();
      await cluster.add();
      cluster.stop();
      await forced.open();
      await cluster.time.clock.advance(10_000);
      expect(forced.running.membership.list()).toHaveLength(3);
      forced.kill();
      if (remedy === 'deleting the record') await forced.disk.remove(RECORD);
      if (remedy === 'a start without it') await Object.assign(forced, { flags: [] }).open();
      await recover(cluster);
      expect(cluster.roles).toEqual([forced.name]);
      expect(forced.running.store.revision).toBe(REVISION + 2 * BILLION);
    },
  );

  it('refuses a start with other peer listeners, until it is removed', async () => {
    const [cluster, forced] = await grown(3);
    await recover(cluster);
    await cluster.add();
    await cluster.add();
    await cluster.wait(forced.stop());
    forced.flags = [FORCE, '--listen-peer-urls=http://127.0.0.1:2380'];
    forced.start();
    await cluster.until('a refusal', () => forced.exit);
    expect(String(forced.exit)).toContain(RECORD);
    await Object.assign(forced, { flags: forced.flags.slice(1) }).open();
    expect([(await cluster.hashes()).size, cluster.roles.length]).toEqual([1, 3]);
  });

  it('does not act on the data that a rebuild has brought', async () => {
    const [cluster, forced] = await grown(1);
    await recover(cluster);
    const [other] = [await cluster.add(), await cluster.add()];
    const { memberId } = forced.running.consensus;
    await cluster.wait(other.running.rebuilds.start(memberId));
    await cluster.until('a rebuild', () => other.running.membership.rebuilds()[0]?.phase === 'done');
    await cluster.wait(forced.stop());
    await forced.open();
    expect((await cluster.hashes()).size).toBe(1);
    expect(cluster.roles).toHaveLength(3);
  });

  it('removes the other one of two voters each time that it is gone, and only then', async () => {
    const [cluster, forced] = await grown(2);
    await recover(cluster);
    await cluster.add();
    await cluster.wait(forced.stop());
    await forced.open();
    await cluster.until('a leader', () => cluster.leader);
    expect(cluster.roles).toHaveLength(2);
    await recover(cluster);
    expect(cluster.roles).toEqual([forced.name]);
    expect(forced.running.store.revision).toBe(REVISION);
  });
});

it.each([
  { voters: 1, amount: undefined, added: 0 },
  { voters: 2, amount: undefined, added: 0 },
  { voters: 3, amount: undefined, added: BILLION },
  { voters: 3, amount: 0, added: 0 },
  { voters: 2, amount: 500, added: 500 },
])('one of $voters voters with the amount $amount adds $added to the revision', async ({ voters, amount, added }) => {
  const [cluster, forced] = await grown(voters);
  await recover(cluster, [FORCE, ...(amount === undefined ? [] : [`${FORCE}-bump-amount=${amount}`])]);
  const { revision, compactedRevision } = forced.running.store;
  expect([revision, compactedRevision]).toEqual([REVISION + added, added === 0 ? -1 : REVISION + added]);
  await cluster.add();
  expect((await cluster.hashes()).size).toBe(1);
});

it('one of two voters that was told of its removal raises the revision, because the other has gone on', async () => {
  const [cluster, forced] = await grown(2);
  forced.disk.alter('/data/member/snap/removed.txt', () => new Uint8Array(0));
  await recover(cluster);
  expect(forced.running.store.revision).toBe(REVISION + BILLION);
  expect(forced.disk.paths()).not.toContain('/data/member/snap/removed.txt');
});

describe.each(INTERRUPTIONS)('after a %s at any step', (how) => {
  const forced: ServerOptions = { ...OPTIONS, clustering: { ...OPTIONS.clustering, forceNewCluster: true } };

  /** The files of one of three voters, whose last writes are only in its log. */
  async function survivor(): Promise<MemoryFileSystem> {
    const cluster = await SimulatedCluster.grown(3, ['--backend-batch-interval=1h', '--snapshot-count=25']);
    cluster.stop();
    return cluster.machines[0]!.disk;
  }

  async function copyOf(disk: MemoryFileSystem): Promise<MemoryFileSystem> {
    const copy = new MemoryFileSystem();
    await putOver(copy, copyAtOnce(disk));
    return copy;
  }

  async function expectRaisedOnce(disk: MemoryFileSystem, options: ServerOptions, keys: number): Promise<void> {
    const member = await start(disk, options);
    expect(member.membership.list()).toHaveLength(1);
    expect(member.store.range(all()).kvs.filter(({ key }) => key.length > 0)).toHaveLength(keys);
    expect(await time.until(put(member, 'next', 'value'), 'a write')).toBe(keys + 2 + BILLION);
    await time.until(member.stop(), 'a stop');
    expect((await verifyFiles(disk, dataDirPaths('/data', undefined), {})).findings).toEqual([]);
  }

  it('the next start raises the revision exactly once, also without the flag if the others are removed', async () => {
    const files = await survivor();
    let finishedWithoutFlag = 0;
    for (let end = 1; ; end++) {
      const disk = await copyOf(files);
      const left = await interrupt(disk, how, end, () => startAndStop(disk, forced));
      if (left === undefined) break;
      await expectRaisedOnce(await copyOf(left), forced, 30);
      const wasPending = left.paths().includes(RECORD) && Buffer.from(left.contents(RECORD)).includes('"revision"');
      if (!wasPending) continue;
      await expectRaisedOnce(left, OPTIONS, 30);
      expect(left.paths()).not.toContain(RECORD);
      finishedWithoutFlag++;
    }
    expect(finishedWithoutFlag).toBeGreaterThan(2);
  });
});
