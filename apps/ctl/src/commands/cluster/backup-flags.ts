import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { nameOf } from '../../command-line/command.js';
import { Flags } from '../../command-line/flag.js';
import { parseArguments } from '../../command-line/parse.js';
import type { BackupCommand } from '../../deploy/folder/deploy-settings.js';
import { backupCommand } from '../backup/definition.js';
import { runOptionsOf } from '../backup/flag-values.js';
import { GLOBAL_FLAGS } from '../global-flags.js';

/** A flag that the service refuses would stop a working backup. @throws Error */
export function checkBackupFlags(folder: ClusterFolder, { serviceFlags }: BackupCommand): void {
  try {
    checkServiceFlags(serviceFlags);
  } catch (cause) {
    throw new Error(`${folder.at(DEPLOY_FILE)} cannot be used: ${(cause as Error).message}`, { cause });
  }
}

/** Reads the flags as `backup run` does. @throws Error */
export function checkServiceFlags(words: readonly string[]): void {
  const run = backupCommand.commands!.find((command) => nameOf(command) === 'run')!;
  const flags = new Flags([...GLOBAL_FLAGS, ...run.flags!]);
  const parsed = parseArguments(words, flags);
  if ('problem' in parsed) throw new Error(`${parsed.problem}. Correct backup-flags`);
  runOptionsOf(flags);
}
