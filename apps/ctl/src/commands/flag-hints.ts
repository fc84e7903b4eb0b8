import { findMisspelt } from '@kontiki/std';
import { nameOf, type ResolvedCommand } from '../command-line/command.js';
import type { Flags } from '../command-line/flag.js';
import type { InvalidFlag } from '../command-line/parse.js';

/** How to call the commands that run another program, whose name follows their first argument. */
const RUNNERS: Readonly<Record<string, string>> = { lock: 'lock NAME -- COMMAND', watch: 'watch KEY -- COMMAND' };

const EXPIRY_FLAGS: readonly string[] = ['--ttl', '--expire', '--ex'];

export const EXPIRY_HINT: string =
  'a key expires with its lease: get an ID from "%s lease grant SECONDS", then run "%s put KEY VALUE --lease=ID"';

/** Flags of other tools, by the name of the flag that does the same here. */
const EQUIVALENTS: Readonly<Record<string, readonly string[]>> = {
  prefix: ['-r', '-R', '--recursive', '--recurse'],
  'write-out': ['-o', '--output', '--format'],
  endpoints: ['--host', '--server', '--url', '--peers'],
  user: ['-u', '--username'],
  cacert: ['--ca-file'],
  cert: ['--cert-file'],
  key: ['--key-file'],
  rev: ['--revision'],
};

/**
 * The cause and the remedy for a flag that was rejected. `%s` stands for the program. The user's words are not repeated,
 * because they may contain a password.
 */
export function flagHint(resolved: ResolvedCommand, { word, args }: InvalidFlag, flags: Flags): string | undefined {
  const separator = separatorHint(resolved, args);
  const path = pathBelowProgram(resolved);
  // The second argument of `watch` may also be the end of a range, so its own flags are considered first.
  if (separator !== undefined && path === 'lock') return separator;
  const isLong = word.startsWith('--');
  const typed = isLong ? word.split('=', 1)[0]! : word.slice(0, 2);
  if ((isLong ? flags.find(typed.slice(2)) : flags.findShort(typed.slice(1))) !== undefined) return undefined;
  if (path === 'put' && EXPIRY_FLAGS.includes(typed)) return EXPIRY_HINT;
  if (path === 'lease grant' && EXPIRY_FLAGS.includes(typed)) return 'the TTL is an argument: "%s lease grant SECONDS"';
  if (path === 'put' && /^-[\d.]|^---/.test(word))
    return 'a value that begins with "-" is read as a flag, except after "--": "%s put -- KEY VALUE"';
  const names = [...flags.all].map(({ name }) => name);
  const meant = names.find((name) => EQUIVALENTS[name]?.includes(typed)) ?? findMisspelt(typed.slice(2), names);
  return meant === undefined ? separator : `did you mean --${meant}?`;
}

/**
 * The remedy for a flag that was meant for the program that `lock` or `watch` runs.
 * @param args  the arguments before the flag
 */
export function separatorHint(resolved: ResolvedCommand, args: readonly string[]): string | undefined {
  const path = pathBelowProgram(resolved);
  const call = RUNNERS[path];
  if (call === undefined || args.length < 2) return undefined;
  return `${path} reads all flags before "--" as its own; to pass them to a command, run "%s ${call}"`;
}

function pathBelowProgram({ parents, command }: ResolvedCommand): string {
  return [...parents, command].slice(1).map(nameOf).join(' ');
}
