/*
 * Whether a backup can be continued. A cluster that was restored can have the same id and revisions as before, but other
 * changes. Other keys, or a raft log that is too short, show that, and begin a new chain. Only a process that has run all
 * the time shows the opposite: a restart of all members can look exactly like a restore, in every byte that they send.
 */
import type { Logger } from '@kontiki/std';
import { isOfBackup, readCatalogEnd } from '../catalog.js';
import { BackupError, isDamage } from '../errors.js';
import { type FullSnapshot, lastPollOf } from '../format/index-record.js';
import { BackupReader, type ReaderOptions } from '../read/backup-reader.js';
import { findRecoveryWindows, pathToEnd } from '../restorable.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';
import type { ChainEnd } from './recorder.js';

/** Up to this size the files that the latest point needs are read back from another machine at the start. */
const MAX_READ_BACK_BYTES = 64 << 20;

export interface BackupEnd {
  readonly lastSequence: number;
  /** Of the last chain, as far as its index files can be read. */
  readonly end: ChainEnd | undefined;
  /** Why that chain cannot be continued; undefined if it can. */
  readonly obstacle: string | undefined;
  /** Of the full snapshot that leads to that end; undefined if none does. */
  readonly fullTimeMs: number | undefined;
  /** By the names of files. */
  readonly damage: ReadonlyMap<string, string>;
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
  const found = { lastSequence, obstacle: undefined, fullTimeMs: undefined, damage };
  if (last === undefined) return { ...found, end: undefined };
  const { chain, clusterId, breaks } = last;
  const polls = records.filter((record) => record.chain === chain).map(lastPollOf);
  const poll = polls.reduce((latest, each) => (each.number > latest.number ? each : latest));
  const end = { chain, clusterId, breaks, poll };
  if (isEndUnknown) return { ...found, end, obstacle: 'the last index file cannot be read' };
  if (!hasSameKeys) return { ...found, end, obstacle: 'the recipients have changed' };
  const window = findRecoveryWindows(catalog).findLast(
    (each) => each.chain === chain && each.last.number === poll.number,
  );
  const path = window === undefined ? [] : pathToEnd(window);
  let fullTimeMs = window?.fulls.at(-1)?.at.timeMs;
  if (storage.open !== undefined || path.reduce((sum, { file }) => sum + file.bytes, 0) <= MAX_READ_BACK_BYTES) {
    try {
      for (const record of path) await new BackupReader(options).verify(record);
    } catch (error) {
      if (!isDamage(error)) throw error;
      damage.set(error.file, error.message);
      fullTimeMs = undefined;
    }
  }
  return { ...found, end, fullTimeMs };
}

/** Why a chain ends. After a `gap` the history may be the same. */
export interface ChainBreak {
  readonly kind: 'gap' | 'new history';
  readonly reason: string;
}

/**
 * @param fingerprintAt  of the keys that the snapshot has at a revision
 * @returns undefined if the snapshot continues the chain
 */
export async function findBreak(
  { clusterId, poll }: ChainEnd,
  { status, reader, lastRaftIndex }: ClusterSnapshot,
  fingerprintAt: (revision: number) => Promise<string>,
): Promise<ChainBreak | undefined> {
  const other = (reason: string): ChainBreak => ({ kind: 'new history', reason });
  const [id, { revision }] = [status.clusterId.toString(16), status];
  if (id !== clusterId) return other(`the cluster is ${id}, and was ${clusterId}`);
  if (revision < poll.revision) return other(`the cluster is at revision ${revision}, and was at ${poll.revision}`);
  // Each revision takes an entry. A restore begins a new log, and keeps the revision.
  if (lastRaftIndex - poll.raftIndex < revision - poll.revision) {
    return other(
      `the cluster has another raft log: revision ${poll.revision} had index ${poll.raftIndex}, and ${revision} has ${lastRaftIndex}`,
    );
  }
  if (reader.compactedRevision > poll.revision) {
    const reason = `the cluster has compacted revision ${reader.compactedRevision}, and the backup ends at ${poll.revision}`;
    return { kind: 'gap', reason };
  }
  const hasSameKeys = (await fingerprintAt(poll.revision)) === poll.keysHash;
  return hasSameKeys ? undefined : other(`the cluster has other keys at revision ${poll.revision}`);
}

/** Says why a snapshot begins a chain. @returns what its index file notes of that */
export function beginChain(
  previous: ChainEnd | undefined,
  broken: ChainBreak | undefined,
  { reader, timeMs }: ClusterSnapshot,
  { logger, once }: { readonly logger: Logger; readonly once: boolean },
): Pick<FullSnapshot, 'breaks' | 'keysSince'> {
  if (previous === undefined || broken === undefined) return {};
  const { kind, reason } = broken;
  const chain = 'begins a new chain with a full snapshot';
  if (kind === 'new history') {
    const hint = `if nobody has restored it, it has lost its data: restore chain ${previous.chain}`;
    logger.warn(`the cluster has another history, so the backup ${chain}`, { reason, hint });
    return { breaks: { ...previous.breaks, newHistoryMs: timeMs } };
  }
  const { compactedRevision: revision } = reader;
  const isCompacted = revision > previous.poll.revision;
  const hint =
    once && isCompacted ? { hint: 'to record every change, run the backup as a service, without --once' } : {};
  logger.warn(`only a snapshot can be stored, and the backup has a gap: it ${chain}`, { reason, ...hint });
  const keysSince = isCompacted ? { revision, timeMs: previous.poll.timeMs } : undefined;
  return { breaks: { ...previous.breaks, gapMs: timeMs }, keysSince };
}

/** Whether a member has run from the end of the chain to the snapshot, which no member does through a restore. */
export function hasSurvivor({ poll }: ChainEnd, { processes }: ClusterSnapshot): boolean {
  return processes.some((witness) => poll.processes.includes(witness));
}
