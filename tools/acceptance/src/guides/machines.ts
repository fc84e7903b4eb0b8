import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** `<!-- machines 10.0.0.1 10.0.0.2 -->`: the guide reaches these with `ssh` and `scp`. */
const MACHINES = /^<!-- machines ([\d. ]+) -->$/gm;
/** Bash scripts that take the place of system programs. They can use `$SANDBOX`, `$MACHINE` and `fail`. */
const SUBSTITUTES = new URL('machine-programs/', import.meta.url);
const FOLDERS = ['etc/default', 'root', 'var/lib', 'var/log'];
/** The operator's machine. The namespace has no link to any other network. */
const UNSHARE = ['unshare', '--user', '--map-root-user', '--net'];

export function machinesOf(markdown: string): readonly string[] {
  return [...new Set([...markdown.matchAll(MACHINES)].flatMap(([, addresses]) => addresses!.split(' ')))];
}

export function canCreateMachines(): boolean {
  const script =
    'ip link add name lan type bridge && ip link add name one type veth peer name two && nsenter --version';
  return spawnSync(UNSHARE[0]!, [...UNSHARE.slice(1), 'sh', '-c', script]).status === 0;
}

/**
 * Prepares machines, each a network namespace and a directory, and the substitutes for `ssh`, `systemctl` and others.
 *
 * @param addresses  of one /24 network
 * @returns the command line that creates them, and then runs its arguments on the operator's machine
 */
export function prepareMachines(root: string, bin: string, addresses: readonly string[]): readonly string[] {
  const homes = join(root, 'machines');
  for (const address of addresses) {
    for (const folder of FOLDERS) mkdirSync(join(homes, address, folder), { recursive: true });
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
  writeFileSync(join(root, 'operator', 'kontiki_0_all.deb'), 'for the substitute of apt-get\n');
  program(
    'create-machines',
    `ip link set lo up
ip link add name lan up type bridge
ip address add ${addresses[0]!.replace(/\d+$/, '254')}/24 dev lan
for address in ${addresses.join(' ')}; do
  unshare --net sleep infinity < /dev/null > /dev/null 2>&1 &
  echo $! > "${homes}/$address.pid"
  while [ "$(readlink /proc/$!/ns/net)" = "$(readlink /proc/$$/ns/net)" ]; do sleep 0.01; done
  ip link add name "to\${address##*.}" up master lan type veth peer name eth0 netns $!
  ssh "$address" "ip link set lo up && ip link set eth0 up && ip address add $address/24 dev eth0" < /dev/null
done
rm ~/.ssh/known_hosts
exec "$@"`,
  );
  return [...UNSHARE, join(bin, 'create-machines')];
}
