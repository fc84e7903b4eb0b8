import type { Command } from '../command-line/command.js';
import { authCommand, roleCommand, userCommand } from './access/definition.js';
import { additionalCommands } from './explore/definition.js';
import { GLOBAL_FLAGS } from './global-flags.js';
import { GROUPS } from './groups.js';
import { utilityCommands } from './help/definition.js';
import { keyCommands, leaseCommand, watchCommand } from './keys/definition.js';
import { clusterCommands } from './maintenance/definition.js';
import { offlineCommands } from './offline/definition.js';

/** Every command. Their order is that of the suggestions after a typing mistake. */
export function commandTree(name: string): Command {
  return {
    use: name,
    summary: 'Reads, changes and looks after a Kontiki or etcd cluster.',
    groups: Object.values(GROUPS),
    sharedFlags: GLOBAL_FLAGS,
    commands: [
      ...keyCommands,
      ...clusterCommands,
      watchCommand,
      leaseCommand,
      authCommand,
      userCommand,
      roleCommand,
      ...utilityCommands,
      ...offlineCommands,
      ...additionalCommands,
    ],
  };
}
