import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { canCreateMachines } from '../../src/guides/machines.js';
import { Runbook } from './alert-rig.js';
import { DeployedMachines, MACHINES } from './deployed-machines.js';

const RESTORE = 'kontikictl cluster restore --replace-data';
const GREETING = 'kontikictl get greeting --print-value-only';

describe.skipIf(!canCreateMachines())("cluster restore without the folder's backup", () => {
  let rig: DeployedMachines;
  beforeEach(async () => {
    rig = await DeployedMachines.create([...MACHINES, '10.0.0.4']);
    await rig.run('kontikictl cluster init m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3 --backup-machine 10.0.0.9');
    await rig.run('kontikictl cluster deploy --package kontiki_1_all.deb && . cluster/admin/env');
  });
  afterEach(() => rig[Symbol.asyncDispose]());

  it("follows the advice to use a copy of the backup when the backup's machine is lost", async () => {
    const directory = '../machines/10.0.0.9/var/lib/kontiki-backup';
    await rig.run(`kontikictl put greeting hello; until ls ${directory}/changes-*.age; do sleep 1; done`);
    await rig.run(`ssh 10.0.0.9 systemctl stop kontiki-backup && cp -a ${directory} copy`);
    await rig.run('kontikictl put greeting mistake && mv ../machines/10.0.0.9.pid ../down');

    expect(await rig.run(`${RESTORE} --at latest`, 1)).toContain('name a copy of the backup with --from');
    expect(await rig.run(GREETING)).toBe('mistake\n');
    await rig.run(`${RESTORE} --at latest --from copy`);
    expect(await rig.run(GREETING)).toBe('hello\n');
    await rig.run('mv ../down ../machines/10.0.0.9.pid && kontikictl cluster deploy --start backup');
  });

  it("performs drills while production's machines are locked, and deploys to their clusters", async () => {
    await rig.run(
      'kontikictl put greeting hello; until ls ../machines/10.0.0.9/var/lib/kontiki-backup/changes-*.age; do sleep 1; done',
    );
    await rig.run('exec 8> ../machines/10.0.0.9/run/kontiki-deploy.lock && flock 8');
    expect(await rig.run('kontikictl cluster deploy 8>&-', 1)).toContain('another deployment is running on 10.0.0.9');
    await rig.run('kontikictl cluster init --dir drill t1=10.0.0.4');
    await rig.run('kontikictl cluster restore --dir drill --from cluster --at latest --package kontiki_1_all.deb 8>&-');
    expect(await rig.run(`. drill/admin/env && ${GREETING}`)).toBe('hello\n');
    expect(await rig.run('kontikictl cert issue shop', 128)).toContain('name different clusters');

    await rig.run('cp cluster/deploy.yml drill');
    expect(await rig.run('kontikictl cluster deploy --dir drill 8>&-')).toContain('belongs to another cluster');
    const preview = `${RESTORE} --dir drill --at latest --identity-file cluster/backup.key --dry-run 8>&-`;
    expect(await rig.run(preview)).toContain('so it is only read');
    await rig.run('exec 8>&-');
  });

  it('restores the database of a stopped member with the flags that the guide names', async () => {
    const guide = new Runbook('docs/guides/lose-the-quorum.md');
    const [rescue] = /^mkdir rescued\.db &&\n.*/m.exec(guide.text)!;
    await rig.run('kontikictl put greeting rescued');
    // A read through m1 makes sure that it has applied the write.
    await rig.run(`ETCDCTL_ENDPOINTS=https://10.0.0.1:2379 ${GREETING}`);
    await rig.run(`ssh 10.0.0.1 systemctl stop kontikid && ${rescue}`);
    await rig.run('ETCDCTL_ENDPOINTS=https://10.0.0.2:2379 kontikictl put greeting later');

    await rig.run(`${RESTORE} ${guide.code('--snapshot rescued.db')}`);
    expect(await rig.run(GREETING)).toBe('rescued\n');
    expect(await rig.run('kontikictl cluster deploy')).toContain('Nothing to do');
  });
});
