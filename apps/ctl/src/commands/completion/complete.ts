import { type Command, inheritedFlags, localFlags, nameOf } from '../../command-line/command.js';
import { findCommand } from '../../command-line/find.js';
import { type Flag, Flags } from '../../command-line/flag.js';
import { parseArguments } from '../../command-line/parse.js';
import type { Host } from '../../process/host.js';
import { keyNames } from './keys.js';

/** What the shell should do with the candidates: bits that cobra's scripts know too. */
const DIRECTIVE = { default: 0, noSpace: 2, noFiles: 4 } as const;

interface Candidates {
  readonly lines: readonly string[];
  readonly directive: number;
}

const FILES: Candidates = { lines: [], directive: DIRECTIVE.default };

/** Prints what the last of the words may become. */
export async function complete(root: Command, words: readonly string[], host: Host): Promise<void> {
  const { lines, directive } = await candidatesFor(root, words, host).catch(() => FILES);
  host.stdout.write([...lines, `:${directive}\n`].join('\n'));
}

async function candidatesFor(root: Command, words: readonly string[], host: Host): Promise<Candidates> {
  const word = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  const { resolved, words: rest } = findCommand(root, before);
  const known = [...inheritedFlags(resolved), ...localFlags(resolved)];
  const flags = new Flags(known);
  // A last flag that lacks its value is a problem here, but all flags before it are read.
  const parsed = parseArguments(rest, flags);
  const keys = async (typed: string): Promise<readonly string[]> =>
    (await keyNames(typed, { args: [], flags, host, command: resolved })).filter((key) => !/[\t\n]/.test(key));
  const [, assigned = '', name, typed = word] = /^((--[^=]+)=)(.*)$/s.exec(word) ?? [];
  const open = flagWithValue(name ?? before.at(-1), known);
  if (open !== undefined) {
    const values = open.takesKey ? await keys(typed) : open.choices?.filter((choice) => choice.startsWith(typed));
    return values === undefined ? FILES : only(values.map((value) => assigned + value));
  }
  if (word.startsWith('-') && !before.includes('--'))
    return only(known.map(({ name, usage }) => `--${name}\t${usage}`).filter((line) => line.startsWith(word)));
  const { command } = resolved;
  if (command.commands !== undefined) {
    const lines = command.commands.map((each) => `${nameOf(each)}\t${each.summary}`);
    return only(lines.filter((line) => line.startsWith(word)));
  }
  return command.takesKey && 'args' in parsed && parsed.args.length === 0 ? only(await keys(word)) : FILES;
}

function flagWithValue(word: string | undefined, known: readonly Flag[]): Flag | undefined {
  return known.find(({ name, short, type }) => type !== 'bool' && (word === `--${name}` || word === `-${short}`));
}

/** These and no files. The user goes on typing behind a folder. */
function only(lines: readonly string[]): Candidates {
  const hasFolder = lines.some((line) => line.endsWith('/') && !line.includes('\t'));
  return { lines, directive: DIRECTIVE.noFiles | (hasFolder ? DIRECTIVE.noSpace : 0) };
}
