/*
 * Opens the state that `cluster restore` restores: a point of a backup, a snapshot, or the data from before a restore.
 */
import { SnapshotReader, snapshotStatus } from '@kontiki/datadir/offline';
import { shellWord } from '@kontiki/diagnosis/shell';
import type { File } from '@kontiki/std';
import type { FullSnapshot } from '../../backup/format/index-record.js';
import { formatTime } from '../../backup/format-time.js';
import { chainOf, isUrl, openDecryptor, openStorage, pointOf, scratchOf } from '../../backup/locations/open.js';
import { fetchSnapshot } from '../../backup/locations/snapshot-object.js';
import { BackupReader } from '../../backup/read/backup-reader.js';
import { formatExactPoint, parsePoint } from '../../backup/read/point.js';
import { openPoint, type RestorePoint } from '../../backup/read/restore-point.js';
import type { Storage } from '../../backup/storage/storage.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP_KEY_FILE, DEPLOY_FILE } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { isBucket } from '../../deploy/folder/deploy-settings.js';
import { readWanted } from '../../deploy/folder/wanted.js';
import { parseOldDataName } from '../../deploy/plan/way-back.js';
import { remoteBackup } from '../../deploy/remote/remote-backup.js';
import { fetchWayBack } from '../../deploy/run/old-data.js';
import type { RestoreSource, SourceOptions } from '../../deploy/run/restored-data.js';
import { openBackupShell, openFolderBucket } from '../backup/folder-backup.js';

const SNAPSHOT_NOTE =
  'Users and roles are restored as of the snapshot, so deleted users, old passwords and revoked permissions work again. ' +
  'Repeat each revocation before clients connect';

/** The flags that choose the state, as words for a shell. */
export function requestOf(flags: Flags): string {
  return ['snapshot', 'way-back', 'from', 'at', 'chain', 'users-from', 'without']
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
  const { folder } = options;
  const from = flags.text('from');
  const named = from !== '' && ClusterFolder.exists(from) ? await ClusterFolder.open(from) : undefined;
  const owner = named ?? folder;
  if (owner.has(BACKUP_KEY_FILE)) flags.setDefault('identity-file', owner.at(BACKUP_KEY_FILE));
  flags.setDefault('temp-dir', options.work);
  if (flags.isSet('way-back')) return openWayBack(flags, options);
  if (flags.isSet('snapshot')) return openSnapshot(invocation, options);
  if (named !== undefined) return openPointOfFolder(invocation, named, options);
  const isOwn = !flags.isSet('from') || from === options.wanted.backup?.to;
  const storage =
    flags.isSet('from') && !(isUrl(from) && isOwn) ? await openStorage(flags, from) : await storageOf(flags, options);
  return openBackupPoint(flags, options, storage, isOwn);
}

/** For a drill: reads the backup that another folder describes, and takes no lock on its machine. */
async function openPointOfFolder(
  { flags, host }: Invocation,
  folder: ClusterFolder,
  options: SourceOptions,
): Promise<RestoreSource> {
  const wanted = await readWanted(folder);
  const [theirs, ours] = [wanted, options.wanted].map(({ services }) => services.find(({ role }) => role === 'backup'));
  const { backup } = wanted;
  const isRemote = backup !== undefined && !isBucket(backup.to);
  const isOwn = backup?.to === options.wanted.backup?.to && (!isRemote || theirs?.machine === ours?.machine);
  const shell = isRemote ? await openBackupShell({ flags, host }, folder, backup) : undefined;
  try {
    const source = await openBackupPoint(
      flags,
      options,
      await storageOf(flags, { ...options, folder, wanted, shell }),
      isOwn,
    );
    const close = (): PromiseLike<void> | undefined => shell?.[Symbol.asyncDispose]();
    return { ...source, [Symbol.asyncDispose]: () => Promise.resolve(source[Symbol.asyncDispose]()).finally(close) };
  } catch (error) {
    await shell?.[Symbol.asyncDispose]();
    throw error;
  }
}

