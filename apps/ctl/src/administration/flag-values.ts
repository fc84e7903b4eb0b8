import { parseLongDuration } from '@kontiki/daemon/flags';
import type { Purpose } from '@kontiki/daemon/tls';
import { DEFAULT_VALID_MS } from '../certificates/default-lifetimes.js';
import type { Flags } from '../command-line/flag.js';
import { badArguments } from '../process/exit.js';

const DAY_MS = 86_400_000;
const MAX_DAYS = 36_500;

/** Flags of all commands that say which cluster to connect to, and as whom. */
export const CONNECTION_FLAGS: readonly string[] = [
  ...['endpoints', 'cacert', 'cert', 'key', 'user', 'password', 'auth-jwt-token'],
  ...['discovery-srv', 'insecure-skip-tls-verify'],
];

/** Days, or a duration as in other flags. @throws Exit */
export function spanOf(flags: Flags, name: string, leastMs: number): number {
  const text = flags.text(name);
  const ms = parseLongDuration(text);
  if (ms !== undefined && ms >= leastMs && ms <= MAX_DAYS * DAY_MS) return ms;
  throw badArguments(`--${name} must be a time such as 90d or 12h, from ${leastMs / 1000}s to ${MAX_DAYS}d`);
}

/** @throws Exit */
export function lifetimeOf(flags: Flags, defaultMs: number = DEFAULT_VALID_MS): number {
  return flags.isSet('valid-for') ? spanOf(flags, 'valid-for', 2000) : defaultMs;
}

/** @throws Exit */
export function usagesOf(flags: Flags, name: string): readonly Purpose[] {
  return flags.list(name).map((usage) => {
    if (usage === 'client' || usage === 'server') return usage;
    throw badArguments(`--${name} takes client and server, not ${JSON.stringify(usage)}`);
  });
}

/** @throws Exit if one of the flags is given, where it would have no effect */
export function refuseFlags(flags: Flags, names: readonly string[], reason: string): void {
  const name = names.find((each) => flags.isSet(each));
  if (name !== undefined) throw badArguments(`--${name} cannot be used here: ${reason}`);
}
