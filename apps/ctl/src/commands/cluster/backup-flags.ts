import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { nameOf } from '../../command-line/command.js';
import { Flags } from '../../command-line/flag.js';
import { parseArguments } from '../../command-line/parse.js';
import type { BackupCommand } from '../../deploy/folder/deploy-settings.js';
import { backupCommand } from '../backup/definition.js';
import { GLOBAL_FLAGS } from '../global-flags.js';

/** A flag that the service does not know would stop a working backup. @throws Error */
export function checkBackupFlags(folder: ClusterFolder, { serviceFlags }: BackupCommand): void {
  const run = backupCommand.commands!.find((command) => nameOf(command) === 'run')!;
  const parsed = parseArguments(serviceFlags, new Flags([...GLOBAL_FLAGS, ...run.flags!]));
  if (!('problem' in parsed)) return;
  throw new Error(`${folder.at(DEPLOY_FILE)} cannot be used: ${parsed.problem}. Correct backup-flags`);
}
