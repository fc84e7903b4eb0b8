/*
 * What every phase works with: the folder, root shells on the machines, and tunnels to the members.
 */
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemResolver } from '@kontiki/std/node';
import type { MemberLimits } from '../../administration/administrator.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import type { Host } from '../../process/host.js';
import type { Service } from '../plan/model.js';
import { isOtherBackup } from '../plan/refusals.js';
import { inspect } from '../remote/inspect.js';
import { RemoteShell, type ShellOptions } from '../remote/remote-shell.js';
import { type SshTarget, UnreachableError } from '../remote/ssh.js';
import { TunnelledCluster } from './tunnelled-cluster.js';

export interface SiteOptions extends MemberLimits {
  /** Empty for that of the SSH configuration. */
  readonly sshUser: string;
  /** The time that a member or the backup gets to start. */
  readonly waitMs: number;
  /** Whether the plan is only printed. */
  readonly isDryRun: boolean;
  /** The contents of the package to install. */
  readonly debian?: Uint8Array | undefined;
}

export interface Site extends SiteOptions, Machines {
  readonly host: Host;
  readonly folder: ClusterFolder;
  readonly cluster: TunnelledCluster;
}

export interface Machines<Shell = RemoteShell> extends AsyncDisposable {
  /** By machine. Those that are unreachable are missing. */
  readonly shells: ReadonlyMap<string, Shell>;
  /** Replaces the shell of a machine whose connection has ended. @throws as the first login; it can then be repeated */
  reconnect(machine: string): Promise<Shell>;
}

/** Opens a root shell on the machines of these services. */
export async function openSite(
  host: Host,
  folder: ClusterFolder,
  services: readonly Service[],
  options: SiteOptions,
): Promise<Site> {
  const names = [...new Set(services.map(({ machine }) => machine))];
  if (names.length > 0) host.stdout.write(`Inspecting ${names.join(', ')}\n`);
  await host.stdout.flushed();
  let lastPassword = '';
  const machines = await logInToAll(host, names, options.sshUser, (target) => {
    // Machines usually share the password, so the last one is tried first.
    let untried = lastPassword;
    const askPassword = async (prompt: string): Promise<string> => {
      lastPassword = untried || (await host.stdin.askSecret(prompt, 'stderr'));
      untried = '';
      return lastPassword;
    };
    const options = { ...target, askPassword, report: (text: string) => host.stderr.write(text) };
    const here = services.filter(({ machine }) => machine === target.machine);
    return here.every(({ role }) => role === 'backup')
      ? openBackupMachine(folder, here[0]!, options)
      : RemoteShell.open(target.machine, options);
  });
  const cluster = new TunnelledCluster(host, folder, options);
  const close = async (): Promise<void> => {
    cluster[Symbol.dispose]();
    await machines[Symbol.asyncDispose]();
  };
  return { ...options, host, folder, cluster, ...machines, [Symbol.asyncDispose]: close };
}

/** Another cluster's backup is only read, as in a drill, so its machine stays free for that cluster's commands. */
async function openBackupMachine(folder: ClusterFolder, service: Service, options: ShellOptions): Promise<RemoteShell> {
  const shell = await RemoteShell.open(service.machine, { ...options, onlyReads: true });
  try {
    const authorities = [...(await folder.authorities()).values()].map(([ca]) => ca!);
    const wanted = { members: folder.state.members, authorities };
    // The survey reports why a machine cannot be inspected.
    const facts = await inspect(shell, service).catch(() => undefined);
    if (facts === undefined || !isOtherBackup({ service, facts }, { wanted })) await shell.lock();
    return shell;
  } catch (error) {
    await shell[Symbol.asyncDispose]();
    throw error;
  }
}

/** Logs in to one machine after the other, because each may ask a question. It warns of those that are unreachable. */
export async function logInToAll<Shell extends AsyncDisposable>(
  host: Host,
  machines: readonly string[],
  user: string,
  open: (target: SshTarget) => Promise<Shell>,
): Promise<Machines<Shell>> {
  const shells = new Map<string, Shell>();
  // OpenSSH for Windows cannot share a connection.
  const sockets = process.platform === 'win32' ? undefined : await mkdtemp(join(tmpdir(), 'kontiki-'));
  const close = async (): Promise<void> => {
    await Promise.all([...shells.values()].map((shell) => shell[Symbol.asyncDispose]()));
    if (sockets !== undefined) await rm(sockets, { recursive: true, force: true });
  };
  const logIn = async (machine: string): Promise<Shell> => {
    await shells.get(machine)?.[Symbol.asyncDispose]();
    const controlPath = sockets && join(sockets, String(machines.indexOf(machine)));
    const shell = await open({ machine, user, controlPath });
    shells.set(machine, shell);
    return shell;
  };
  for (const machine of machines) {
    try {
      await logIn(machine);
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw await close().then(() => error);
      const remedy = `\`ssh ${machine}\` must work, with --ssh-user or your SSH configuration`;
      host.stderr.write(`Warning: ${machine} is unreachable. ${remedy}:\n${error.message.replace(/^/gm, '  ')}\n`);
    }
  }
  return { shells, reconnect: logIn, [Symbol.asyncDispose]: close };
}

/** Records in the folder whether this machine needs SSH to reach the members, which must be running. */
export async function recordTunnel({ host, folder, sshUser, limits }: Site): Promise<void> {
  const { ssh, members } = folder.state;
  const attempts = members.map(async ({ clientUrl }) => {
    const socket = connect({ host: hostOf(clientUrl), port: portOf(clientUrl), lookup: systemResolver.lookup });
    const signal = AbortSignal.timeout(Math.max(limits.dialTimeoutMs, 1000));
    await once(socket, 'connect', { signal }).finally(() => socket.destroy());
  });
  const isDirect = (await Promise.allSettled(attempts)).some(({ status }) => status === 'fulfilled');
  const wanted = isDirect ? undefined : { user: sshUser };
  if (ssh?.user === wanted?.user) return;
  await folder.update({ ssh: wanted });
  host.stdout.write(
    isDirect
      ? 'This machine reaches the members directly, so the commands that use the folder no longer use SSH.\n'
      : 'This machine does not reach the client port of any member. From now on, `cluster`, `cert` and `doctor` use SSH.\n',
  );
}
