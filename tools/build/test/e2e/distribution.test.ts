/** The archive and the Debian package, with a small program in place of the executables. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { writeArchive } from '../../src/distribution/archive.js';
import { writeDebianPackage } from '../../src/distribution/debian.js';
import { type Release, readRelease } from '../../src/distribution/release.js';

const RECORD = 'echo "$(basename "$0") $*" >> "$HOME/calls"';
/** All that the package's scripts could change this machine with. */
const STUBS = {
  systemctl: `if [ "$1" = is-active ]; then test -e "$HOME/running/$3"; else ${RECORD}; fi`,
  getent: 'grep -qs " $2$" "$HOME/users"',
  groupadd: RECORD,
  useradd: `${RECORD}; echo "$*" >> "$HOME/users"`,
};

let folder: string;
let release: Release;
let umask: number;

function sh(command: string): string {
  const env = { HOME: folder, PATH: `${folder}/stubs:/usr/sbin:/usr/bin:/sbin:/bin` };
  return execFileSync('sh', ['-ec', command], { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Runs dpkg on a temporary root. */
function dpkg(args: string): { readonly printed: string; readonly calls: readonly string[] } {
  const options = '--root="$HOME/root" --log="$HOME/log" --force-script-chrootless,not-root,depends,architecture';
  return { printed: sh(`: > calls; dpkg ${options} ${args}`), calls: sh('cat calls').split('\n') };
}

function debianPackage(version: string): string {
  return writeDebianPackage({ ...release, version }, { output: folder, maintainer: 'A <a@test.invalid>' });
}

/** Mode, owner and path of each line that `tar --list --verbose` has printed, except readable parts of the manual. */
function entries(listing: string): readonly string[] {
  return listing
    .split('\n')
    .map((line) => line.replace(/ +\d+ \S+ \S+/, ''))
    .filter((line) => !/^(-rw-r--r--|drwxr-xr-x) root\/root .*\/manual\//.test(line));
}

describe.skipIf(spawnSync('sh', ['-c', 'command -v dpkg && command -v readelf']).status !== 0)('with umask 077', () => {
  beforeEach(() => {
    umask = process.umask(0o077);
    folder = mkdtempSync(join(tmpdir(), 'kontiki-distribution-'));
    sh('mkdir -p bin stubs running root/var/lib/dpkg root/run/systemd/system');
    const script = (path: string, text: string): void =>
      writeFileSync(join(folder, path), `#!/bin/sh\n${text}\n`, { mode: 0o700 });
    for (const [name, text] of Object.entries(STUBS)) script(`stubs/${name}`, text);
    script('bin/kontikid', 'echo Go OS/Arch: linux/arm64; echo Kontiki Version: 1.0.0');
    release = readRelease(join(folder, 'bin'));
    sh('cp /bin/true bin/kontikid; cp /bin/true bin/kontikictl; echo Node.js > bin/THIRD-PARTY-LICENSES.txt');
  });

  afterEach(() => {
    process.umask(umask);
    rmSync(folder, { recursive: true });
  });

  it("the archive is laid out like etcd's, and everyone can read it", () => {
    const listing = sh(`tar -tvf ${writeArchive(release, folder)}`).replaceAll('kontiki-v1.0.0-linux-arm64', 'TOP');
    expect(entries(listing)).toEqual([
      'drwxr-xr-x root/root TOP/',
      '-rw-r--r-- root/root TOP/LICENSE',
      '-rw-r--r-- root/root TOP/README.txt',
      '-rw-r--r-- root/root TOP/THIRD-PARTY-LICENSES.txt',
      '-rwxr-xr-x root/root TOP/etcd',
      '-rwxr-xr-x root/root TOP/etcdctl',
      '-rwxr-xr-x root/root TOP/etcdutl',
      'hrwxr-xr-x root/root TOP/kontikictl link to TOP/etcdctl',
      'hrwxr-xr-x root/root TOP/kontikid link to TOP/etcd',
      'drwxr-xr-x root/root TOP/systemd/',
      '-rw-r--r-- root/root TOP/systemd/kontiki-backup.service',
      '-rw-r--r-- root/root TOP/systemd/kontiki-renew.service',
      '-rw-r--r-- root/root TOP/systemd/kontiki-renew.timer',
      '-rw-r--r-- root/root TOP/systemd/kontikid.service',
    ]);
  });

  it("each of etcd's programs can be extracted alone", () => {
    const archive = writeArchive(release, folder);
    for (const name of ['etcd', 'etcdctl', 'etcdutl']) {
      const extract = `tar -xf ${archive} -C ${name} --strip-components=1 --no-anchored ${name}`;
      expect(sh(`mkdir ${name}; ${extract}; cmp /bin/true ${name}/${name}; ls ${name}`)).toBe(name);
    }
  });

  it("the Debian package has no file of etcd's packages, and everyone can read it", () => {
    const all = entries(sh(`dpkg-deb --contents ${debianPackage('1.0.0')}`));
    expect(all.filter((line) => !line.startsWith('drwxr-xr-x root/root'))).toEqual([
      '-rw-r--r-- root/root ./etc/needrestart/conf.d/kontiki.conf',
      '-rwxr-xr-x root/root ./usr/bin/kontikictl',
      '-rwxr-xr-x root/root ./usr/bin/kontikid',
      '-rw-r--r-- root/root ./usr/lib/systemd/system/kontiki-backup.service',
      '-rw-r--r-- root/root ./usr/lib/systemd/system/kontiki-renew.service',
      '-rw-r--r-- root/root ./usr/lib/systemd/system/kontiki-renew.timer',
      '-rw-r--r-- root/root ./usr/lib/systemd/system/kontikid.service',
      '-rw-r--r-- root/root ./usr/share/doc/kontiki/copyright',
    ]);
  });

  it('the Debian package keeps needrestart from restarting a member, and leaves its other exceptions', () => {
    sh(`dpkg-deb --extract ${debianPackage('1.0.0')} .`);
    const script = `$nrconf{override_rc} = { qr(^dbus) => 0 }; do "./etc/needrestart/conf.d/kontiki.conf";
      for $unit (@ARGV) { print "$unit " if grep { $unit =~ $_ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} }`;
    expect(sh(`perl -e '${script}' dbus.service kontikid.service ssh.service`)).toBe('dbus.service kontikid.service');
  });

  it('both have the manual, and every monitoring file that it names', () => {
    sh(`tar -xf ${writeArchive(release, folder)}; dpkg-deb --extract ${debianPackage('1.0.0')} .`);
    for (const top of ['kontiki-v1.0.0-linux-arm64', 'usr/share/kontiki']) {
      const named = `grep -rhoE 'ops/[a-z-]+[.](yml|json)' docs/guides`;
      expect(sh(`cd ${top}/manual; ls docs/troubleshooting.md $(${named})`)).toContain('ops/rules.yml');
    }
  });

  it('installing and upgrading start nothing, and removing and purging keep the data', () => {
    const reload = 'systemctl daemon-reload';
    expect(dpkg(`--install ${debianPackage('1.0.0-rc.1')}`).calls).toEqual([
      expect.stringMatching(/^groupadd --system .* kontiki$/),
      expect.stringMatching(/^useradd --system .* kontiki$/),
      expect.stringMatching(/^groupadd --system .* kontiki-renew$/),
      expect.stringMatching(/^useradd --system .* kontiki-renew$/),
      reload,
    ]);
    expect(dpkg('--verify').printed).toBe('');
    expect(sh("grep -ho '^ExecStart=[^ ]*' root/usr/lib/systemd/system/*")).toBe(
      'ExecStart=/usr/bin/kontikictl\nExecStart=/usr/bin/kontikictl\nExecStart=/usr/bin/kontikid',
    );
    const wants = 'root/etc/systemd/system/multi-user.target.wants';
    const kept = 'root/var/lib/kontiki/db root/var/lib/kontiki-backup/full root/etc/default/kontikid';
    sh(
      `mkdir -p ${wants} $(dirname ${kept}); echo kept | tee ${kept}; touch running/kontikid.service running/kontiki-renew.timer`,
    );
    sh(`ln -s "$HOME/root/usr/lib/systemd/system/kontikid.service" ${wants}`);

    const upgrade = dpkg(`--refuse-downgrade --install ${debianPackage('1.0.0')}`);
    expect(upgrade.calls).toEqual([reload]);
    expect(upgrade.printed.match(/systemctl .*/g)).toEqual(['systemctl restart kontikid.service']);

    expect(dpkg('--remove kontiki').calls).toEqual([
      'systemctl stop kontiki-backup.service kontiki-renew.service kontiki-renew.timer kontikid.service',
      reload,
    ]);
    expect(sh(`ls ${wants}`)).toBe('kontikid.service');
    expect(dpkg('--purge kontiki').calls).toEqual([reload]);
    expect(sh(`ls ${wants}; cat ${kept}`)).toBe('kept\nkept\nkept');
  });

  it('the package does not need a running systemd', () => {
    sh('rm -r root/run');
    const calls = [`--install ${debianPackage('1.0.0')}`, '--purge kontiki'].flatMap((args) => dpkg(args).calls);
    expect(calls.join()).not.toContain('systemctl');
  });
});
