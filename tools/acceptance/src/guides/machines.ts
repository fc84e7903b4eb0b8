import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** `<!-- machines 10.0.0.1 10.0.0.2 -->`: the guide reaches these with `ssh` and `scp`. */
const MACHINES = /^<!-- machines ([\d. ]+) -->$/gm;
/** Bash scripts that take the place of system programs. They can use `$SANDBOX`, `$MACHINE` and `fail`. */
const SUBSTITUTES = new URL('machine-programs/', import.meta.url);
const FOLDERS = ['etc/default', 'root', 'run', 'var/lib/dpkg', 'var/log', 'var/tmp'];
/** The operator's machine. The namespace has no link to any other network. */
const UNSHARE = ['unshare', '--user', '--map-root-user', '--net', '--mount'];

export function machinesOf(markdown: string): readonly string[] {
  return [...new Set([...markdown.matchAll(MACHINES)].flatMap(([, addresses]) => addresses!.split(' ')))];
}

export function canCreateMachines(): boolean {
  const script =
    'ip link add name lan type bridge && ip link add name one type veth peer name two && nsenter --version && dpkg-deb --version';
  return spawnSync(UNSHARE[0]!, [...UNSHARE.slice(1), 'sh', '-c', script]).status === 0;
}

/**
 * Prepares machines, each with its own network, /etc, /run and /var, and the substitutes for `ssh`, `systemctl` and others.
 *
 * @param addresses  of one /24 network
 * @returns the command line that creates them, and then runs its arguments on the operator's machine
 */
export function prepareMachines(root: string, bin: string, addresses: readonly string[]): readonly string[] {
  const homes = join(root, 'machines');
  for (const address of addresses) {
    for (const folder of FOLDERS) mkdirSync(join(homes, address, folder), { recursive: true });
    // The namespace has only one user, who has both names.
    writeFileSync(join(homes, address, 'etc/passwd'), 'root:x:0:0::/:/bin/sh\nkontiki:x:0:0::/:/bin/sh\n');
    writeFileSync(join(homes, address, 'etc/group'), 'root:x:0:\nkontiki:x:0:\n');
    writeFileSync(join(homes, address, 'etc/hosts'), '127.0.0.1 localhost\n');
  }
  const prelude = `#!/bin/bash
set -e
SANDBOX='${root}'
MACHINE=\${MACHINE:-$SANDBOX}
fail() { echo "\${0##*/}: $*" >&2; exit 1; }`;
  const program = (name: string, text: string): void =>
    writeFileSync(join(bin, name), `${prelude}\n${text}\n`, { mode: 0o755 });
  for (const file of readdirSync(SUBSTITUTES)) {
    program(basename(file, '.sh'), readFileSync(new URL(file, SUBSTITUTES), 'utf8'));
  }
  writePackage(join(root, 'operator', 'kontiki_1_all.deb'), { version: '1' });
  program(
    'create-machines',
    `ip link set lo up
ip link add name lan up type bridge
ip address add ${addresses[0]!.replace(/\d+$/, '254')}/24 dev lan
for address in ${addresses.join(' ')}; do
  unshare --net --mount sleep infinity < /dev/null > /dev/null 2>&1 &
  echo $! > "${homes}/$address.pid"
  until [ "$(cat /proc/$!/comm)" = sleep ]; do sleep 0.01; done
  ip link add name "to\${address##*.}" up master lan type veth peer name eth0 netns $!
  cp -a /etc/alternatives /etc/ld.so.cache "${homes}/$address/etc"
  for folder in etc run var; do nsenter --target $! --mount mount --no-mtab --bind "${homes}/$address/$folder" /$folder; done
  ssh "$address" "ip link set lo up && ip link set eth0 up && ip address add $address/24 dev eth0" < /dev/null
done
rm ~/.ssh/known_hosts
exec "$@"`,
  );
  return [...UNSHARE, join(bin, 'create-machines')];
}

/** Writes a Debian package that has a version, and no programs. */
export function writePackage(path: string, { version, architecture = 'all' }: PackageOptions): void {
  const folder = `${path}.contents`;
  for (const each of ['DEBIAN', 'var/lib/kontiki-package'])
    mkdirSync(join(folder, each), { recursive: true, mode: 0o755 });
  const fields = {
    Package: 'kontiki',
    Version: version,
    Architecture: architecture,
    Maintainer: 'none',
    Description: 'none',
  };
  writeFileSync(
    join(folder, 'DEBIAN/control'),
    Object.entries(fields)
      .map((field) => `${field.join(': ')}\n`)
      .join(''),
  );
  writeFileSync(join(folder, 'var/lib/kontiki-package/version'), version);
  const script = 'md5sum var/lib/*/version > DEBIAN/md5sums && dpkg-deb --root-owner-group -Zgzip --build . "$1"';
  execFileSync('sh', ['-c', script, 'sh', path], { cwd: folder });
  rmSync(folder, { recursive: true });
}

interface PackageOptions {
  readonly version: string;
  readonly architecture?: string;
}
