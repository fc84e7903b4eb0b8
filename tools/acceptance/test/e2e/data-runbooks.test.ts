/** The runbooks for backups and for limits on the data. The tests share one member, and run in order. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type ClusterMember, IS_THOROUGH, ok, SmallDisk } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findProgram } from '../../src/programs.js';
import { AlertRig, PATIENCE } from './alert-rig.js';

const prometheus = findProgram('prometheus');
const canMount = SmallDisk.isPossible();

describe.skipIf(prometheus === undefined || process.platform !== 'linux')('the runbook works if', () => {
  let rig: AlertRig;
  let member: ClusterMember;
  const pathOf = (name: string): string => join(rig.cluster.directory, name);
  const put = (key: string) => member.client.kv.put({ key: Buffer.from(key) });
  const revision = async (): Promise<string> =>
    String((await ok(member.client.maintenance.status({}))).header!.revision);

  beforeAll(async () => {
    rig = await AlertRig.start(prometheus!, 1);
    member = rig.cluster.member('m1');
    await rig.write(member);
  });
  afterEach(() => rig.expectAllWrites());
  afterAll(() => rig?.dispose());

  describe('the backup', () => {
    const RUN = 'kontikictl backup run --to disk/backup';
    const FROM = '--from disk/backup';
    let disk: SmallDisk | undefined;
    let service: Promise<unknown> | undefined;

    function startService(): void {
      service = rig.shell(`echo $$ > backup.pid; exec ${RUN} --listen-metrics ${rig.backupAddress} > backup.log 2>&1`);
    }

    async function stopService(): Promise<void> {
      if (service !== undefined) await Promise.all([service, rig.shell('kill "$(cat backup.pid)"')]);
      service = undefined;
    }

    /** Waits until the backup can restore exactly the keys that the cluster has. */
    async function expectRestorable(): Promise<void> {
      const preview = `kontikictl backup restore ${FROM} --into-cluster --prefix kept/ --at ${await revision()}`;
      await expect.poll(() => rig.shell(preview), PATIENCE).toContain('0 to create, 0 to change, 0 to delete');
    }

    beforeAll(() => {
      if (canMount) disk = SmallDisk.mount(pathOf('disk'), 16);
    });
    afterAll(() => stopService().finally(() => disk?.unmount()));

    it('does not run', async () => {
      expect((await rig.fires('KontikiBackupAbsent')).text).toContain('Start it with `--listen-metrics`');
      startService();
      await rig.ends('KontikiBackupAbsent');
      await expectRestorable();
    });

    it.skipIf(!canMount)('has no space', async () => {
      // An idle backup stores a point less often than the shortened alert allows.
      const write = (): Promise<void> => rig.write(member);
      await rig.ends('KontikiBackupOld', '', write);
      disk!.fill();
      const runbook = await rig.fires('KontikiBackupFailing', '', write);
      expect(await rig.fires('KontikiBackupOld', '', write)).toEqual(runbook);
      expect(runbook.text).toMatch(/Read the backup's log.*free space/);
      expect(readFileSync(pathOf('backup.log'), 'utf8')).toContain('the disk is full');
      disk!.free();
      await rig.ends('KontikiBackupOld', '', write);
      await expectRestorable();
      await rig.ends('KontikiBackupFailing');
    });

    // The next three alerts end only when the event is no longer recent.
    it('has a damaged file', async () => {
      await stopService();
      await rig.shell('for file in disk/backup/full-*; do echo damage > "$file"; done');
      startService();
      const runbook = await rig.fires('KontikiBackupDamaged');
      await expect(rig.shell(`kontikictl ${runbook.code('backup verify')} ${FROM}`)).rejects.toThrow('is damaged');
      await rig.shell(`${RUN} ${runbook.linkAfter('`KontikiBackupDamaged`').code('--full-every')}`);
      await expectRestorable();
    });

    it('has missed changes that were compacted', async () => {
      await stopService();
      for (let i = 0; i < 3; i++) await rig.write(member);
      await rig.shell(`kontikictl compaction ${await revision()} --physical`);
      startService();
      expect((await rig.fires('KontikiBackupGap')).text).toContain('Keep the service running');
      await rig.write(member);
      await expectRestorable();
    });

    it('finds that the cluster has lost its data', async () => {
      const { dataDirectory } = member.process;
      const { peerUrl } = member;
      await expectRestorable();
      await member.kill();
      rmSync(dataDirectory, { recursive: true });
      await member.process.startAgain();
      const runbook = await rig.fires('KontikiBackupNewHistory');
      await stopService();
      await member.stop();
      rmSync(dataDirectory, { recursive: true });
      const restore = `kontikictl backup restore ${FROM} --at latest --data-dir '${dataDirectory}' \\
        --name m1 --initial-cluster m1=${peerUrl} --initial-advertise-peer-urls ${peerUrl}`;
      await expect(rig.shell(restore)).rejects.toThrow('--chain');
      const list = await rig.shell(`kontikictl backup list ${FROM} -w json`);
      const { restorable } = JSON.parse(list) as { restorable: { chain: number }[] };
      await rig.shell(`${restore} ${runbook.code('--chain')} ${restorable.at(-2)!.chain}`);
      await member.process.startAgain();
    });
  });

  // The remaining runbooks are about limits, which put no data at risk.
  if (!IS_THOROUGH) return;

  it('a prefix is full', async () => {
    const alert = 'KontikiPrefixQuotaNearlyFull';
    await rig.shell('kontikictl quota set team/ --max-keys 2');
    for (const key of ['team/a/1', 'team/b/1']) await ok(put(key));
    const runbook = await rig.fires(alert);
    expect(await rig.shell(runbook.code('quota list'))).toMatch(/100%.*team\//);
    expect(await rig.shell(runbook.code('du PREFIX').replace('PREFIX', 'team/'))).toContain('team/a/');
    await ok(member.client.kv.deleteRange({ key: Buffer.from('team/a/1') }));
    await rig.ends(alert);

    await ok(put('team/b/2'));
    await rig.fires(alert);
    await rig.shell(`${runbook.code('quota set')} team/ --max-keys 10`);
    await ok(put('team/b/3'));
    await rig.ends(alert);
  });

  it('keys fill the memory budget', async () => {
    await member.stop();
    await member.process.startAgain(['--memory-budget=128MiB']);
    await ok(put('counter'));
    // Long keys fill the index quickly.
    let keys = 0;
    const runbook = await rig.fires('KontikiMemoryRefusals', '', async () => {
      while ((await put(`unused/${keys++}`.padEnd(500_000, 'k'))).ok);
    });
    const trouble = await rig.fires('KontikiMemberInTrouble', 'kind="low_memory"');
    expect(trouble.linkAfter('`low_memory`')).toEqual(runbook);
    const compact = async (): Promise<void> => {
      const [, current] = /"revision":(\d+)/.exec(await rig.shell(runbook.code('endpoint status')))!;
      await rig.shell(runbook.code('compaction REVISION').replace('REVISION', current!));
    };
    await rig.shell('kontikictl del --prefix unused/');
    await compact();
    expect(runbook.text).toContain('Update an existing key');
    await ok(put('counter'));
    await compact();
    await rig.ends('KontikiMemberInTrouble', 'kind="low_memory"');
    await rig.ends('KontikiMemoryRefusals');
  });

  it.skipIf(!canMount)('another file fills the disk', async () => {
    const disk = SmallDisk.mount(pathOf('small'), 400);
    onTestFinished(() => disk.unmount());
    await member.stop();
    await rig.shell(`mv '${member.process.dataDirectory}' small/data`);
    await member.process.startAgain([`--data-dir=${pathOf('small/data')}`]);
    // A completely full disk could not store the alarm.
    await rig.shell(`head -c ${disk.availableBytes - 20e6} /dev/zero > small/other`);
    const runbook = await rig.fires('KontikiNoSpace', '', () => put('load'));
    expect(runbook.linkAfter('`low_space`').text).toContain('recovers without a restart');
    expect(await rig.diagnoses('low-space', 'no-space')).toMatch(/alarm then ends by itself.*Free space on its disk/s);
    rmSync(pathOf('small/other'));
    await rig.ends('KontikiNoSpace');
    await rig.clears('low-space');
  });
});
