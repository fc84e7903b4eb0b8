import type { Run } from '../../command-line/command.js';
import { toText } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { withLongSession } from '../with-session.js';
import { checkKept, confirmKept, hold, whileHolding } from './holding.js';

/** The share of the TTL that a command has to exit before it is killed. */
const GRACE_SHARE = 0.1;
const MAX_GRACE_MS = 5000;
/** Time to find and kill the processes of a command after that. */
const KILL_MS = 100;

export const lock: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, ...command] = args;
  if (name === undefined) throw badArguments('lock takes a lock name argument and an optional command to execute');
  const ttlSeconds = flags.number('ttl');
  const graceMs = Math.min(Math.max(ttlSeconds, 1) * 1000 * GRACE_SHARE, MAX_GRACE_MS);
  await withLongSession(invocation, async (connected) => {
    const { signal: interrupted, stop } = interruption(host);
    await whileHolding(connected, { name, ttlSeconds, marginMs: graceMs + KILL_MS, interrupted }, async (held) => {
      if (command.length === 0) return hold(held, connected, interrupted);
      const { key, createRevision, lost } = held;
      checkKept(lost);
      const env = { ETCD_LOCK_KEY: toText(key), ETCD_LOCK_REV: String(createRevision) };
      const options = { stop: { signal: lost, graceMs }, isGuarded: true };
      const code = await host.execute(command, env, options).catch((error: Error) => {
        throw new Exit(ExitCode.Error, error.message);
      });
      await confirmKept(held, connected);
      if (code !== 0) throw new Exit(code, `exit status ${code}`);
    }).finally(stop);
  });
};
