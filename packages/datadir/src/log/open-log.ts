import { encodeMemberChange } from '@kontiki/cluster';
import { type Entry, type HardState, NO_NODE } from '@kontiki/raft';
import { encodeChange } from '@kontiki/raft/internal';
import type { FileSystem } from '@kontiki/std';
import { checkOneHistory, Wal, type WalOptions, type WalRecord } from '@kontiki/wal';
import { DataDirError } from '../layout/data-dir.js';
import { NAMES } from '../layout/names.js';
import { listEtcdSegments } from '../layout/placeholder.js';
import { REBUILD_OR_RESTORE, REPAIR_OR_REBUILD } from '../layout/remedies.js';
import { RaftLog, type RecoveredRaftLog } from './raft-log.js';
import {
  checkRecord,
  decodeSnapshotMark,
  EMPTY_SNAPSHOT_MARK,
  encodeEntry,
  encodeHardState,
  encodeMetadata,
  encodeSnapshotMark,
  type Metadata,
  SNAPSHOT,
  type SnapshotMark,
} from './raft-records.js';
import { readBounded } from './read-bounded.js';

/** Ids of a new member, and the initial members of its cluster. */
export interface InitialClusterState {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Initial members of a new cluster. Empty if the member joins a running cluster, whose leader replicates the membership. */
  readonly members: readonly { readonly id: bigint; readonly name: string; readonly peerUrls: readonly string[] }[];
}

export interface BootstrapOptions {
  readonly fileSystem: FileSystem;
  readonly walDirectory: string;
  /** Called only if there is no log yet, before anything is created. */
  readonly founding: () => Promise<InitialClusterState>;
  readonly wal: Omit<WalOptions, 'fileSystem' | 'directory' | 'suffix' | 'head' | 'check'>;
  /** Log segments kept behind a snapshot; 0 keeps all. */
  readonly maxSegments: number;
  /** Default: that of the current format. */
  readonly logSuffix?: string;
  /** Beyond this size, the entries of the recovered log lack their data. Default: no limit. */
  readonly maxEntryBytes?: number;
  /**
   * Called with the recovered log before any file is changed. If it rejects, so does `bootstrap`, and the log is unchanged.
   * @param records  given if entries lack their data: the caller must read those that it needs again
   */
  readonly accept?: (log: RecoveredRaftLog, records?: AsyncIterable<WalRecord>) => Promise<void>;
}

export interface Bootstrapped {
  readonly log: RecoveredRaftLog;
  readonly raftLog: RaftLog;
  readonly wal: Wal;
  /** True if the log was created by this start. */
  readonly isNew: boolean;
}

/** Free space without which a new member is not created. */
const MIN_AVAILABLE_BYTES = 1024 ** 2;

/** Term of the bootstrap entries. Elections use higher terms. */
export const BOOTSTRAP_TERM = 1;

/** A member with data waits for space to keep what it has acknowledged. A new one has nothing to keep. */
async function checkSpace(fileSystem: FileSystem, directory: string): Promise<void> {
  // Unknown as long as the directory does not exist.
  const availableBytes = await fileSystem.availableBytes?.(directory).catch(() => undefined);
  if (availableBytes === undefined || availableBytes >= MIN_AVAILABLE_BYTES) return;
  throw new DataDirError(
    `the disk of ${directory} is full (${availableBytes} bytes are free): free some space, or start the new member on another disk`,
  );
}

/**
 * Opens the log, or creates it if there is none. Only the existence of a log decides this, as in etcd: the `--initial-…` flags are ignored for
 * an existing member.
 *
 * @throws DataDirError if log and database do not belong together; WalError if the log is corrupt
 */
