import { type Command, nameOf } from '../command-line/command.js';
import { type Flag, shownDefault } from '../command-line/flag.js';
import { GLOBAL_FLAGS } from './global-flags.js';
import { commandTree } from './tree.js';

/** Generates docs/reference/kontikictl.md from the table of commands. */
export function commandReference(): string {
  const { commands = [], groups = [] } = commandTree('kontikictl');
  const sections = groups.flatMap((group) => {
    const listed = commands.filter((command) => command.group === group).toSorted(byName);
    return ['', `## ${group}`, ...listed.flatMap((command) => describe(command, []))];
  });
  return `${[
    '# Commands of kontikictl',
    '',
    '<!-- Generated from apps/ctl/src/commands: change the tables there, then run `vitest -u`. -->',
    '',
    'Commands, flags and output are those of `etcdctl` and `etcdutl` 3.7;',
    '[what it has beyond them](../../apps/ctl/README.md#beyond-etcds-tools).',
    '',
    '## Global flags',
    '',
    'Each has an environment variable: `ETCDCTL_ENDPOINTS` for `--endpoints`.',
    '',
    ...flagTable(GLOBAL_FLAGS),
    ...sections,
  ].join('\n')}\n`;
}

/** The lines about a command and its subcommands. */
function describe(command: Command, parents: readonly string[]): readonly string[] {
  const { use, summary, description, examples, flags = [], sharedFlags = [], commands = [] } = command;
  const path = [...parents, nameOf(command)];
  const text = description?.trim() ?? summary;
  const isPlain = !text.includes('\n');
  return [
    '',
    `### ${path.join(' ')}`,
    '',
    wrap(`${escapeMarkdown(isPlain ? text : summary)}.`),
    ...(command.load === undefined ? [] : ['', '```text', [...parents, use].join(' '), '```']),
    ...(isPlain ? [] : ['', '```text', text, '```']),
    ...(examples === undefined ? [] : ['', '```text', examples.replace(/^\n+|\s+$/g, ''), '```']),
    ...(flags.length + sharedFlags.length === 0 ? [] : ['', ...flagTable([...flags, ...sharedFlags])]),
    ...commands.toSorted(byName).flatMap((child) => describe(child, path)),
  ];
}

function flagTable(flags: readonly Flag[]): readonly string[] {
  const rows = flags.toSorted(byName).map((flag) => {
    const short = flag.short === undefined ? '' : `, \`-${flag.short}\``;
    const initial = shownDefault(flag);
    return `| \`--${flag.name}\`${short} | ${flag.type} | ${initial === undefined ? '' : `\`${initial}\``} | ${escapeMarkdown(flag.usage)} |`;
  });
  return ['| Flag | Type | Default | Meaning |', '|---|---|---|---|', ...rows];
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
