/** Clusters that `cluster deploy` has not created, with the guides' blocks that their own runs cannot include. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { canCreateMachines } from '../../src/guides/machines.js';
import { findPrograms, missingPrograms } from '../../src/guides/programs.js';
import { Runbook } from './alert-rig.js';
import { DeployedMachines } from './deployed-machines.js';

const isPossible = canCreateMachines() && missingPrograms('age-keygen openssl', findPrograms()).length === 0;
/** As in a folder of 0.4.0, certificates then last a year. */
const SET_UP = readFileSync(new URL('set-up-0.4.0.sh', import.meta.url), 'utf8').replace(
  'cluster init',
  'cluster init --valid-for 365d',
);
const MEMBERS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const TWO_YEARS_SECONDS = 2 * 365 * 86_400;
/** The rig cannot log in to the operator's machine at an address, so the same service moves to another one. */
const MOVE_BACKUP = `systemctl disable --now kontiki-backup
ssh 10.0.0.9 'cat > kontiki.deb && apt-get install --yes ./kontiki.deb' < kontiki.deb
tar -c -C ~/.. etc/kontiki var/lib/kontiki-backup | ssh 10.0.0.9 'tar -x -C "$MACHINE"'
sed "s|$(dirname ~)||g" /etc/default/kontiki-backup | ssh 10.0.0.9 'cat > /etc/default/kontiki-backup'
ssh 10.0.0.9 systemctl enable --now kontiki-backup`;

/** Stops at the first command that fails. */
const strictly = (commands: string): string => `trap 'trap - ERR; return 1' ERR\n${commands}`;

it.skipIf(!isPossible)('a cluster of 0.4.0 adopts deploy, keeps its functions, and removes its timer', async () => {
  await using rig = await DeployedMachines.create();
  const run = (commands: string): Promise<string> => rig.run(strictly(commands));
  const upgrade = new Runbook('docs/reference/earlier-releases.md#adopt-cluster-deploy');
  const setQuota = (bytes: number): string =>
    `sed -i 's/^#\\? \\?quota-backend-bytes:.*/quota-backend-bytes: ${bytes}/' cluster/settings.yml`;
  const expectQuota = async (bytes: number): Promise<void> => {
    const status = await run('kontikictl endpoint status --write-out fields');
    expect(status.match(new RegExp(`Quota" : ${bytes}$`, 'gm'))).toHaveLength(3);
  };
  const keyFiles = [
    ...MEMBERS.map((each) => rig.on(each, 'root/.ssh/authorized_keys')),
    rig.at('.ssh/authorized_keys'),
  ];
  await run(SET_UP);
  await run(`for m in m1 m2 m3; do on $m 'echo key of/a+person >> ~/.ssh/authorized_keys'; done
    echo key of/a+person >> ~/.ssh/authorized_keys`);

  rig.writePackage('new.deb', { version: '2' });
  await run(`cp ~/new.deb kontiki.deb\n${setQuota(3_000_000_000)}\n${upgrade.block('--package kontiki.deb')}`);
  await expectQuota(3_000_000_000);
  for (const each of MEMBERS) expect(readFileSync(rig.on(each, 'var/lib/kontiki-package/version'), 'utf8')).toBe('2');

  await run(`${setQuota(4_000_000_000)}\nkontikictl cluster configure\nrestart m1 m2 m3\nstop m2\nprepare m2\nstart m2
    retry kontikictl endpoint health`);
  await expectQuota(4_000_000_000);
  await run('kontikictl cert renew --valid-for 300d\nsystemctl start kontiki-renew\nkontikictl cert check');
  await run('kontikictl cluster deploy');
  expect(await run('kontikictl cluster deploy')).toContain('Nothing to do');

  await run(upgrade.block('--long-lived'));
  await run(upgrade.block('authorized_keys'));
  for (const file of keyFiles) expect(readFileSync(file, 'utf8')).toBe('key of/a+person\n');
  await run(`test ! -e .ssh/id_ed25519
    for m in m1 m2 m3; do on $m cat $m/member.crt | openssl x509 -noout -checkend ${TWO_YEARS_SECONDS}; done
    openssl x509 -in /etc/kontiki/backup/client.crt -noout -checkend ${TWO_YEARS_SECONDS}
    kontikictl cert issue later --prefix later/
    openssl x509 -in cluster/later/client.crt -noout -checkend ${TWO_YEARS_SECONDS}
    kontikictl cluster deploy`);

  await run(MOVE_BACKUP);
  expect(await run(upgrade.block('deploy.yml'))).toContain('is sound: can restore revisions 2 to 2');
  expect(await run('kontikictl get greeting')).toContain('hello');
});

it.skipIf(!isPossible)('a folder without deploy.yml gets a backup', async () => {
  await using rig = await DeployedMachines.create();
  const founding = `kontikictl cluster init m1=10.0.0.1\nkontikictl cluster deploy --package kontiki_*.deb`;
  expect(await rig.run(strictly(founding))).toContain('see docs/guides/back-up-and-restore.md');

  const block = new Runbook('docs/guides/back-up-and-restore.md#add-a-backup').block('deploy.yml');
  expect(await rig.run(strictly(`. cluster/admin/env\n${block}`))).toMatch(/is sound.*backup.key decrypts/s);
});
