/*
 * Opens the state that `cluster restore` restores: a point of a backup, or a snapshot.
 */
import { existsSync } from 'node:fs';
import { type RestoreOptions, snapshotStatus } from '@kontiki/datadir/offline';
import { shellWord } from '@kontiki/diagnosis/shell';
import { formatTime } from '../../backup/format-time.js';
import { chainOf, isUrl, openDecryptor, openStorage, pointOf, scratchOf } from '../../backup/locations/open.js';
import { fetchSnapshot } from '../../backup/locations/snapshot-object.js';
import { BackupReader } from '../../backup/read/backup-reader.js';
import { formatExactPoint, parsePoint } from '../../backup/read/point.js';
import { openPoint } from '../../backup/read/restore-point.js';
import type { Storage } from '../../backup/storage/storage.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP_KEY_FILE, DEPLOY_FILE } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { isBucket } from '../folder/deploy-settings.js';
import type { FolderContents } from '../folder/wanted.js';
import { remoteBackup } from '../remote/remote-backup.js';
import type { RemoteShell } from '../remote/remote-shell.js';

const SNAPSHOT_NOTE =
  'Users and roles are restored as of the snapshot, so deleted users, old passwords and revoked permissions work again. ' +
  'Repeat each revocation before clients connect';

/** Its files are on this machine. */
export interface RestoreSource extends AsyncDisposable {
  /** Names this state for good. */
  readonly point: string;
  readonly title: string;
  readonly revision: number;
  /** The least that takes the revision beyond all that the source has seen. */
  readonly bumpRevision: number;
  readonly notes: readonly string[];
  readonly input: Pick<RestoreOptions, 'file' | 'opened' | 'changes' | 'skipHashCheck'>;
}

export interface SourceOptions {
  readonly folder: ClusterFolder;
  readonly wanted: FolderContents;
  /** On the backup's machine, if that was reached. */
  readonly shell: RemoteShell | undefined;
  /** A private directory for decrypted files. */
  readonly work: string;
  /** What an earlier run has chosen. */
  readonly point: string | undefined;
}

/** The flags that choose the state, as words for a shell. */
export function requestOf(flags: Flags): string {
  return ['snapshot', 'from', 'at', 'chain', 'users-from', 'without']
    .filter((name) => flags.isSet(name))
    .map(
      (name) =>
        `--${name} ${shellWord(name === 'without' ? flags.list(name).toSorted().join() : flags.print(flags.find(name)!))}`,
    )
    .join(' ');
}

/** @throws Error if it is damaged, or the key is wrong */
export async function openSource(invocation: Invocation, options: SourceOptions): Promise<RestoreSource> {
  const { flags } = invocation;
  const key = options.folder.at(BACKUP_KEY_FILE);
  if (existsSync(key)) flags.setDefault('identity-file', key);
  flags.setDefault('temp-dir', options.work);
  return flags.isSet('snapshot') ? openSnapshot(invocation, options) : openBackupPoint(flags, options);
}

async function openSnapshot(invocation: Invocation, { point }: SourceOptions): Promise<RestoreSource> {
  const file = invocation.flags.text('snapshot');
  const fetched = await fetchSnapshot(invocation, file);
  const dispose = async (): Promise<void> => fetched?.[Symbol.asyncDispose]();
  try {
    const opened = fetched === undefined ? {} : { opened: fetched.file };
    const { revision, hash, totalKeys } = await snapshotStatus(file, opened);
    if (point !== undefined && point !== `${revision}/${hash}`) {
      throw new Error(
        `${file} has changed since this restore began: put it back, or give the restore up with --give-up`,
      );
    }
    const title = `revision ${revision} in ${file}, with ${totalKeys} keys`;
    const input = { file, ...opened, skipHashCheck: invocation.flags.isOn('skip-hash-check') };
    return {
      point: `${revision}/${hash}`,
      title,
      revision,
      bumpRevision: 0,
      notes: [SNAPSHOT_NOTE],
      input,
      [Symbol.asyncDispose]: dispose,
    };
  } catch (error) {
    await dispose();
    throw error;
  }
}

async function openBackupPoint(flags: Flags, options: SourceOptions): Promise<RestoreSource> {
  const storage = await storageOf(flags, options);
  const reader = new BackupReader({ storage, scratch: scratchOf(flags), decryptor: await openDecryptor(flags) });
  const found = await openPoint(reader, {
    point: options.point === undefined ? pointOf(flags, 'at') : parsePoint(options.point, 0)!,
    chain: chainOf(flags),
    usersFrom: flags.isSet('users-from') ? (flags.text('users-from') as 'before' | 'after') : undefined,
  });
  const { revision, timeMs, full, snapshot, changes, bumpRevision, notes, accessWarning } = found;
  return {
    point: formatExactPoint(revision, found),
    title: `revision ${revision} (${formatTime(timeMs)}) of the cluster ${full.clusterId} in ${storage.location}`,
    revision,
    bumpRevision,
    notes: [...notes, ...(accessWarning === undefined ? [] : [accessWarning])],
    input: { file: `${storage.location}/${full.file.name}`, opened: snapshot, changes },
    [Symbol.asyncDispose]: () => found[Symbol.asyncDispose](),
  };
}

async function storageOf(flags: Flags, { folder, wanted: { backup }, shell }: SourceOptions): Promise<Storage> {
  const from = flags.text('from');
  if (flags.isSet('from') && !(isUrl(from) && from === backup?.to)) return openStorage(flags, from);
  const remedy = 'name a copy of the backup with --from, or a snapshot with --snapshot';
  if (backup === undefined) throw new Error(`${folder.at(DEPLOY_FILE)} describes no backup: ${remedy}`);
  if (!isBucket(backup.to)) {
    if (shell === undefined) throw new Error(`the backup is on ${backup.machine}, which is unreachable: ${remedy}`);
    return remoteBackup(shell, backup.to);
  }
  // The proxies and the instance role of the backup's machine do not apply here.
  const variables = Object.entries(backup.command.variables).filter(([name]) => name.startsWith('AWS_'));
  if (variables.some(([name]) => name === 'AWS_ACCESS_KEY_ID')) {
    for (const name of ['AWS_PROFILE', 'AWS_SESSION_TOKEN']) delete process.env[name];
  }
  for (const [name, value] of variables) if (!/_(?:FILE|BUNDLE)$/.test(name)) process.env[name] = value;
  for (const word of backup.flags) {
    const [, name, value] = /^--(s3-endpoint|s3-addressing-style)=(.*)$/.exec(word) ?? [];
    if (name !== undefined) flags.setDefault(name, value!);
  }
  return openStorage(flags, backup.to);
}
