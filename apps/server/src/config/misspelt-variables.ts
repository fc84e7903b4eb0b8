import { envName, type FlagName, flagNames } from '@kontiki/daemon/settings';
import { editDistance } from '@kontiki/std';
import { type Environment, PREFIXES } from './environment.js';

/**
 * The variables that no flag reads, and that differ from one of this flag in case, in separators and in at most one
 * letter. Hints allow more, but two letters already lead from `ETCD_WAL_DIR` to `ETCD_SSL_DIR`.
 */
export function misspeltVariables(env: Environment, name: FlagName): { typed: string; meant: string }[] {
  const candidates = Object.keys(env).filter((typed) => PREFIXES.some((each) => typed.toUpperCase().startsWith(each)));
  return PREFIXES.map((prefix) => envName(prefix, name)).flatMap((meant) =>
    candidates
      .filter((typed) => editDistance(lettersOf(typed), lettersOf(meant), { swaps: true }) <= 1 && !isRead(typed, env))
      .map((typed) => ({ typed, meant })),
  );
}

function lettersOf(variable: string): string {
  return variable
    .toUpperCase()
    .replace(/[^A-Z\d]/g, '')
    .replace(/DIRECTORY$/, 'DIR');
}

/** Windows ignores the case of names. */
function isRead(variable: string, env: Environment): boolean {
  const upper = variable.toUpperCase();
  const isKnown = flagNames().some((name) => PREFIXES.some((prefix) => envName(prefix, name) === upper));
  return isKnown && env[upper] === env[variable];
}
