/*
 * Lets the commands that use the folder work from a machine that reaches only port 22.
 */

import { once } from 'node:events';
import { connect } from 'node:net';
import { dirname } from 'node:path';
import { systemResolver } from '@kontiki/std/node';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Invocation } from '../../command-line/command.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import { badArguments } from '../../process/exit.js';
import { endpointUrl } from '../../session/endpoint-url.js';
import { logIn } from '../remote/login.js';
import { openRoute, reaches } from '../remote/relay.js';
import { logInToAll } from './machines.js';

/** It includes starting `ssh`, perhaps through a jump host. */
export const TUNNEL_TIMEOUT_MS = 15_000;

/** With `--ssh`, or if the folder records that choice, connections to its members go through SSH until the disposal. */
export async function openTunnel(invocation: Invocation, folder: ClusterFolder): Promise<AsyncDisposable | undefined> {
  const { flags, host } = invocation;
  const { ssh, members } = folder.state;
  if (!(flags.isSet('ssh') ? flags.isOn('ssh') : ssh !== undefined)) {
    if (flags.isSet('ssh-user')) throw badArguments('--ssh-user belongs to --ssh');
    return undefined;
  }
  flags.setDefault('ssh-user', ssh?.user ?? '');
  for (const name of ['command-timeout', 'dial-timeout']) flags.setDefault(name, `${TUNNEL_TIMEOUT_MS}ms`);
  const hosts = [...new Set(members.map(({ clientUrl }) => hostOf(clientUrl)))];
  const machines = await logInToAll(invocation, hosts, (target) => logIn(target, (text) => host.stderr.write(text)));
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

/** Records in the folder whether this machine needs SSH to reach the members, which must be running. */
export async function recordTunnel({ flags, host }: Invocation, folder: ClusterFolder): Promise<void> {
  const { ssh, members } = folder.state;
  const attempts = members.map(async ({ clientUrl }) => {
    const socket = connect({ host: hostOf(clientUrl), port: portOf(clientUrl), lookup: systemResolver.lookup });
    const signal = AbortSignal.timeout(Math.max(flags.number('dial-timeout'), 1000));
    await once(socket, 'connect', { signal }).finally(() => socket.destroy());
  });
  const isDirect = (await Promise.allSettled(attempts)).some(({ status }) => status === 'fulfilled');
  const wanted = isDirect ? undefined : { user: flags.text('ssh-user') };
  if (ssh?.user === wanted?.user) return;
  await folder.update({ ssh: wanted });
  host.stdout.write(
    isDirect
      ? 'This machine reaches the members directly, so the commands that use the folder no longer use SSH.\n'
      : 'This machine does not reach the client port of any member. From now on, `cluster`, `cert` and `doctor` use SSH.\n',
  );
}

/** The cluster folder that contains the certificate, if an endpoint is one of its members. */
export async function folderOf(certFile: string, endpoints: readonly string[]): Promise<ClusterFolder | undefined> {
  if (certFile === '') return undefined;
  // The files may have been copied out of their folder.
  const folder = await ClusterFolder.open(dirname(dirname(certFile))).catch(() => undefined);
  const urls = endpoints.map((each) => endpointUrl(each, true));
  return folder?.state.members.some(({ clientUrl }) => urls.includes(clientUrl)) ? folder : undefined;
}
