import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Invocation } from '../../command-line/command.js';
import type { Service } from '../plan/model.js';
import { RemoteShell } from '../remote/remote-shell.js';
import { type SshTarget, UnreachableError } from '../remote/ssh.js';

export interface Machines<Shell = RemoteShell> extends AsyncDisposable {
  /** By machine. */
  readonly shells: ReadonlyMap<string, Shell>;
}

/** Opens a root shell on the machines of these services. Those that are unreachable get none. */
export async function connect(invocation: Invocation, services: readonly Service[]): Promise<Machines> {
  const { host } = invocation;
  const machines = [...new Set(services.map(({ machine }) => machine))];
  if (machines.length > 0) host.stdout.write(`Inspecting ${machines.join(', ')}\n`);
  await host.stdout.flushed();
  let lastPassword = '';
  return logInToAll(invocation, machines, (target) => {
    // Machines usually share the password, so the last one is tried first.
    let untried = lastPassword;
    const askPassword = async (prompt: string): Promise<string> => {
      lastPassword = untried || (await host.stdin.askSecret(prompt, 'stderr'));
      untried = '';
      return lastPassword;
    };
    return RemoteShell.open(target.machine, { ...target, askPassword, report: (text) => host.stderr.write(text) });
  });
}

/** Logs in to one machine after the other, because each may ask a question. It warns of those that are unreachable. */
export async function logInToAll<Shell extends AsyncDisposable>(
  { flags, host }: Invocation,
  machines: readonly string[],
  open: (target: SshTarget) => Promise<Shell>,
): Promise<Machines<Shell>> {
  const shells = new Map<string, Shell>();
  // OpenSSH for Windows cannot share a connection.
  const sockets = process.platform === 'win32' ? undefined : await mkdtemp(join(tmpdir(), 'kontiki-'));
  const close = async (): Promise<void> => {
    await Promise.all([...shells.values()].map((shell) => shell[Symbol.asyncDispose]()));
    if (sockets !== undefined) await rm(sockets, { recursive: true, force: true });
  };
  for (const [i, machine] of machines.entries()) {
    try {
      const controlPath = sockets && join(sockets, String(i));
      shells.set(machine, await open({ machine, user: flags.text('ssh-user'), controlPath }));
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw await close().then(() => error);
      const remedy = `\`ssh ${machine}\` must work, with --ssh-user or your SSH configuration`;
      host.stderr.write(`Warning: ${machine} is unreachable. ${remedy}:\n${error.message.replace(/^/gm, '  ')}\n`);
    }
  }
  return { shells, [Symbol.asyncDispose]: close };
}
