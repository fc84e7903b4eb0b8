import type { Command } from '../command-line/command.js';
import { authCommand, roleCommand, userCommand } from './access/definition.js';
import { backupCommand } from './backup/definition.js';
import { certCommand } from './cert/definition.js';
import { checkCommand } from './check/definition.js';
import { clusterCommand } from './cluster/definition.js';
import { completionCommand } from './completion/definition.js';
import { concurrencyCommands } from './concurrency/definition.js';
import { exploreCommands } from './explore/definition.js';
import { GLOBAL_FLAGS } from './global-flags.js';
import { GROUPS } from './groups.js';
import { helpCommands, versionCommand } from './help/definition.js';
import { editCommand, keyCommands, leaseCommand, makeMirrorCommand, watchCommand } from './keys/definition.js';
import { kvCommand } from './kv/definition.js';
import { maintenanceCommands } from './maintenance/definition.js';
import { offlineCommands } from './offline/definition.js';
import { quotaCommand } from './quota/definition.js';

/** Every command. Their order is that of the suggestions after a typing mistake. */
export function commandTree(name: string): Command {
  return {
    use: name,
    summary: 'Reads, changes and looks after a Kontiki or etcd cluster.',
    groups: Object.values(GROUPS),
    sharedFlags: GLOBAL_FLAGS,
    commands: [
      ...keyCommands,
      ...maintenanceCommands,
      watchCommand,
      leaseCommand,
      authCommand,
      userCommand,
      roleCommand,
      versionCommand,
      makeMirrorCommand,
      ...concurrencyCommands,
      checkCommand,
      completionCommand,
      ...helpCommands,
      ...offlineCommands,
      backupCommand,
      kvCommand,
      clusterCommand,
      certCommand,
      quotaCommand,
      editCommand,
      ...exploreCommands,
    ],
  };
}
