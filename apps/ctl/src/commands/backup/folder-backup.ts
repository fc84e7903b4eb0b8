/*
 * Opens the backup that a cluster folder describes, to read it. Its service goes on running, and no lock is taken.
 */

import { BackupError } from '../../backup/errors.js';
import { type OpenedBackup, openDecryptor, openStorage, scratchOf } from '../../backup/locations/open.js';
import type { Storage } from '../../backup/storage/storage.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP_KEY_FILE } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { type BackupSettings, isBucket } from '../../deploy/folder/deploy-settings.js';
import { backupMachineOf, type FolderContents, readBackup } from '../../deploy/folder/wanted.js';
import { remoteBackup } from '../../deploy/remote/remote-backup.js';
import { RemoteShell } from '../../deploy/remote/remote-shell.js';
import { UnreachableError } from '../../deploy/remote/ssh.js';
import { wallClockMs } from '../../process/wall-clock.js';

export type BackupToRead = OpenedBackup & AsyncDisposable;

export interface FolderBackupOptions {
  /** Whether it is useless without the secret key. That is then checked before any login. */
  readonly needsKey?: boolean;
  /** For a caller that cannot wait: it ends the connection, and no password is asked for. */
  readonly signal?: AbortSignal;
}

/** @returns undefined if the folder describes no backup. @throws BackupError, Exit */
export async function openFolderBackup(
  { flags, host }: Pick<Invocation, 'flags' | 'host'>,
  folder: ClusterFolder,
  { needsKey = false, signal }: FolderBackupOptions = {},
): Promise<BackupToRead | undefined> {
  const openedMs = wallClockMs();
  const backup = await readBackup(folder).catch(asBackupError);
  if (backup === undefined) return undefined;
  const keyFile = folder.at(BACKUP_KEY_FILE);
  if (flags.find('identity-file') && folder.has(BACKUP_KEY_FILE)) flags.setDefault('identity-file', keyFile);
  const opened = { scratch: scratchOf(flags), decryptor: await openDecryptor(flags), openedMs };
  if (needsKey && opened.decryptor === undefined)
    throw new BackupError('KEY', `the backup's secret key is not at ${keyFile}: name it with --identity-file`);
  if (isBucket(backup.to))
    return { ...opened, storage: await openFolderBucket(flags, backup, signal), [Symbol.asyncDispose]: async () => {} };

  const shell = await openBackupShell({ flags, host }, folder, backup, signal);
  return {
    ...opened,
    storage: remoteBackup(shell, backup.to),
    [Symbol.asyncDispose]: () => shell[Symbol.asyncDispose](),
  };
}

/** On the machine that has the backup's directory. @throws BackupError */
export function openBackupShell(
  { flags, host }: Pick<Invocation, 'flags' | 'host'>,
  folder: ClusterFolder,
  backup: BackupSettings,
  signal?: AbortSignal,
): Promise<RemoteShell> {
  const machine = backupMachineOf(folder, backup);
  return RemoteShell.open(machine, {
    ...{ onlyReads: true, controlPath: undefined, signal, isBatch: signal !== undefined },
    user: flags.isSet('ssh-user') ? flags.text('ssh-user') : (folder.state.ssh?.user ?? ''),
    askPassword: async (prompt) => (signal === undefined ? host.stdin.askSecret(prompt, 'stderr') : ''),
    ...(signal === undefined && { report: (text) => host.stderr.write(text) }),
  }).catch((cause: Error) => {
    if (!(cause instanceof UnreachableError)) return asBackupError(cause);
    const remedy = `\`ssh ${machine}\` must work, with --ssh-user or your SSH configuration`;
    throw new BackupError('STORAGE', `${machine} is unreachable (${cause.message}). ${remedy}`, { cause });
  });
}

/** With the credentials and the flags of the backup's service, unless the user gives others. */
export async function openFolderBucket(
  flags: Flags,
  backup: NonNullable<FolderContents['backup']>,
  signal?: AbortSignal,
): Promise<Storage> {
  (await import('../../backup/storage/s3-client.js')).useServiceVariables(backup.command.variables);
  for (const word of backup.flags) {
    const [, name, value] = /^--(s3-endpoint|s3-addressing-style)=(.*)$/.exec(word) ?? [];
    if (name !== undefined) flags.setDefault(name, value!);
  }
  return openStorage(flags, backup.to, undefined, signal);
}

function asBackupError(cause: Error): never {
  throw new BackupError('STORAGE', cause.message, { cause });
}
