import { quote } from '../formats/go/quote.js';
import type { Flag, Flags } from './flag.js';

/** The arguments that are no flags, or what is wrong with one that is. */
export type ParsedArguments = { readonly args: readonly string[] } | InvalidFlag;

export interface InvalidFlag {
  readonly problem: string;
  /** As it was typed. */
  readonly word: string;
  /** The arguments before it. */
  readonly args: readonly string[];
}

/**
 * Reads flags wherever they stand before a `--`, by the rules that etcdctl's users know: `--name value`, `--name=value`, `-w json`,
 * `-wjson`, `-w=json`; a switch takes a value only behind `=`.
 */
export function parseArguments(words: readonly string[], flags: Flags): ParsedArguments {
  const args: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === '--') return { args: [...args, ...words.slice(at + 1)] };
    if (!word.startsWith('-') || word === '-') {
      args.push(word);
      continue;
    }
    const read = word.startsWith('--') ? readLong(word, words[at + 1], flags) : readShorts(word, words[at + 1], flags);
    if ('problem' in read) return { ...read, word, args };
    if (read.tookNext) at++;
  }
  return { args };
}

type Read = { readonly tookNext: boolean } | { readonly problem: string };

function readLong(word: string, next: string | undefined, flags: Flags): Read {
  const equals = word.indexOf('=');
  const name = word.slice(2, equals < 0 ? undefined : equals);
  if (name === '' || name.startsWith('-')) return { problem: `bad flag syntax: ${word}` };
  const flag = flags.find(name);
  if (flag === undefined) return { problem: `unknown flag: --${name}` };
  if (equals >= 0) return assign(flag, word.slice(equals + 1), flags, false);
  if (flag.type === 'bool') return assign(flag, 'true', flags, false);
  return next === undefined ? { problem: `flag needs an argument: --${name}` } : assign(flag, next, flags, true);
}

function readShorts(word: string, next: string | undefined, flags: Flags): Read {
  for (let at = 1; at < word.length; at++) {
    const letter = word[at]!;
    const rest = word.slice(at + 1);
    const flag = flags.findShort(letter);
    if (flag === undefined) return { problem: `unknown shorthand flag: ${quoteLetter(letter)} in -${word.slice(at)}` };
    if (rest.length > 1 && rest.startsWith('=')) return assign(flag, rest.slice(1), flags, false);
    if (flag.type !== 'bool') {
      if (rest !== '') return assign(flag, rest, flags, false);
      const problem = `flag needs an argument: ${quoteLetter(letter)} in -${word.slice(at)}`;
      return next === undefined ? { problem } : assign(flag, next, flags, true);
    }
    const read = assign(flag, 'true', flags, false);
    if ('problem' in read) return read;
  }
  return { tookNext: false };
}

function assign(flag: Flag, text: string, flags: Flags, tookNext: boolean): Read {
  const problem = flags.set(flag, text);
  if (problem === undefined) return { tookNext };
  const name = flag.short === undefined ? `--${flag.name}` : `-${flag.short}, --${flag.name}`;
  return { problem: `invalid argument ${quote(text)} for ${quote(name)} flag: ${problem}` };
}

function quoteLetter(letter: string): string {
  return `'${quote(letter).slice(1, -1).replace("'", "\\'")}'`;
}
