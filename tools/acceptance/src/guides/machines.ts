import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** `<!-- machines 10.0.0.1 10.0.0.2 -->`: the guide reaches these with `ssh` and `scp`. */
const MACHINES = /^<!-- machines ([\d. ]+) -->$/m;
/** The operator's machine. The namespace has no link to any other network. */
const UNSHARE = ['unshare', '--user', '--map-root-user', '--net'];

export function machinesOf(markdown: string): readonly string[] {
  return MACHINES.exec(markdown)?.[1]?.split(' ') ?? [];
}

export function canCreateMachines(): boolean {
  const script =
    'ip link add name lan type bridge && ip link add name one type veth peer name two && nsenter --version';
  return spawnSync(UNSHARE[0]!, [...UNSHARE.slice(1), 'sh', '-c', script]).status === 0;
}

/**
 * Prepares machines, each a network namespace and a home directory, and the programs `ssh` and `scp` that reach them.
 *
 * @param addresses  of one /24 network
 * @returns the command line that creates them, and then runs its arguments on the operator's machine
 */
export function prepareMachines(root: string, bin: string, addresses: readonly string[]): readonly string[] {
  const homes = join(root, 'machines');
  for (const address of addresses) mkdirSync(join(homes, address), { recursive: true });
  const program = (name: string, text: string): void =>
    writeFileSync(join(bin, name), `#!/bin/bash\nset -e\n${text}\n`, { mode: 0o755 });
  program(
    'ssh',
    `cd "${homes}/$1"; pid=$(cat "${homes}/$1.pid"); shift
exec nsenter --target "$pid" --net env -i PATH="$PATH" HOME="$PWD" sh -c "$*"`,
  );
  program('scp', `target=\${!#}; exec cp "\${@:1:$#-1}" "${homes}/\${target%%:*}/\${target#*:}"`);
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
exec "$@"`,
  );
  return [...UNSHARE, join(bin, 'create-machines')];
}
