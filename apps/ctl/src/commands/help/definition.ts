import type { Command } from '../../command-line/command.js';
import { GROUPS } from '../groups.js';

const group = GROUPS.utilities;

export const versionCommand: Command = {
  use: 'version',
  summary: 'Prints the version',
  group,
  load: async () => (await import('./version.js')).version,
};

export const helpCommands: readonly Command[] = [
  {
    use: 'options',
    summary: 'Prints the global flags',
    group,
    load: async () => (await import('./options.js')).options,
  },
  {
    use: 'help [command]',
    summary: 'Prints the help of a command',
    group,
    load: async () => (await import('./help.js')).help,
  },
];
