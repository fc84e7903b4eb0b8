import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import { Candidacy } from '../../session/candidacy.js';
import { toBytes } from '../../text.js';
import { type Connected, exitWith, withSession } from '../with-session.js';
import { interruption } from './interruption.js';

export const lock: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, ...command] = args;
  if (name === undefined) throw badArguments('lock takes a lock name argument and an optional command to execute');
  await withSession(invocation, async (connected) => {
    const interrupted = interruption(host);
    const ttlSeconds = flags.number('ttl');
    const candidacy = await Candidacy.create(connected.session, host, { name, ttlSeconds }).catch(exitWith());
    try {
      await candidacy.waitUntilOldest(interrupted.signal).catch(exitWith());
      if (command.length > 0) {
        const env = { ETCD_LOCK_KEY: candidacy.key, ETCD_LOCK_REV: String(candidacy.revision) };
        const code = await host.execute(command, env).catch((error: Error) => {
          throw new Exit(ExitCode.Error, error.message);
        });
        if (code !== 0) throw new Exit(code, `exit status ${code}`);
      } else await hold(candidacy, connected, interrupted.signal);
    } finally {
      interrupted.stop();
      await candidacy.release().catch(() => undefined);
    }
  });
};

/** Prints the key, and keeps it until the user ends the program. @throws Exit when the lease has ended before */
export async function hold(candidacy: Candidacy, { session, print }: Connected, signal: AbortSignal): Promise<void> {
  const request = { key: toBytes(candidacy.key) };
  const response = await session.call(rpc.KVDefinition.methods.range, request).catch(exitWith());
  if (response.kvs.length === 0) throw new Exit(ExitCode.Error, 'lock lost on init');
  print.show('get', { response });
  const ended = new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
  const isLost = await Promise.race([ended.then(() => false), candidacy.lost.then(() => true)]);
  if (isLost) throw new Exit(ExitCode.Error, 'session expired');
}
