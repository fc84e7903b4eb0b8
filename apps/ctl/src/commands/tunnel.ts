/*
 * Lets the commands that use the folder work from a machine that reaches only port 22.
 */

import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import type { Invocation } from '../command-line/command.js';
import type { Flags } from '../command-line/flag.js';
import { logIn } from '../deploy/remote/login.js';
import { openRoute, reaches } from '../deploy/remote/relay.js';
import { logInToAll } from '../deploy/run/site.js';
import { TUNNEL_TIMEOUT_MS } from '../deploy/run/tunnelled-cluster.js';
import { hostOf } from '../formats/member-address.js';
import { badArguments } from '../process/exit.js';

/** With `--ssh`, or if the folder records that choice. */
export function usesTunnel(flags: Flags, folder: ClusterFolder): boolean {
  return flags.isSet('ssh') ? flags.isOn('ssh') : folder.state.ssh !== undefined;
}

/** If {@link usesTunnel}, connections to the members go through SSH until the disposal. */
export async function openTunnel(invocation: Invocation, folder: ClusterFolder): Promise<AsyncDisposable | undefined> {
  const { flags, host } = invocation;
  const { ssh, members } = folder.state;
  if (!usesTunnel(flags, folder)) {
    if (flags.isSet('ssh-user')) throw badArguments('--ssh-user belongs to --ssh');
    return undefined;
  }
  flags.setDefault('ssh-user', ssh?.user ?? '');
  for (const name of ['command-timeout', 'dial-timeout']) flags.setDefault(name, `${TUNNEL_TIMEOUT_MS}ms`);
  const hosts = [...new Set(members.map(({ clientUrl }) => hostOf(clientUrl)))];
  const machines = await logInToAll(host, hosts, flags.text('ssh-user'), (target) =>
    logIn(target, (text) => host.stderr.write(text)),
  );
  const routes: Disposable[] = [];
  const close = async (): Promise<void> => {
    for (const route of routes) route[Symbol.dispose]();
    await machines[Symbol.asyncDispose]();
  };
  try {
    if (machines.shells.size === 0) throw new Error('ssh reaches no member. To connect directly, add --ssh=false');
    for (const { clientUrl, peerUrl } of members) {
      // Another member's machine may still reach one whose SSH server is down.
      const { target } = machines.shells.get(hostOf(clientUrl)) ?? [...machines.shells.values()][0]!;
      for (const url of [clientUrl, peerUrl]) if (await reaches(target, url)) routes.push(await openRoute(target, url));
    }
  } catch (error) {
    throw await close().then(() => error);
  }
  return { [Symbol.asyncDispose]: close };
}
