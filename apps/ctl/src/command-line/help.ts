import { type Command, inheritedFlags, localFlags, nameOf, pathOf, type ResolvedCommand } from './command.js';
import { type Flag, shownDefault } from './flag.js';

const MIN_NAME_WIDTH = 11;
/** What the type of a flag is called; a switch has none. */
const TYPE_NAMES: Readonly<Record<Flag['type'], string>> = {
  bool: '',
  string: ' string',
  strings: ' strings',
  stringArray: ' stringArray',
  int: ' int',
  uint: ' uint',
  duration: ' duration',
};

/** The whole help of a command. */
export function helpText(resolved: ResolvedCommand): string {
  const { command, parents } = resolved;
  const root = nameOf(parents[0] ?? command);
  const about = (command.description ?? command.summary).trimEnd();
  const options = `Use "${root} options" for a list of global command-line options (applies to all commands).`;
  return `${about}\n\n${usageText(resolved)}${options}\n`;
}

/** How a command is called: behind a mistake, and within its help. */
export function usageText(resolved: ResolvedCommand): string {
  const { command, parents } = resolved;
  const path = pathOf(resolved);
  const sections = [`Usage:${usageLines(resolved)}`];
  if (command.examples !== undefined) sections.push(`Examples:\n${command.examples}`);
  if (command.commands !== undefined) sections.push(...commandLists(command));
  if (parents.length > 0) sections.push(`Flags:\n${flagLines(localFlags(resolved))}`);
  const shared = inheritedFlags({ ...resolved, parents: parents.slice(1) });
  if (shared.length > 0) sections.push(`Global Flags:\n${flagLines(shared)}`);
  if (command.commands !== undefined) {
    sections.push(`Use "${path} [command] --help" for more information about a command.`);
  }
  return `${sections.join('\n\n')}\n`;
}

/** One line for each flag, in the order of their names, their descriptions below each other. */
export function flagLines(flags: readonly Flag[]): string {
  const names = new Map(flags.map((flag) => [flag, flagName(flag)]));
  const width = Math.max(...[...names.values()].map(({ length }) => length));
  return flags
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((flag) => {
      const initial = shownDefault(flag);
      return `${names.get(flag)!.padEnd(width)}   ${flag.usage}${initial === undefined ? '' : ` (default ${initial})`}`;
    })
    .join('\n');
}

function flagName({ name, short, type }: Flag): string {
  return `  ${short === undefined ? '    ' : `-${short}, `}--${name}${TYPE_NAMES[type]}`;
}

function usageLines(resolved: ResolvedCommand): string {
  const { command, parents } = resolved;
  const path = [...parents.map(nameOf), command.use].join(' ');
  const call = command.load === undefined ? '' : `\n  ${path}${command.hidesFlags ? '' : ' [flags]'}`;
  return command.commands === undefined ? call : `${call}\n  ${pathOf(resolved)} [command]`;
}

function commandLists({ commands = [], groups = ['Available Commands:'] }: Command): readonly string[] {
  const width = Math.max(MIN_NAME_WIDTH, ...commands.map((command) => nameOf(command).length));
  const sorted = commands.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  return groups.map((title) => {
    const listed = sorted.filter(({ group = groups[0] }) => group === title);
    return [title, ...listed.map((command) => `  ${nameOf(command).padEnd(width)} ${command.summary}`)].join('\n');
  });
}
