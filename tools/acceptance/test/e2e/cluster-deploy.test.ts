import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { canCreateMachines } from '../../src/guides/machines.js';
import { Runbook } from './alert-rig.js';
import { DeployedMachines, MACHINES, WRITER } from './deployed-machines.js';

const DIR = `"ann's cluster"`;
const DEPLOY = `kontikictl cluster deploy --dir ${DIR}`;
const RESTORE = `kontikictl cluster restore --dir ${DIR}`;
const DESTINATION = `/srv-of-ann/it's "the" $backup`;

describe.skipIf(!canCreateMachines())('cluster deploy', () => {
  let rig: DeployedMachines;
  const setQuota = (bytes: number) =>
    `sed -i 's/^#\\? \\?quota-backend-bytes:.*/quota-backend-bytes: ${bytes}/' ${DIR}/settings.yml`;
  const configOn = (i: number) => readFileSync(rig.on(`10.0.0.${i}`, `var/lib/kontiki/m${i}/config.yml`), 'utf8');
  beforeEach(async () => {
    rig = await DeployedMachines.create();
    await rig.run(`kontikictl cluster init --dir ${DIR} m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3 --backup-machine 10.0.0.9`);
    const file = rig.at("ann's cluster/deploy.yml");
    const to = `backup-to: ${JSON.stringify(`/var${DESTINATION}`)}`;
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace(/^backup-to:.*/m, () => to),
    );
    await rig.run(`echo 'wal-dir: m2.log' >> ${DIR}/m2/config.yml`);
    await rig.run(`cp -a ${DIR} first-copy && cp kontiki_1_all.deb "the package's.deb"`);
    await rig.run(`echo 'promote-learners-after: 2s' | tee -a ${DIR}/settings.yml >> first-copy/settings.yml`);
  });
  afterEach(() => rig[Symbol.asyncDispose]());
  const found = () =>
    rig.run(`${DEPLOY} --package kontiki_1_all.deb && . ${DIR}/admin/env && kontikictl put greeting hello`);

  it('founds a cluster exactly once, although each run is killed after one step', async () => {
    // It changes nothing in a dry run, for the wrong architecture, or while a machine is unreachable.
    {
      rig.writePackage('other.deb', { version: '1', architecture: 's390x' });

      expect(await rig.run(`${DEPLOY} --package kontiki_1_all.deb --dry-run`)).toMatch(
        /m1 on 10.0.0.1: install kontiki 1/,
      );
      expect(await rig.run(`${DEPLOY} --package other.deb`, 1)).toMatch(/this one is for s390x/);
      expect(await rig.run(`${DEPLOY} --package ${DIR}/deploy.yml`, 1)).toMatch(/--package must name/);
      expect(await rig.run(DEPLOY, 1)).toMatch(/lacks the unit kontikid.service. Add --package/);
      const down = await rig.run(`mv ../machines/10.0.0.3.pid ../down; ${DEPLOY} --package kontiki_1_all.deb`, 1);
      await rig.run('mv ../down ../machines/10.0.0.3.pid');
      expect(down).toMatch(/No route to host[\s\S]*Make 10.0.0.3 reachable/);
      for (const machine of MACHINES) expect(readdirSync(rig.on(machine, 'var/lib'))).toEqual(['dpkg']);
      await rig.run(`diff -r -x .lock ${DIR} first-copy`);
    }

    // It founds the cluster although each run is killed after one step.
    {
      const text = await rig.run(`interrupted ${DEPLOY} --package "the package's.deb"`);
      expect(text.match(/^Inspecting/gm)?.length).toBeGreaterThan(10);
      expect(text).toContain(`${DESTINATION} is sound`);
      expect(text).toContain('backup.key decrypts the snapshot');
      expect(await rig.run(`. ${DIR}/admin/env && kontikictl put greeting hello && kontikictl auth status`)).toContain(
        'Status: true',
      );
      for (const i of [1, 2, 3]) expect(configOn(i)).toMatch(/^initial-cluster-state: existing$/m);
      const secrets = `<(grep -hv '^[-#]' ${DIR}/backup.key ${DIR}/ca/1/ca.key ${DIR}/admin/client.key)`;
      expect(await rig.run(`grep -rlFf ${secrets} ../machines/*/{etc,var,root}`, 1)).toBe('');
    }

    // It does nothing a second time, also from a copy that was saved before the first.
    {
      const before = rig.processes();
      expect(await rig.run(`${DEPLOY} --package kontiki_1_all.deb`)).toContain('Nothing to do');
      expect(await rig.run('kontikictl cluster deploy --dir first-copy')).not.toMatch(/ on 10\./);
      expect(rig.processes()).toEqual(before);
    }

    // It excludes a second run.
    await rig.run(`exec 8> ../machines/10.0.0.2/run/kontiki-deploy.lock && flock 8`);
    expect(await rig.run(`${DEPLOY} 8>&-`, 1)).toContain('another deployment is running on 10.0.0.2');
    await rig.run('exec 8>&-');
  });

  it('upgrades and rolls back, and refuses files that the folder does not know', async () => {
    await found();

    // It upgrades and changes a setting although each run is killed, and loses no write.
    {
      rig.writePackage('new.deb', { version: '2' });
      const before = rig.processes();
      await rig.run(`${WRITER}\n${setQuota(3000000000)}\ninterrupted ${DEPLOY} --package new.deb`);
      await rig.run('touch stop; wait $writer');
      expect(rig.processes().filter((pid) => before.includes(pid))).toEqual([]);
      const stored = (await rig.run('kontikictl get load/ --prefix --keys-only')).split('\n');
      const written = readFileSync(rig.at('written'), 'utf8').trim().split('\n');
      expect(written[0]).toMatch(/^load/);
      expect(stored).toEqual(expect.arrayContaining(written));
      expect(
        (await rig.run('kontikictl endpoint status --write-out json')).match(/"dbSizeQuota":3000000000/g),
      ).toHaveLength(3);
      expect(await rig.run(`kontikictl snapshot status ${DIR}/before-upgrade.db`, 1)).toContain('is encrypted');
      await rig.run(`kontikictl snapshot status ${DIR}/before-upgrade.db --identity-file ${DIR}/backup.key`);
      expect(
        await rig.run(
          `kontikictl cluster restore --dir ${DIR} --snapshot ${DIR}/before-upgrade.db --replace-data --dry-run`,
        ),
      ).toMatch(/Restore point: revision \d+ in .*before-upgrade.db/);
      expect(await rig.run(`${DEPLOY} --package kontiki_1_all.deb`, 1)).toContain('add --allow-downgrade');
      const upgrade = readFileSync(rig.at("ann's cluster/before-upgrade.db"));
      await rig.run(`${DEPLOY} --package kontiki_1_all.deb --allow-downgrade && ${DEPLOY} --package new.deb`);
      const saved = readdirSync(rig.at("ann's cluster")).filter((name) => name.endsWith('.db'));
      expect(saved).toContain('before-rollback.db');
      const older = saved.filter((name) => /^before-upgrade\.\d+\.db$/.test(name));
      expect(older.map((name) => readFileSync(rig.at(`ann's cluster/${name}`)))).toContainEqual(upgrade);
    }

    // It refuses an outdated folder, which works again after the printed steps.
    {
      const text = await rig.run('kontikictl cluster deploy --dir first-copy', 1);
      expect(text).toMatch(
        /which this folder does not know[\s\S]*set quota-backend-bytes: "3000000000" in settings.yml/,
      );
      const before = rig.processes();
      await rig.run(`echo 'quota-backend-bytes: "3000000000"' >> first-copy/settings.yml`);
      await rig.run('kontikictl cluster deploy --dir first-copy');
      await rig.run(DEPLOY);
      expect(rig.processes()).toEqual(before);
    }

    // It refuses a file that was edited on a machine, which the printed command adopts.
    {
      await rig.run(`ssh 10.0.0.2 'echo >> /var/lib/kontiki/m2/ca.crt'`);
      const [fetch] = /^ {2}ssh .*/m.exec(await rig.run(DEPLOY, 1))!;
      await rig.run(`${fetch} && ${DEPLOY}`);
    }
  });

  it('restarts all services under a writer, and does not reboot the machine on which it runs', async () => {
    await found();
    const before = rig.processes();
    const text = await rig.run(`${WRITER}\nkontikictl cluster restart && touch stop && wait $writer`);
    expect(text).toContain('All restarted services are ready');
    expect(rig.processes()).toHaveLength(before.length);
    expect(rig.processes().filter((pid) => before.includes(pid))).toEqual([]);
    const stored = (await rig.run('kontikictl get load/ --prefix --keys-only')).split('\n');
    expect(stored).toEqual(expect.arrayContaining(readFileSync(rig.at('written'), 'utf8').trim().split('\n')));
    // These machines share the operator's kernel.
    expect(await rig.run('kontikictl cluster restart m2 --reboot --dry-run', 1)).toContain('is on this machine');
  });

  it('puts previous settings back, and starts only what is named', async () => {
    await rig.run(setQuota(3000000000));
    await found();

    // It puts the previous settings back if a member does not start, and leaves the others alone.
    {
      const before = { configs: [1, 2, 3].map(configOn), processes: rig.processes() };
      await rig.run(
        `cp ${DIR}/settings.yml good.yml; sed -i 's|^audit-log:.*|audit-log: /proc/none/MEMBER.log|' ${DIR}/settings.yml`,
      );
      const text = await rig.run(DEPLOY, 1);
      expect(text).toMatch(
        /has failed \(m. on 10.0.0..: restart\)[\s\S]*last log lines[\s\S]*\/proc\/none[\s\S]*previous settings again/,
      );
      expect([1, 2, 3].map(configOn)).toEqual(before.configs);
      expect(rig.processes().filter((pid) => !before.processes.includes(pid))).toHaveLength(1);
      await rig.run(`cp good.yml ${DIR}/settings.yml && ${DEPLOY} && kontikictl endpoint health`);
    }

    // It puts the backup's previous settings back if it does not start.
    {
      const variables = () => readFileSync(rig.on('10.0.0.9', 'etc/default/kontiki-backup'), 'utf8');
      const before = variables();
      // No machine has that address.
      await rig.run(`cp ${DIR}/deploy.yml good.yml; sed -i 's/127.0.0.1:2382/10.0.0.77:2382/' ${DIR}/deploy.yml`);
      expect(await rig.run(DEPLOY, 1)).toMatch(/backup on 10.0.0.9 has exited[\s\S]*previous settings again/);
      expect(variables()).toBe(before);
      expect(await rig.run(`cp good.yml ${DIR}/deploy.yml && ${DEPLOY}`)).not.toContain('is stopped');
    }

    // It starts a stopped member or backup only when it is named, and restarts no other meanwhile.
    await rig.run('ssh 10.0.0.3 systemctl stop kontikid; ssh 10.0.0.9 systemctl stop kontiki-backup');
    expect(await rig.run(DEPLOY, 1)).toMatch(/add --start backup[\s\S]*add --start m3/);
    expect(await rig.run(`${setQuota(4000000000)}; ${DEPLOY}`, 1)).toContain('have no quorum. Add --start m3');
    expect(configOn(1)).toContain('3000000000');
    await rig.run(`${setQuota(3000000000)}; ${DEPLOY} --start m3,backup && kontikictl endpoint health`);
  });

  it('restores only when confirmed, although each run is killed, and has a way back', async () => {
    await found();

    // It refuses a restore without confirmation or with the wrong key, and keeps the backup running.
    {
      const before = rig.processes();
      expect(await rig.run(`${RESTORE} --at latest`, 1)).toMatch(
        /Restore point: revision [\s\S]*m3 on 10.0.0.3 is healthy[\s\S]*--at latest --replace-data`/,
      );
      expect(rig.processes()).toEqual(before);
      await rig.run('kontikictl cluster init --dir keys m1=10.0.0.1 --backup-machine m1');
      expect(await rig.run(`${RESTORE} --at latest --replace-data --identity-file keys/backup.key`, 1)).toMatch(
        /--identity-file is for/,
      );
      expect(rig.processes()).toEqual(before);
      expect(await rig.run(DEPLOY)).toContain('Nothing to do');
    }

    // It restores although each run is killed after one step, and the printed way back leads to the old data.
    {
      await rig.run('kontikictl put load/1 x && echo load/1 > written && kontikictl put greeting mistake');
      await rig.run(`until ssh 10.0.0.9 'ls /var/srv-of-ann/*' | grep -q changes-; do sleep 1; done; sleep 3`);
      const { kvs } = JSON.parse(await rig.run('kontikictl get "$(head -n 1 written)" --write-out json'));
      const command = `${RESTORE} --at ${kvs[0].mod_revision} --replace-data`;
      await rig.run(`runs=1 interrupted ${command}`, 99);
      expect(await rig.run(DEPLOY, 1)).toMatch(/is unfinished. Finish it with .*--at \d+/);
      expect(await rig.run(`${RESTORE} --at latest`, 1)).toContain('is unfinished');
      expect(await rig.run(`${RESTORE} --give-up`)).toContain('have their old data');

      const text = await rig.run(`echo changed > ${DIR}/admin/password; interrupted ${command}`);
      // A short step may end before the kill arrives.
      expect(text.match(/^Inspecting/gm)?.length).toBeGreaterThan(3);
      expect(await rig.run('kontikictl get greeting --print-value-only')).toBe('hello\n');
      expect(await rig.run(DEPLOY)).toContain('Nothing to do');
      expect(readdirSync(rig.at("ann's cluster")).filter((name) => name.includes('restore'))).toEqual([]);
      expect(await rig.run('grep -rl AGE-SECRET-KEY ../machines', 1)).toBe('');

      await rig.run(/another password .* run: (.*)/.exec(text)![1]!);
      await rig.run('kontikictl --user root:changed user list');

      await rig.run(/To return to it, run:\n {2}(.*)\nThat discards every write/.exec(text)![1]!);
      expect(await rig.run('kontikictl get greeting --print-value-only')).toBe('mistake\n');
      const stored = (await rig.run('kontikictl get load/ --prefix --keys-only')).split('\n');
      expect(stored).toEqual(expect.arrayContaining(readFileSync(rig.at('written'), 'utf8').trim().split('\n')));
    }
  });

  it('follows the advice after a machine was lost during a restore, and takes that machine again', async () => {
    await found();
    await rig.run(
      `kontikictl put greeting mistake; until ssh 10.0.0.9 'ls /var/srv-of-ann/*' | grep -q changes-; do sleep 1; done; sleep 3`,
    );
    const command = `${RESTORE} --at latest --replace-data`;
    const keptOnM1 = () =>
      readdirSync(rig.on('10.0.0.1', 'var/lib/kontiki')).find((name) => /before-restore/.test(name));
    let text = '';
    while (keptOnM1() === undefined) text = await rig.run(`runs=1 interrupted ${command}`, 99);
    const [point, original] = [/Restore point: (revision \d+)/.exec(text)![1]!, keptOnM1()!.replace('m1.data', '')];

    const refusal = await rig.run(`mv ../machines/10.0.0.3.pid ../down; ${command}`, 1);
    const [, flags] = /repeat it with (--at \S+ --without m3)/.exec(refusal) ?? [];
    expect(flags).toMatch(/^--at \d/);
    expect(await rig.run(`${RESTORE} --give-up`)).toContain(original);
    const second = await rig.run(`${RESTORE} --replace-data ${flags}`);
    expect(second).toContain(`All members serve the data of ${point} `);
    expect(readdirSync(rig.at("ann's cluster")).filter((name) => name.startsWith('way-back-'))).toHaveLength(2);

    await rig.run(`mv ../down ../machines/10.0.0.3.pid; kontikictl cluster add m3=10.0.0.3 --dir ${DIR}`);
    const [, remedy] = /has data of the cluster.*`(.*)`/.exec(await rig.run(DEPLOY, 1)) ?? [];
    await rig.run(`ssh 10.0.0.3 '${remedy}' && ${DEPLOY}`);
    expect(await rig.run(`. ${DIR}/admin/env; kontikictl member list`)).toMatch(/, m3,.*false$/m);
    expect(await rig.run('kontikictl get greeting --print-value-only')).toBe('mistake\n');
  });

  it('replaces a member and the client of the backup, and starts over', async () => {
    await found();

    // It removes the leader although each run is killed after one step, and its machine takes it again.
    {
      // m2 has a `wal-dir` of its own, which the member that replaces it does not have.
      const id = /^(\w+), started, m2,/m.exec(await rig.run('kontikictl member list'))![1]!;
      await rig.run(`kontikictl move-leader ${id}`);
      const text = await rig.run(`interrupted kontikictl cluster remove m2 --dir ${DIR}`);
      // A run can be killed between a step and its message, so the machine shows whether the data was kept.
      expect(text).toMatch(/transfer the leadership[\s\S]*rename \S+m2\.data[\s\S]*Removed m/);
      expect(readdirSync(rig.on('10.0.0.2', 'var/lib/kontiki')).join()).toMatch(
        /m2\.data\.removed-.*m2\.log\.removed-/,
      );
      expect(readdirSync(rig.at("ann's cluster"))).not.toContain('m2');
      await rig.run(`kontikictl cluster add m2=10.0.0.2 --dir ${DIR} && ${DEPLOY}`);
      expect(
        await rig.run('ETCDCTL_ENDPOINTS=https://10.0.0.2:2379 kontikictl get greeting --consistency s'),
      ).toContain('hello');
    }

    // It never creates the deleted user of the backup again, and takes another client.
    {
      const text = await rig.run(`kontikictl user delete backup; ${DEPLOY}`, 1);
      expect(text).toMatch(/cert issue NAME --role root.*backup-client: NAME/);
      await rig.run(`kontikictl cert issue backup2 --role root --dir ${DIR}`);
      await rig.run(`sed -i 's/^backup-client:.*/backup-client: backup2/' ${DIR}/deploy.yml && ${DEPLOY}`);
      expect(await rig.run('kontikictl user list')).toBe('backup2\nroot\n');
    }

    // It does not touch the cluster from the folder of another one, and founds none on wiped disks.
    {
      await rig.run('kontikictl cluster init --dir other m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3');
      const foreign = await rig.run('kontikictl cluster deploy --dir other --overwrite', 1);
      expect(foreign).toContain('a cluster that this folder does not describe');
      for (const machine of MACHINES.slice(0, 3)) {
        await rig.run(`ssh ${machine} systemctl stop kontikid`);
        rmSync(rig.on(machine, 'var/lib/kontiki'), { recursive: true });
      }
      for (const dir of [DIR, 'other']) {
        const text = await rig.run(`kontikictl cluster deploy --dir ${dir} --start m1,m2,m3 --overwrite`, 1);
        expect(text.match(/has no data in/g)).toHaveLength(3);
      }
    }

    // It founds another cluster after the steps for starting over.
    {
      const steps = /```shell\n([^`]*)/.exec(new Runbook('docs/reference/deploy.md#start-over').text)![1]!;
      for (const machine of MACHINES) await rig.run(`ssh ${machine} "set -e; ${steps}"`);
      await rig.run('kontikictl cluster init --dir second m1=10.0.0.1 --backup-machine 10.0.0.9');
      expect(await rig.run('kontikictl cluster deploy --dir second')).toContain('The machines match the folder');
    }
  });
});
