import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Invocation } from '../../command-line/command.js';
import type { Service } from '../plan/model.js';
import { RemoteShell } from '../remote/remote-shell.js';
import { UnreachableError } from '../remote/ssh.js';

export interface Machines extends AsyncDisposable {
  /** By machine. */
  readonly shells: ReadonlyMap<string, RemoteShell>;
}

/** Logs in to one machine after the other, because each may ask a question. Those that are unreachable get no shell. */
export async function connect({ flags, host }: Invocation, services: readonly Service[]): Promise<Machines> {
  const shells = new Map<string, RemoteShell>();
  // OpenSSH for Windows cannot share a connection.
  const sockets = process.platform === 'win32' ? undefined : await mkdtemp(join(tmpdir(), 'kontiki-'));
  const close = async (): Promise<void> => {
    await Promise.all([...shells.values()].map((shell) => shell[Symbol.asyncDispose]()));
    if (sockets !== undefined) await rm(sockets, { recursive: true, force: true });
  };
  const machines = [...new Set(services.map(({ machine }) => machine))];
  host.stdout.write(`Inspecting ${machines.join(', ')}\n`);
  await host.stdout.flushed();
  for (const [i, machine] of machines.entries()) {
    const askPassword = (prompt: string): Promise<string> => host.stdin.askSecret(prompt, 'stderr');
    try {
      const controlPath = sockets && join(sockets, String(i));
      shells.set(machine, await RemoteShell.open(machine, { user: flags.text('ssh-user'), controlPath, askPassword }));
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw await close().then(() => error);
      const remedy = `\`ssh ${machine}\` must work, with --ssh-user or your SSH configuration`;
      host.stderr.write(`Warning: ${machine} is unreachable. ${remedy}:\n${error.message.replace(/^/gm, '  ')}\n`);
    }
  }
  return { shells, [Symbol.asyncDispose]: close };
}
