import { type Command, nameOf } from '../command-line/command.js';
import { type Flag, shownDefault } from '../command-line/flag.js';
import { commandTree } from './all-commands.js';
import { GLOBAL_FLAGS } from './global-flags.js';

const COMMON = 'Common flags';
/** Commands that are explained in full elsewhere. The reference points there instead of repeating their `--help`. */
const EXPLAINED_IN: Readonly<Record<string, string>> = {
  'backup restore': '[Back up and restore](../guides/back-up-and-restore.md)',
  'backup run': '[How backups work](backups.md)',
  'cert replace-ca': '[Replace the CA](../guides/tls.md#replace-the-ca)',
  clients: '[Who is connected](../guides/monitoring.md#who-is-connected)',
  'cluster deploy': '[cluster deploy](deploy.md)',
  'cluster remove': '[Remove a member](deploy.md#remove-a-member)',
  'cluster recover': '[Recover from a survivor](deploy.md#recover-from-a-survivor)',
  'cluster restart': '[Restart or reboot](deploy.md#restart-or-reboot)',
  'cluster restore': '[Restore the cluster](deploy.md#restore-the-cluster)',
  completion: '`kontikictl completion --help` for the line that each shell needs',
  doctor: '[Diagnosing a cluster](doctor.md)',
  history: '[Undo a change](../guides/undo-a-change.md)',
  'kv export': '[Export](import-export.md#export)',
  'kv import': '[What an import does](import-export.md#what-an-import-does)',
  'kv restore': '[Undo a change](../guides/undo-a-change.md#on-the-command-line)',
  'kv undo': '[Undo a change](../guides/undo-a-change.md#on-the-command-line)',
  'member rebuild': '[Rebuilding a member](membership.md#rebuilding-a-member)',
  'quota set': '[Quotas by prefix](quotas.md)',
};

/** Generates docs/reference/kontikictl.md from the table of commands. */
export function commandReference(): string {
  const { commands = [], groups = [] } = commandTree('kontikictl');
  // The everyday commands of the first group show all their flags in place.
  const common = commonFlags(commands.filter(({ group }) => group !== groups[0]));
  const described = new Map(common.map((flag) => [rowOf(flag), COMMON]));
  const sections = groups.flatMap((group) => {
    const listed = commands.filter((command) => command.group === group).toSorted(byName);
    return [
      `## ${group}`,
      ...listed.flatMap((command) => describe(command, [], group === groups[0] ? new Map() : described)),
    ];
  });
  return `${[
    '# Commands of kontikictl',
    '<!-- Generated from apps/ctl/src/commands: change the tables there, then run `vitest -u`. -->',
    'This page lists every command and flag. `kontikictl` has the commands of `etcdctl` and `etcdutl` 3.7, and\n' +
      '[adds its own](../../apps/ctl/README.md#beyond-etcds-tools). Some commands, such as `del` and `snapshot restore`,\n' +
      '[behave differently](../coming-from/etcd.md#differences-that-protect-you). A flag without a type is a boolean. The\n' +
      'guides and `--help` have examples.',
    '## Global flags',
    'Each global flag can also be set by an environment variable, such as `ETCDCTL_ENDPOINTS` for `--endpoints`.',
    flagTable(GLOBAL_FLAGS),
    `## ${COMMON}`,
    'Several commands share these flags. Each command lists the ones that it accepts, with `--s3-*` for all S3 flags.',
    flagTable(common),
    ...sections,
  ].join('\n\n')}\n`;
}

/** The flags that three or more commands have with one meaning. A name is there once, with its most frequent meaning. */
function commonFlags(commands: readonly Command[]): readonly Flag[] {
  const below = (command: Command): readonly Flag[] => [
    ...flagsOf(command),
    ...(command.commands ?? []).flatMap(below),
  ];
  const flags = commands.flatMap(below);
  const uses = (flag: Flag): number => flags.filter((other) => rowOf(other) === rowOf(flag)).length;
  const repeated = flags.filter((flag) => uses(flag) > 2).toSorted((a, b) => uses(a) - uses(b));
  return [...new Map(repeated.map((flag) => [flag.name, flag])).values()];
}

/**
 * The paragraphs about a command and its subcommands. Those without flags and details share a table.
 *
 * @param described  for the row of each flag, the heading below which it stands first; the command adds its own
 */
function describe(command: Command, parents: readonly string[], described: Map<string, string>): readonly string[] {
  const path = [...parents, nameOf(command)];
  const usage = usageOf(command, parents);
  const children = (command.commands ?? []).toSorted(byName);
  const rows = children.filter(isBrief).map((child) => [`\`${usageOf(child, path)}\``, escapeMarkdown(textOf(child))]);
  const sections = (): readonly string[] =>
    children.filter((child) => !isBrief(child)).flatMap((child) => describe(child, path, described));
  // A command that only groups others has nothing to add to their sections.
  const isOnlyGroup = children.length > 0 && rows.length === 0 && flagsOf(command).length === 0;
  if (isOnlyGroup && EXPLAINED_IN[path.join(' ')] === undefined) return sections();
  return [
    `### ${path.join(' ')}`,
    ...(command.load === undefined || usage === path.join(' ') ? [] : [`\`${usage}\``]),
    ...explain(command, EXPLAINED_IN[path.join(' ')]),
    ...describeFlags(flagsOf(command), path.join(' '), described),
    ...(rows.length === 0 ? [] : [table('Command', rows)]),
    ...sections(),
  ];
}