export async function bootstrap(options: BootstrapOptions): Promise<Bootstrapped> {
  const { fileSystem, walDirectory } = options;
  const current: { metadata?: Metadata; hardState?: HardState | undefined; mark?: SnapshotMark | undefined } = {};
  const walOptions: WalOptions = {
    lock: false,
    ...options.wal,
    fileSystem,
    directory: walDirectory,
    suffix: options.logSuffix ?? NAMES.logSuffix,
    check: checkRecord,
    head: () => [
      ...(current.metadata === undefined ? [] : [encodeMetadata(current.metadata)]),
      ...(current.hardState === undefined ? [] : [encodeHardState(current.hardState)]),
      // The next start skips the segments before this mark.
      ...(current.mark === undefined ? [] : [encodeSnapshotMark(current.mark)]),
    ],
  };
  const isNew = !(await hasLog(fileSystem, walDirectory));
  if (isNew) {
    const initial = await options.founding();
    await checkSpace(fileSystem, walDirectory);
    current.metadata = { nodeId: initial.memberId, clusterId: initial.clusterId };
    await (await Wal.create({ ...walOptions, initial: firstRecords(initial) })).close();
  }
  await checkOneHistory(walOptions);
  let recovered: RecoveredRaftLog | undefined;
  const { wal, repaired } = await Wal.open({
    ...walOptions,
    from: neededFrom,
    checkpoints: { type: SNAPSHOT, position: firstNeeded },
    accept: async (records) => {
      const { log, isComplete } = await readBounded(records, options.maxEntryBytes ?? Number.POSITIVE_INFINITY);
      recovered = log;
      checkEnd(recovered, walDirectory);
      await options.accept?.(recovered, isComplete ? undefined : records);
    },
  });
  try {
    const log = recovered!;
    // The open log keeps the callbacks above, and with them this variable.
    recovered = undefined;
    if (repaired !== undefined) {
      options.wal.logger?.warn('truncated an incomplete write at the end of the log', {
        segment: repaired.segment,
        offset: repaired.offset,
        'kept-as': repaired.keptAs,
      });
    }
    current.metadata = log.metadata;
    current.hardState = log.hardState;
    current.mark = log.snapshot;
    const raftLog = new RaftLog(wal, {
      last: boundsOf(log).last,
      markIndex: boundsOf(log).base,
      maxSegments: options.maxSegments,
      logger: options.wal.logger,
      onState: (state) => {
        current.hardState = state;
      },
      onMark: (mark) => {
        current.mark = mark;
      },
    });
    return { log, raftLog, wal, isNew };
  } catch (error) {
    await wal.close();
    throw error;
  }
}

/** @throws DataDirError if committed entries are missing */
export function checkEnd(log: RecoveredRaftLog, walDirectory: string): void {
  const { last } = boundsOf(log);
  const committed = log.hardState?.commit ?? 0;
  if (committed <= last) return;
  throw new DataDirError(
    `the log in ${walDirectory} ends at entry ${last}, but its hard state has commit index ${committed}: its end is ` +
      `missing. ${REBUILD_OR_RESTORE}`,
  );
}

/**
 * Checks that the log covers the applied index of the database.
 * @throws DataDirError if it does not
 */
export function checkApplied(log: RecoveredRaftLog, applied: number, walDirectory: string): void {
  if (!isCovered(log, applied)) {
    const { base, last } = boundsOf(log);
    throw new DataDirError(
      `the database has applied entry ${applied}, but the log in ${walDirectory} covers ${base + 1} to ${last}: they ` +
        `are from different points in time. ${applied < base ? REPAIR_OR_REBUILD : 'Restore both from one backup, into an empty directory'}`,
    );
  }
}

/** Whether the log has every entry after `applied`. */
export function isCovered(log: RecoveredRaftLog, applied: number): boolean {
  const { base, last } = boundsOf(log);
  return base <= applied && applied <= last;
}

/** The log has the entries behind `base`, up to `last`. */
export function boundsOf(log: RecoveredRaftLog): { readonly base: number; readonly last: number } {
  const base = log.snapshot?.index ?? 0;
  return { base, last: log.entries.at(-1)?.index ?? base };
}

/** Index of the first entry needed, from the snapshot mark in the head of the last segment. */
function neededFrom(first: readonly WalRecord[]): number | undefined {
  const mark = first.find(({ type }) => type === SNAPSHOT);
  return mark && firstNeeded(mark);
}

/** The entry of the mark itself: its term shows whether the entries after it continue the snapshot or were replaced by it. */
function firstNeeded(mark: WalRecord): number {
  return decodeSnapshotMark(mark.data).index;
}

export async function hasLog(fileSystem: FileSystem, directory: string): Promise<boolean> {
  if (!(await fileSystem.exists(directory))) return false;
  const { placeholders } = await listEtcdSegments(fileSystem, directory);
  return (await fileSystem.list(directory)).some((name) => name.endsWith('.wal') && !placeholders.includes(name));
}

/**
 * The bootstrap entries, which add the initial members and are committed from the start, as in etcd. They are written together with the first
 * segment, so that an interrupted start leaves all of them or no log.
 */
function firstRecords(initial: InitialClusterState): WalRecord[] {
  if (initial.members.length === 0) return [EMPTY_SNAPSHOT_MARK];
  const entries = [...initial.members]
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map((member, i): Entry => {
      const added = { ...member, isLearner: false, clientUrls: [] };
      const change = encodeMemberChange(0n, { kind: 'add', member: added });
      return { index: i + 1, term: BOOTSTRAP_TERM, kind: 'change', data: encodeChange(change) };
    });
  const hardState: HardState = { term: BOOTSTRAP_TERM, vote: NO_NODE, commit: entries.length };
  return [EMPTY_SNAPSHOT_MARK, ...entries.map(encodeEntry), encodeHardState(hardState)];
}
