import { editDistance } from '@kontiki/std';
import { type Command, nameOf, pathOf, type ResolvedCommand, withoutAdditions } from './command.js';

const MAX_EDITS = 2;

/** Words of shells, etcdctl 2, Consul and Redis, with the command lines that do the same here. */
const EQUIVALENTS: readonly (readonly [words: readonly string[], lines: readonly string[]])[] = [
  [['get', 'cat', 'read', 'show'], ['get']],
  [['put', 'set', 'write', 'mk', 'create', 'update', 'add'], ['put']],
  [['del', 'rm', 'delete', 'remove', 'unset'], ['del']],
  [['rmdir'], ['del --prefix']],
  [
    ['ls', 'list', 'keys', 'dir', 'scan'],
    ['tree', 'get --prefix --keys-only'],
  ],
  [['load'], ['kv import']],
  [['dump'], ['kv export', 'snapshot save']],
  [
    ['status', 'info', 'stats'],
    ['endpoint status', 'doctor'],
  ],
  [['health', 'cluster-health', 'ping'], ['endpoint health']],
  [['members', 'nodes'], ['member list']],
  [['ttl'], ['lease timetolive']],
  [['expire'], ['lease grant']],
  [['tail', 'subscribe', 'monitor', 'exec-watch'], ['watch']],
];

/** Groups whose name other tools use for commands that are elsewhere here, as in `consul kv get`. */
const BORROWED_GROUPS: Readonly<Record<string, RegExp>> = {
  kv: /^(get|put|del|tree|watch)/,
  cluster: /^(endpoint|member)/,
};

/** Names of subcommands that mean the same. Each group has at most one of a row. */
const SYNONYMS: readonly (readonly string[])[] = [
  ['list', 'ls'],
  ['delete', 'remove', 'del', 'rm'],
  ['add', 'grant', 'create', 'new'],
  ['get', 'show', 'describe'],
  ['timetolive', 'ttl'],
  ['keep-alive', 'renew', 'refresh'],
  ['passwd', 'password'],
];

/**
 * The commands that may have been meant by a word that is no subcommand of a group: its equivalents in other tools, or
 * else the commands of that name further down, or else those with a similar spelling.
 *
 * @returns command lines relative to the group; one outside of it begins with the name of the program
 */
export function suggestions(group: ResolvedCommand, word: string): readonly string[] {
  const typed = word.toLowerCase();
  const commands = group.command.commands ?? [];
  const candidates = [equivalents(group, typed), nested(commands, typed), similar(group.command, typed)];
  return candidates.find((lines) => lines.length > 0) ?? [];
}

function equivalents({ command, parents: [root] }: ResolvedCommand, typed: string): readonly string[] {
  const lines = EQUIVALENTS.find(([words]) => words.includes(typed))?.[1] ?? [];
  if (root === undefined) return lines;
  const synonyms = SYNONYMS.find((words) => words.includes(typed)) ?? [];
  const own = (command.commands ?? []).map(nameOf).filter((name) => synonyms.includes(name));
  if (own.length > 0) return own;
  const isBorrowed = BORROWED_GROUPS[nameOf(command)]?.test(lines[0] ?? '') === true;
  return isBorrowed ? lines.map((line) => `${nameOf(root)} ${line}`) : [];
}

function nested(groups: readonly Command[], typed: string): readonly string[] {
  return groups.flatMap((group) =>
    (group.commands ?? [])
      .filter((command) => nameOf(command) === typed)
      .map((command) => pathOf({ command, parents: [group] })),
  );
}

/** The commands that begin with the word, and those that are few typing mistakes away. */
function similar({ commands = [], isAddition }: Command, typed: string): readonly string[] {
  const close = commands.filter((command) => {
    const name = nameOf(command).toLowerCase();
    // etcdctl's commands keep its limit. Two edits turn any short word into `du` or `kv`.
    const maxEdits = isAddition || command.isAddition ? Math.min(MAX_EDITS, typed.length - 2) : MAX_EDITS;
    return name.startsWith(typed) || editDistance(typed, name) <= maxEdits;
  });
  return withoutAdditions(close).map(nameOf);
}
