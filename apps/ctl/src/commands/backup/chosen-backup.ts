import { openBackup } from '../../backup/locations/open.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Invocation } from '../../command-line/command.js';
import { badArguments } from '../../process/exit.js';
import type { BackupToRead, FolderBackupOptions } from './folder-backup.js';

interface ChoiceOptions extends FolderBackupOptions {
  /** Whether the command also connects to the cluster. The default endpoint belongs to no folder. */
  readonly isOfEndpoints?: boolean;
}

/** The backup that `--from` names, or else that of the cluster folder. @throws BackupError, Exit */
export async function openChosenBackup(
  invocation: Invocation,
  options?: ChoiceOptions,
): Promise<BackupToRead | undefined> {
  const { flags } = invocation;
  if (flags.isSet('from')) {
    if (flags.isSet('ssh-user')) throw badArguments("--ssh-user is for the cluster folder's backup, not for --from");
    return { ...(await openBackup(flags)), [Symbol.asyncDispose]: async () => {} };
  }
  if (options?.isOfEndpoints && !flags.isSet('endpoints')) return undefined;
  const path = await (await import('../chosen-folder.js')).chosenFolder(invocation);
  if (path === undefined) return undefined;
  const folder = await ClusterFolder.open(path).catch((cause: Error) => Promise.reject(badArguments(cause.message)));
  return (await import('./folder-backup.js')).openFolderBackup(invocation, folder, options);
}

/** {@link openChosenBackup} for a command that has no other source. */
export async function openRequiredBackup(invocation: Invocation, options?: ChoiceOptions): Promise<BackupToRead> {
  const backup = await openChosenBackup(invocation, options);
  if (backup !== undefined) return backup;
  throw badArguments('name the backup with --from, or load the env of a cluster folder that has one');
}
