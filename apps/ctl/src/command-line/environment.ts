import { decodeSecret } from '@kontiki/daemon/flags';
import { Exit, ExitCode } from '../process/exit.js';
import type { Log } from '../process/log.js';
import type { Flag, Flags } from './flag.js';

const PREFIX = 'ETCDCTL_';
/** A user may be given as `name:password`. */
const MAY_BE_SECRET = /PASS|PWD|SECRET|TOKEN|USER/;
/** Their variables are often filled from a file with its final newline, as by a Kubernetes Secret. */
const CREDENTIAL_FLAGS: readonly string[] = ['user', 'password', 'auth-jwt-token'];

export function variableOf({ name }: Flag): string {
  return `${PREFIX}${name.toUpperCase().replaceAll('-', '_')}`;
}

/**
 * Gives flags that were not set the values of their environment variables. One that is no value of its flag changes nothing.
 *
 * @param known  other variables with the prefix that mean something
 * @throws Exit when a flag and its variable are both set
 */
export function applyEnvironment(
  flags: Flags,
  from: readonly Flag[],
  env: Readonly<Record<string, string | undefined>>,
  known: readonly string[],
  log: Log,
): void {
  const byVariable = new Map(from.map((flag) => [variableOf(flag), flag]));
  const shadowed = new Set([...byVariable].filter(([, { name }]) => flags.isSet(name)).map(([variable]) => variable));
  for (const [variable, flag] of byVariable) {
    const value = env[variable];
    if (value === undefined || value === '' || shadowed.has(variable)) continue;
    flags.set(flag, CREDENTIAL_FLAGS.includes(flag.name) ? decodeSecret(value) : value);
  }
  for (const [variable, value = ''] of Object.entries(env)) {
    if (shadowed.has(variable)) {
      const sentence = `Error: ${variable} and --${byVariable.get(variable)!.name} are both set: leave out one of them`;
      log.write('fatal', SHADOWED, { 'environment-variable': variable }, sentence);
      throw new Exit(ExitCode.Error);
    }
    const isUsed = known.includes(variable) || (byVariable.has(variable) && value !== '');
    if (variable.startsWith(PREFIX) && !isUsed) {
      const shown = value !== '' && MAY_BE_SECRET.test(variable) ? '<hidden>' : value;
      log.write('warn', 'unrecognized environment variable', { 'environment-variable': `${variable}=${shown}` });
    }
  }
}

const SHADOWED =
  'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))';
