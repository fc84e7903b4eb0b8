import { rpc } from '@kontiki/proto';
import { type Command, inheritedFlags, localFlags, nameOf, type ResolvedCommand } from '../../command-line/command.js';
import { findCommand } from '../../command-line/find.js';
import { type Flag, Flags } from '../../command-line/flag.js';
import { parseArguments } from '../../command-line/parse.js';
import type { Host } from '../../host.js';
import { prefixEnd } from '../../prefix-end.js';
import { toBytes, toText } from '../../text.js';
import { withSession } from '../with-session.js';

/** What the shell should do with the candidates: bits that cobra's scripts know too. */
const DIRECTIVE = { default: 0, noSpace: 2, noFiles: 4 } as const;

/** Commands whose first argument is a key. */
const KEY_COMMANDS: ReadonlySet<string> = new Set(['get', 'put', 'del', 'watch']);
const KEY_TIMEOUT = '1s';
const MAX_KEYS = 1000;

interface Candidates {
  readonly lines: readonly string[];
  readonly directive: number;
}

/** Prints what the last of the words may become. */
export async function complete(root: Command, words: readonly string[], host: Host): Promise<void> {
  const { lines, directive } = await candidatesFor(root, words, host).catch(() => ({ lines: [], directive: 0 }));
  host.stdout.write([...lines, `:${directive}\n`].join('\n'));
}

async function candidatesFor(root: Command, words: readonly string[], host: Host): Promise<Candidates> {
  const word = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  const { resolved, words: rest } = findCommand(root, before);
  const known = [...inheritedFlags(resolved), ...localFlags(resolved)];
  const open = flagWithoutValue(before.at(-1), known);
  if (open !== undefined) return { lines: open.choices ?? [], directive: open.choices ? DIRECTIVE.noFiles : 0 };
  if (word.startsWith('-')) {
    const lines = known.map(({ name, usage }) => `--${name}\t${usage}`);
    return { lines: lines.filter((line) => line.startsWith(word)), directive: DIRECTIVE.noFiles };
  }
  const { command } = resolved;
  if (command.commands !== undefined) {
    const lines = command.commands.map((each) => `${nameOf(each)}\t${each.summary}`);
    return { lines: lines.filter((line) => line.startsWith(word)), directive: DIRECTIVE.noFiles };
  }
  const flags = new Flags(known);
  const parsed = parseArguments(rest, flags);
  const isKey = KEY_COMMANDS.has(nameOf(command)) && 'args' in parsed && parsed.args.length === 0;
  return isKey ? keysFor(word, resolved, flags, host) : { lines: [], directive: DIRECTIVE.default };
}

function flagWithoutValue(word: string | undefined, known: readonly Flag[]): Flag | undefined {
  return known.find(({ name, short, type }) => type !== 'bool' && (word === `--${name}` || word === `-${short}`));
}

/** The keys that begin with the word, up to their next slash. */
async function keysFor(word: string, command: ResolvedCommand, flags: Flags, host: Host): Promise<Candidates> {
  const prefix = toBytes(word);
  const found = new Set<string>();
  const timeout = flags.find('command-timeout');
  if (timeout !== undefined) flags.set(timeout, KEY_TIMEOUT);
  await withSession({ args: [], flags, host, command }, async ({ session, limited }) => {
    const key = word === '' ? Uint8Array.of(0) : prefix;
    const request = { key, rangeEnd: prefixEnd(prefix), keysOnly: true, serializable: true, limit: MAX_KEYS };
    const { kvs } = await session.call(rpc.KVDefinition.methods.range, request, limited);
    for (const kv of kvs) {
      const text = toText(kv.key);
      const slash = text.indexOf('/', word.length);
      found.add(slash < 0 ? text : text.slice(0, slash + 1));
    }
  });
  const lines = [...found].filter((key) => !/[\t\n]/.test(key));
  return { lines, directive: DIRECTIVE.noFiles | (lines.some((key) => key.endsWith('/')) ? DIRECTIVE.noSpace : 0) };
}
