import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { canCreateMachines } from '../../src/guides/machines.js';
import { DeployedMachines, WRITER } from './deployed-machines.js';

const BACKUP = '../machines/10.0.0.9/var/lib/kontiki-backup';
const GREETING = 'kontikictl get greeting --print-value-only';
/** Waits until the backup has the current revision. */
const BACKED_UP = `revision=$(kontikictl get greeting --write-out json | grep -oP '"revision":\\K\\d+')
until kontikictl backup list --from ${BACKUP} --write-out json | grep -q "\\"lastRevision\\":$revision,"; do sleep 0.5; done`;
const lose = (...numbers: number[]) =>
  numbers
    .map((i) => `ssh 10.0.0.${i} systemctl kill --signal KILL kontikid; mv ../machines/10.0.0.${i}.pid ../down${i}`)
    .join('\n');

describe.skipIf(!canCreateMachines())('a disaster', () => {
  let rig: DeployedMachines;
  const deploy = (members: string) =>
    rig.run(`kontikictl cluster init ${members} --backup-machine 10.0.0.9
      echo 'promote-learners-after: 2s' >> cluster/settings.yml
      kontikictl cluster deploy --package kontiki_1_all.deb && . cluster/admin/env && kontikictl put greeting hello`);
  beforeEach(async () => {
    rig = await DeployedMachines.create();
  });
  afterEach(() => rig[Symbol.asyncDispose]());

  it('is recovered although each run is killed after one step, with every write that the survivor has', async () => {
    await deploy('m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3');
    const RECOVER = 'kontikictl cluster recover --without m2,m3';
    expect(await rig.run(RECOVER, 1)).toContain('has a leader');
    // Without m3, m1 has each write before it is acknowledged.
    await rig.run(
      `${lose(3)}\nexport ETCDCTL_ENDPOINTS=https://10.0.0.1:2379\n${WRITER}\nuntil [ $(wc -l < written) -gt 2 ]; do sleep 0.1; done`,
    );
    await rig.run(`${lose(2)}\ntouch stop; wait $writer`);
    await rig.run('while kontikictl endpoint health; do sleep 1; done');

    const text = await rig.run(`interrupted ${RECOVER}`);
    expect(text.match(/^Inspecting/gm)?.length).toBeGreaterThan(4);
    const log = readFileSync(rig.on('10.0.0.1', 'var/log/kontikid.log'), 'utf8');
    expect(log.match(/forced a new cluster/g)).toHaveLength(1);
    const stored = (await rig.run('. cluster/admin/env; kontikictl get load/ --prefix --keys-only')).split('\n');
    expect(stored).toEqual(expect.arrayContaining(readFileSync(rig.at('written'), 'utf8').trim().split('\n')));
    expect(await rig.run('kontikictl cluster deploy')).toContain('Nothing to do');
    expect(await rig.run('grep -r ^force-new cluster ../machines/10.0.0.1/var/lib/kontiki/m1', 1)).toBe('');
    expect(await rig.run(`kontikictl backup verify --from ${BACKUP}`)).toContain('new history');
    await rig.run(`ssh 10.0.0.1 'kontikictl verify /var/lib/kontiki/m1.data.before-recovery-*'`);

    await rig.run(
      'for i in 2 3; do mv ../down$i ../machines/10.0.0.$i.pid; ssh 10.0.0.$i rm -r /var/lib/kontiki/m$i.data; done',
    );
    const commands = /To add members again.*\n((?: {2}.*\n)+)/.exec(text)![1]!.trim();
    await rig.run(commands.replace(/m(\d)=HOST/g, 'm$1=10.0.0.$1').replaceAll('\n', ' &&'));
    expect((await rig.run('. cluster/admin/env; kontikictl member list')).match(/started.*false$/gm)).toHaveLength(3);
  });

  it('gets no second cluster from a stored folder that is older than the first', async () => {
    await deploy('m1=10.0.0.1');
    await rig.run('cp -a cluster stored');
    for (const i of [2, 3])
      await rig.run(
        `kontikictl cluster add m${i}=10.0.0.${i} && kontikictl cluster deploy --package kontiki_1_all.deb`,
      );
    await rig.run(
      `${BACKED_UP}\nssh 10.0.0.1 'systemctl stop kontikid; rm -r /var/lib/kontiki/* /var/lib/kontiki-deploy'`,
    );
    const RESTORE = 'kontikictl cluster restore --at latest --dir stored --overwrite';
    expect(await rig.run(RESTORE, 1)).toMatch(/lists members on 10.0.0.2, 10.0.0.3.*accept connections/);
    // Without the backup's machine, only the calls of the other members show them.
    await rig.run(`cp -a stored blind && cp -a ${BACKUP} copy && mv ../machines/10.0.0.9.pid ../down`);
    const blind = await rig.run('kontikictl cluster restore --at latest --dir blind --from copy', 1);
    expect(blind).toContain('m1 has been stopped again');
    await rig.run(
      `mv ../down ../machines/10.0.0.9.pid; ssh 10.0.0.1 'rm -r /var/lib/kontiki/* /var/lib/kontiki-deploy'`,
    );
    await rig.run('for i in 2 3; do ssh 10.0.0.$i systemctl disable --now kontikid; done');
    const [, flag] = /add (--without \S+)\.$/m.exec(await rig.run(RESTORE, 1))!;
    await rig.run(`${RESTORE} ${flag}`);
    expect(await rig.run(`. stored/admin/env; ${GREETING}`)).toBe('hello\n');
  });

  it('is restored to the previewed point, in spite of a damaged later file, and leaves no decrypted data', async () => {
    await deploy('m1=10.0.0.1');
    // With a writer, the backup soon has a point with the greeting that is three seconds old.
    const preview = await rig.run(`${WRITER}
      until kontikictl cluster restore --at 3s --replace-data 2>&1 | grep -E 'needs an exact one.*--at ([2-9]|[1-9][0-9]+)@'; do sleep 1; done
      touch stop; wait $writer`);
    const [, command] = /run `(kontikictl cluster restore --at \d+@\S+ --replace-data)`/.exec(preview)!;
    // The service merges files of changes, so only a later snapshot is sure to be of no use for that point.
    await rig.run(`kontikictl put greeting mistake; ssh 10.0.0.9 systemctl stop kontiki-backup
      kontikictl backup run --to ${BACKUP} --recipient "$(grep -o 'age1[a-z0-9]*' cluster/deploy.yml)" --once --full-every=1ms &&
      printf damage | dd of="$(ls -t ${BACKUP}/full-* | head -n 1)" bs=1 seek=250 conv=notrunc`);

    await rig.run(`mkdir scratch; runs=1 interrupted ${command} --temp-dir scratch`, 99);
    await expect.poll(() => readdirSync(rig.at('scratch'))).toEqual([]);
    expect(await rig.run(command!)).toContain('Warning: the backup runs');
    expect(await rig.run(GREETING)).toBe('hello\n');
    expect(await rig.run('kontikictl cluster deploy')).toContain('Nothing to do');

    // Without the old data, the way back must not stop the cluster.
    const pid = () => readFileSync(rig.on('10.0.0.1', 'kontikid.pid'), 'utf8');
    const before = pid();
    await rig.run(`ssh 10.0.0.1 'rm -r /var/lib/kontiki/*.before-restore-*'`);
    expect(await rig.run('sh cluster/way-back-*.sh', 1)).toContain('there is no way back');
    expect(pid()).toBe(before);
  });

  it('has a way back with a raised revision, although one member had no data and the others had crashed', async () => {
    await deploy('m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3');
    await rig.run(`${BACKED_UP}\nssh 10.0.0.3 'systemctl stop kontikid; rm -r /var/lib/kontiki/m3.data'`);
    // The databases from before the last write stand for a crash before their commit.
    const onBoth = (script: string) =>
      `for i in 1 2; do ssh 10.0.0.$i "cd /var/lib/kontiki && ${script}" || exit; done`;
    await rig.run(`ssh 10.0.0.9 systemctl stop kontiki-backup
      ${onBoth('systemctl stop kontikid && cp -a m$i.data/member/snap /var/lib/snap')}
      kontikictl cluster deploy --start m1,m2
      ETCDCTL_ENDPOINTS=https://10.0.0.1:2379 kontikictl put greeting last || exit
      ${onBoth('systemctl stop kontikid && rm -r m$i.data/member/snap && mv /var/lib/snap m$i.data/member')}`);
    const restored = await rig.run('kontikictl cluster restore --at latest --replace-data');
    const revision = async () => JSON.parse(await rig.run('kontikictl get greeting --write-out json')).header.revision;
    const seen = await revision();
    expect(restored).toContain(`continues at revision ${seen}.`);

    const script = readdirSync(rig.at('cluster')).find((name) => name.startsWith('way-back-'));
    expect(await rig.run(`sh cluster/${script} --dry-run`)).toContain('Plan:');
    expect(await rig.run(GREETING)).toBe('hello\n');
    await rig.run(`sh cluster/${script}`);
    expect(await rig.run(GREETING)).toBe('last\n');
    expect(await revision()).toBeGreaterThan(seen);
    expect(readdirSync(rig.at('cluster'))).not.toContain(script);
    expect(await rig.run('kontikictl cluster deploy')).toContain('Nothing to do');
  });
});
