import type { Host } from '../process/host.js';
import type { Flag, Flags } from './flag.js';

/** One call of a command. */
export interface Invocation {
  /** Without flags. */
  readonly args: readonly string[];
  readonly flags: Flags;
  readonly host: Host;
  readonly command: ResolvedCommand;
}

/** What a command does. @throws Exit to end with another code than 0 */
export type Run = (invocation: Invocation) => Promise<void>;

/** A command or a group of them. */
export interface Command {
  /** Its name and its arguments, `get [options] <key> [range_end]`. */
  readonly use: string;
  /** One line for the list of commands. */
  readonly summary: string;
  /** More than the summary, for its own help. */
  readonly description?: string;
  readonly examples?: string;
  /** The heading it stands under in the list of commands. */
  readonly group?: string;
  readonly flags?: readonly Flag[];
  /** Flags that its subcommands have too. */
  readonly sharedFlags?: readonly Flag[];
  readonly commands?: readonly Command[];
  /** The headings of its subcommands in the order in which help shows them. */
  readonly groups?: readonly string[];
  /** Not in etcdctl: must never make an abbreviation ambiguous that works there. */
  readonly isAddition?: true;
  /** @returns what is wrong with the arguments, before anything runs */
  readonly check?: (args: readonly string[], path: string) => string | undefined;
  /** Loads the code, which is needed only when the command runs. Absent: the command only groups others. */
  readonly load?: () => Promise<Run>;
  /** Its first argument is a key or a prefix, which completion reads from the cluster. */
  readonly takesKey?: true;
  /** Its standard output is a file, which must not begin with the prompt for a password. */
  readonly printsFile?: true;
  /**
   * It ends when its standard output is closed, as by `head`. Only for commands that change nothing, or that hold
   * something until they are stopped. All others run to completion.
   */
  readonly endsWithOutput?: true;
  /** Help shows the arguments and no `[flags]`. */
  readonly hidesFlags?: true;
}

/** The commands that etcdctl has too, unless all are additions: these must never get in the way of what worked there. */
export function withoutAdditions(commands: readonly Command[]): readonly Command[] {
  const known = commands.filter(({ isAddition }) => isAddition === undefined);
  return known.length > 0 ? known : commands;
}

/** A command with the groups it was found in, the program first. */
export interface ResolvedCommand {
  readonly command: Command;
  readonly parents: readonly Command[];
}

export function nameOf({ use }: Command): string {
  return use.split(' ', 1)[0]!;
}

/** The words that call it: `kontikictl member add`. */
export function pathOf({ command, parents }: ResolvedCommand): string {
  return [...parents, command].map(nameOf).join(' ');
}

/** The flags it has from the groups it is in, the global ones first. */
export function inheritedFlags({ parents }: ResolvedCommand): readonly Flag[] {
  return parents.flatMap(({ sharedFlags = [] }) => sharedFlags);
}

/** The flags of its own, with `--help`. */
export function localFlags({ command }: ResolvedCommand): readonly Flag[] {
  const help: Flag = { name: 'help', short: 'h', type: 'bool', usage: `help for ${nameOf(command)}` };
  return [...(command.flags ?? []), ...(command.sharedFlags ?? []), help];
}
