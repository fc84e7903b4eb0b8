/*
 * Hints for key commands that succeed, but probably do not do what a person meant. They need no further request.
 */
import type { Invocation } from '../../command-line/command.js';

/** A prefix that needs no quotes in any shell, and is no flag. */
const PLAIN_PREFIX = /^[\w/][\w./:-]*$/;

/**
 * For a key that may have been meant as a folder or a pattern. The remedy only lists keys, also for `del`, because a
 * prefix can match more than the pattern.
 * @param evenIfPlain  whether a key that looks like neither gets a hint too
 */
export function prefixHint(
  { args, flags }: Pick<Invocation, 'args' | 'flags'>,
  evenIfPlain = false,
): string | undefined {
  const [key] = args;
  if (key === undefined || args.length > 1 || (flags.find('from-key') && flags.isOn('from-key'))) return undefined;
  const prefix = key.split('*', 1)[0]!;
  const word = prefix === '' ? "''" : PLAIN_PREFIX.test(prefix) ? prefix : 'PREFIX';
  const remedy = `--prefix selects all keys that begin with a text, as in "%s get ${word} --prefix --keys-only"`;
  if (prefix !== key) return `"*" is an ordinary character in a key; ${remedy}`;
  const isMeant = !flags.isOn('prefix') && (evenIfPlain || key.endsWith('/'));
  return isMeant ? `this names exactly one key, not a folder; ${remedy}` : undefined;
}

/** As etcdctl does, `put` ignores all arguments after the value. They are not repeated, because they may be a secret. */
export function extraWordsHint(args: readonly string[]): string | undefined {
  if (args.length <= 2) return undefined;
  const stored = 'only the first word after the key was stored';
  return /^(?:ex|px)$/i.test(args[2]!)
    ? `${stored}, and it does not expire: get an ID from "%s lease grant SECONDS", then run "%s put KEY VALUE --lease=ID"`
    : `${stored}; put a value with spaces in quotes: "%s put KEY 'TWO WORDS'"`;
}