async function openSnapshot(invocation: Invocation, { point }: SourceOptions): Promise<RestoreSource> {
  const file = invocation.flags.text('snapshot');
  const fetched = await fetchSnapshot(invocation, file);
  const dispose = async (): Promise<void> => fetched?.[Symbol.asyncDispose]();
  try {
    const opened = fetched === undefined ? {} : { opened: fetched.file };
    const input = { file, ...opened, skipHashCheck: invocation.flags.isOn('skip-hash-check') };
    return { ...(await describeSnapshot(input, file, point)), [Symbol.asyncDispose]: dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}

async function openWayBack(flags: Flags, options: SourceOptions): Promise<RestoreSource> {
  const { file, place, notes } = await fetchWayBack(parseOldDataName(flags.text('way-back'))!, options);
  const source = await describeSnapshot({ file, skipHashCheck: true }, place, options.point);
  // The file is removed with the private directory.
  return { ...source, notes: [...notes, ...source.notes], [Symbol.asyncDispose]: async () => {} };
}

/** @param point  what an earlier run has found there */
async function describeSnapshot(
  input: RestoreSource['input'],
  place: string,
  point: string | undefined,
): Promise<Omit<RestoreSource, typeof Symbol.asyncDispose>> {
  const { revision, hash, totalKeys } = await snapshotStatus(input.file, input.opened && { opened: input.opened });
  if (point !== undefined && point !== `${revision}/${hash}`) {
    throw new Error(
      `${place} has changed since this restore began: put it back, or give the restore up with --give-up`,
    );
  }
  return {
    point: `${revision}/${hash}`,
    title: `revision ${revision} in ${place}, with ${totalKeys} keys`,
    revision,
    bumpRevision: 0,
    notes: [SNAPSHOT_NOTE],
    writer: { peerUrls: [], time: '', isForRecipient: false },
    input,
  };
}

/** @param isOwn  whether the storage is where the backup of the restored cluster writes */
async function openBackupPoint(
  flags: Flags,
  options: SourceOptions,
  storage: Storage,
  isOwn: boolean,
): Promise<RestoreSource> {
  const reader = new BackupReader({ storage, scratch: scratchOf(flags), decryptor: await openDecryptor(flags) });
  const found = await openPoint(reader, {
    point: options.point === undefined ? pointOf(flags, 'at') : parsePoint(options.point, 0)!,
    chain: chainOf(flags),
    usersFrom: flags.isSet('users-from') ? (flags.text('users-from') as 'before' | 'after') : undefined,
  });
  const { revision, timeMs, full, snapshot, changes, bumpRevision, notes, accessWarning } = found;
  const { backup } = options.wanted;
  // A newest snapshot that cannot be read must not prevent the restore of an older one.
  const newest = options.needsWriter ? await membersOfNewest(reader, found).catch(() => undefined) : undefined;
  const [written, peerUrls] = newest ?? [full, await peerUrlsIn(snapshot)];
  const writer = {
    peerUrls,
    time: new Date(written.at.timeMs).toISOString(),
    destination: isOwn ? backup?.to : undefined,
    isForRecipient: written.file.recipients.some((each) => backup?.recipients.includes(each)),
  };
  return {
    point: formatExactPoint(revision, found),
    title: `revision ${revision} (${formatTime(timeMs)}) of the cluster ${full.clusterId} in ${storage.location}`,
    revision,
    bumpRevision,
    notes: [...notes, ...(accessWarning === undefined ? [] : [accessWarning])],
    writer,
    input: { file: `${storage.location}/${full.file.name}`, opened: snapshot, changes },
    [Symbol.asyncDispose]: () => found[Symbol.asyncDispose](),
  };
}

/** @returns undefined if that is the snapshot of the point */
function membersOfNewest(
  reader: BackupReader,
  { full }: RestorePoint,
): Promise<readonly [FullSnapshot, readonly string[]] | undefined> {
  return reader.despiteDamage(async ({ records, damage }) => {
    const newest = records.filter((each) => each.kind === 'full').findLast(({ file }) => !damage.has(file.name));
    if (newest === undefined || newest.file.name === full.file.name) return undefined;
    await using opened = await reader.openSnapshot(newest);
    return [newest, await peerUrlsIn(opened.file)] as const;
  });
}

async function peerUrlsIn(snapshot: File): Promise<readonly string[]> {
  const rows = await SnapshotReader.table(snapshot, 'members');
  return rows.flatMap(([, json]) => (JSON.parse(Buffer.from(json).toString()).peerURLs as string[] | null) ?? []);
}

async function storageOf(flags: Flags, { folder, wanted: { backup }, shell }: SourceOptions): Promise<Storage> {
  const remedy = 'name a copy of the backup with --from, or the folder of its cluster, or a snapshot with --snapshot';
  if (backup === undefined) throw new Error(`${folder.at(DEPLOY_FILE)} describes no backup: ${remedy}`);
  if (!isBucket(backup.to)) {
    if (shell === undefined) throw new Error(`the backup is on ${backup.machine}, which is unreachable: ${remedy}`);
    return remoteBackup(shell, backup.to);
  }
  return openFolderBucket(flags, backup);
}