/** A table of the flags. Common ones are only named, and so are several that an earlier command has. */
function describeFlags(flags: readonly Flag[], heading: string, described: Map<string, string>): readonly string[] {
  const flagsBelow = (earlier: string): readonly Flag[] =>
    flags.filter((flag) => described.get(rowOf(flag)) === earlier);
  const links = [...new Set(described.values())].filter(
    (earlier) => flagsBelow(earlier).length > (earlier === COMMON ? 0 : 1),
  );
  const own = flags.filter((flag) => !links.flatMap(flagsBelow).includes(flag));
  const named = links.map((earlier) => {
    const link = `[${earlier}](#${earlier.toLowerCase().replaceAll(' ', '-')})`;
    return wrap(`${earlier === COMMON ? link : `Flags of ${link}`}: ${namesOf(flagsBelow(earlier))}.`);
  });
  for (const row of own.map(rowOf)) described.getOrInsert(row, heading);
  return [...(own.length === 0 ? [] : [flagTable(own)]), ...named];
}

/** A description of several lines keeps its layout. It follows the summary, unless both begin alike. */
function explain(command: Command, link: string | undefined): readonly string[] {
  const text = textOf(command);
  const sentence = (line: string): string => wrap(`${escapeMarkdown(line)}.`);
  if (link !== undefined) return [`${sentence(command.summary)}\nSee ${link}.`];
  if (!text.includes('\n')) return [sentence(text)];
  const repeatsSummary = text.split(' ')[0] === command.summary.split(' ')[0];
  return [...(repeatsSummary ? [] : [sentence(command.summary)]), codeBlock(text)];
}

function isBrief(command: Command): boolean {
  return !textOf(command).includes('\n') && command.commands === undefined && flagsOf(command).length === 0;
}

function usageOf({ use }: Command, parents: readonly string[]): string {
  return [...parents, use.replace(' [options]', '')].join(' ');
}

function textOf({ description, summary }: Command): string {
  return description?.trim() ?? summary;
}

function flagsOf({ flags = [], sharedFlags = [] }: Command): readonly Flag[] {
  return [...flags, ...sharedFlags].toSorted(byName);
}

function namesOf(flags: readonly Flag[]): string {
  return [...new Set(flags.map(({ name }) => `\`--${name.replace(/^s3-.*/, 's3-*')}\``))].join(', ');
}

function flagTable(flags: readonly Flag[]): string {
  return table('Flag', flags.toSorted(byName).map(cellsOf));
}

/** A flag as `--help` shows it: with its type after the name, and its default after the meaning. */
function cellsOf(flag: Flag): readonly string[] {
  const short = flag.short === undefined ? '' : `, \`-${flag.short}\``;
  const initial = shownDefault(flag);
  return [
    `\`--${flag.name}${flag.type === 'bool' ? '' : ` ${flag.type}`}\`${short}`,
    `${escapeMarkdown(flag.usage)}${initial === undefined ? '' : ` (default \`${initial}\`)`}`,
  ];
}

function rowOf(flag: Flag): string {
  return cellsOf(flag).join(' | ');
}

function table(subject: string, rows: readonly (readonly string[])[]): string {
  return [`| ${subject} | Meaning |`, '|---|---|', ...rows.map((cells) => `| ${cells.join(' | ')} |`)].join('\n');
}

function codeBlock(text: string): string {
  return ['```text', text, '```'].join('\n');
}

/** Breaks a paragraph into lines of at most 120 columns. */
function wrap(paragraph: string): string {
  return paragraph.replace(/(.{1,120})(?: |$)/g, '$1\n').trimEnd();
}

/** Text in which nothing is markup. */
function escapeMarkdown(text: string): string {
  return text.replace(/[<>|*_\\]/g, '\\$&').replace(/\.$/, '');
}

function byName(a: { readonly name: string } | Command, b: { readonly name: string } | Command): number {
  const [first, second] = [a, b].map((each) => ('use' in each ? nameOf(each) : each.name));
  return first! < second! ? -1 : 1;
}
