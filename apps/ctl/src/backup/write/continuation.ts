/*
 * Whether a backup can be continued. A cluster that was restored can have the same id and revisions as before, but other
 * changes. Other keys, or a raft log that is too short, show that, and begin a new chain. Only a process that has run all
 * the time shows the opposite: a restart of all members can look exactly like a restore, in every byte that they send.
 */
import { isOfBackup, readCatalogEnd } from '../catalog.js';
import { BackupError, isDamage } from '../errors.js';
import { type IndexRecord, lastPollOf } from '../format/index-record.js';
import { BackupReader, type ReaderOptions } from '../read/backup-reader.js';
import { findRecoveryWindows } from '../restorable.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';
import type { ChainEnd } from './recorder.js';

/** Up to this size the files that the latest point needs are read back from another machine at the start. */
const MAX_READ_BACK_BYTES = 64 << 20;

export interface BackupEnd {
  readonly lastSequence: number;
  /** Undefined if there is no chain to continue. */
  readonly end: ChainEnd | undefined;
  /** Of the full snapshot that leads to that end; undefined if none does. */
  readonly fullTimeMs: number | undefined;
  readonly damage: readonly string[];
}

export interface ContinuationOptions extends ReaderOptions {
  /** The public keys that new files are encrypted for. */
  readonly recipients: readonly string[];
  /** Whether they may be others than before. */
  readonly changesRecipients: boolean;
}

/** @throws BackupError `MISMATCH`, `KEY`, and those of the storage */
export async function findBackupEnd(options: ContinuationOptions): Promise<BackupEnd> {
  const { storage, recipients, changesRecipients } = options;
  const catalog = await readCatalogEnd(options);
  const { records, files, lastSequence, isEndUnknown } = catalog;
  if (files.length > 0 && !files.some(({ name }) => isOfBackup(name))) {
    throw new BackupError(
      'MISMATCH',
      `${storage.location} has other files, such as ${files[0]!.name}: choose an empty place`,
    );
  }
  const damage = new Map(catalog.damage);
  const last = records.at(-1);
  const before = last?.file.recipients ?? [];
  const hasSameKeys = before.join() === recipients.join();
  if (!hasSameKeys && before.length > 0 && !changesRecipients) {
    const remedy = 'name that with --recipient, or give --change-recipients';
    throw new BackupError('KEY', `${storage.location} is encrypted for ${before.join(' and ')}: ${remedy}`);
  }
  if (last === undefined || isEndUnknown || !hasSameKeys) {
    return { lastSequence, end: undefined, fullTimeMs: undefined, damage: [...damage.values()] };
  }
  const { chain, clusterId } = last;
  const polls = records.filter((record) => record.chain === chain).map(lastPollOf);
  const poll = polls.reduce((latest, each) => (each.number > latest.number ? each : latest));
  const window = findRecoveryWindows(catalog).findLast(
    (each) => each.chain === chain && each.last.number === poll.number,
  );
  const full = window?.fulls.at(-1);
  const path: readonly IndexRecord[] =
    full === undefined ? [] : [full, ...window!.segments.filter(({ to }) => to.number > full.at.number)];
  let fullTimeMs = full?.at.timeMs;
  if (storage.open !== undefined || path.reduce((sum, { file }) => sum + file.bytes, 0) <= MAX_READ_BACK_BYTES) {
    try {
      for (const record of path) await new BackupReader(options).verify(record);
    } catch (error) {
      if (!isDamage(error)) throw error;
      damage.set(error.file, error.message);
      fullTimeMs = undefined;
    }
  }
  return { lastSequence, end: { chain, clusterId, poll }, fullTimeMs, damage: [...damage.values()] };
}

/**
 * @param fingerprintAt  of the keys that the snapshot has at a revision
 * @returns why the snapshot does not continue the chain; undefined if it does
 */
export async function findBreak(
  { clusterId, poll }: ChainEnd,
  { status, reader, lastRaftIndex }: ClusterSnapshot,
  fingerprintAt: (revision: number) => Promise<string>,
): Promise<string | undefined> {
  if (status.clusterId.toString(16) !== clusterId)
    return `the cluster is ${status.clusterId.toString(16)}, and was ${clusterId}`;
  if (status.revision < poll.revision)
    return `the cluster is at revision ${status.revision}, and was at ${poll.revision}`;
  // Each revision takes an entry. A restore begins a new log, and keeps the revision.
  if (lastRaftIndex - poll.raftIndex < status.revision - poll.revision) {
    return `the cluster has another raft log: revision ${poll.revision} had index ${poll.raftIndex}, and ${status.revision} has ${lastRaftIndex}`;
  }
  if (reader.compactedRevision > poll.revision) {
    return `the cluster has compacted revision ${reader.compactedRevision}, and the backup ends at ${poll.revision}`;
  }
  if ((await fingerprintAt(poll.revision)) !== poll.keysHash)
    return `the cluster has other keys at revision ${poll.revision}`;
  return undefined;
}

/** Whether a member has run from the end of the chain to the snapshot, which no member does through a restore. */
export function hasSurvivor({ poll }: ChainEnd, { processes }: ClusterSnapshot): boolean {
  return processes.some((witness) => poll.processes.includes(witness));
}
