/*
 * A database of etcd beside a log of Kontiki: a snapshot was copied to `member/snap/db`, or etcd's data directory was put back without the
 * directory of its log. The two are converted like a directory of etcd, if the file is of the cluster and the history of the log.
 */
import { hexId } from '@kontiki/cluster';
import { decodeChange, stepsOf } from '@kontiki/raft/internal';
import { type FileSystem, messageOf } from '@kontiki/std';
import { checkOneHistory, mayBeCutShort, readWal } from '@kontiki/wal';
import { DataDirError, type DataDirPaths, listIfExists, UnusableFilesError } from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { hasEtcdDatabase } from '../layout/etcd-database.js';
import { isSegmentName, NAMES } from '../layout/names.js';
import { listEtcdSegments } from '../layout/placeholder.js';
import { REBUILD_OR_FORCE } from '../layout/remedies.js';
import { canContinue, fitLog } from '../log/fit-log.js';
import { BOOTSTRAP_TERM, boundsOf, checkEnd } from '../log/open-log.js';
import { type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { checkRecord, decodeSnapshotMark, SNAPSHOT, type SnapshotMark } from '../log/raft-records.js';
import { MembersTable } from '../tables/members.js';
import { appliedIn } from '../tables/meta.js';
import type { EtcdDatabase } from './read-database.js';
import { type EtcdDirectory, findMembers, openLoneDatabase } from './read-directory.js';
import { sinceSnapshot } from './read-log.js';

type Paths = Pick<DataDirPaths, 'snap' | 'wal'>;

/** False if there is a log of etcd too: then a whole copy was put back, and that log counts. */
export async function hasReplacedDatabase(fileSystem: FileSystem, { snap, wal }: Paths): Promise<boolean> {
  if (!(await hasEtcdDatabase(fileSystem, snap))) return false;
  if ((await listEtcdSegments(fileSystem, wal)).segments.length > 0) return false;
  return (await listIfExists(fileSystem, wal)).some((name) => isSegmentName(name, NAMES));
}

/**
 * Opens `member/snap/db` and the log of Kontiki for reading, and checks each and that they belong together. Changes no file. The caller must
 * close the database.
 *
 * @throws DataDirError with the reason and the remedy
 */
export async function openReplacedDatabase(fileSystem: FileSystem, paths: Paths): Promise<EtcdDirectory> {
  const { snap, wal } = paths;
  const files = { fileSystem, directory: wal, suffix: NAMES.logSuffix };
  let database: EtcdDatabase | undefined;
  try {
    database = await openLoneDatabase(fileSystem, `${snap}/db`);
    await checkOneHistory(files);
    const written = await readLogFor(fileSystem, wal, appliedIn(database.tables).index);
    checkEnd(written, wal);
    await checkMembers(written, database);
    checkHistory(written, database);
    const log = await fitLog(written, database.tables, wal, () => mayBeCutShort(files));
    return { log, database, membership: await findMembers(fileSystem, snap, database, { written, log }) };
  } catch (error) {
    await database?.close();
    const hasOwn = (await fileSystem.list(snap)).some((name) => isDatabaseName(name));
    throw new UnusableFilesError(
      `the log in ${wal} is of Kontiki, and cannot continue the file ${snap}/db: ${messageOf(error)}`,
      (hasOwn ? 'To go on with the data of Kontiki, remove that file. ' : '') + REBUILD_OR_FORCE,
      { cause: (error as Error).cause },
    );
  }
}

/** Reads the log from its last snapshot mark that is not beyond `applied`. Later marks are of a database that is replaced. */
async function readLogFor(fileSystem: FileSystem, directory: string, applied: number): Promise<RecoveredRaftLog> {
  const records = await readWal({ fileSystem, directory, suffix: NAMES.logSuffix, check: checkRecord });
  const marks: SnapshotMark[] = [];
  for await (const { type, data } of records) if (type === SNAPSHOT) marks.push(decodeSnapshotMark(data));
  const base = marks.findLast(({ index }) => index <= applied)?.index ?? 0;
  const later = marks.filter(({ index }) => index > applied);
  const tooOld = (cause?: unknown): DataDirError =>
    new DataDirError(`the file has applied entry ${applied}, and the log no longer has all entries since`, { cause });
  const log = await recoverRaftLog(sinceSnapshot(records, base)).catch((error: unknown) => {
    throw later.length > 0 ? tooOld(error) : error;
  });
  // Before a snapshot of the leader, entries are missing or were never committed.
  if (later.some(({ index, term }) => log.entries[index - base - 1]?.term !== term)) throw tooOld();
  return log;
}

/** A database does not name its cluster, but it has the id of every member that the cluster has had. */
async function checkMembers(log: RecoveredRaftLog, { tables }: EtcdDatabase): Promise<void> {
  const { members, removed } = await new MembersTable(tables).load();
  const present = members.map(({ id }) => id);
  const self = log.metadata.nodeId;
  if (!present.includes(self)) throw new DataDirError(`this member, ${hexId(self)}, is no member in the file`);
  const addedUpTo = (term: number): bigint[] =>
    log.entries
      .flatMap((entry) => (entry.kind === 'normal' || entry.term > term ? [] : stepsOf(decodeChange(entry))))
      .map(({ node }) => node);
  const { voters = [], learners = [] } = log.snapshot?.confState ?? {};
  const atBase = [...voters, ...learners];
  // Later additions may have been rejected.
  const missing = [...atBase, ...addedUpTo(BOOTSTRAP_TERM)].find((id) => ![...present, ...removed].includes(id));
  const inLog = [...atBase, ...addedUpTo(Number.POSITIVE_INFINITY)];
  const isAhead = appliedIn(tables).index > boundsOf(log).last;
  const other = missing ?? (isAhead ? undefined : present.find((id) => !inLog.includes(id)));
  if (other === undefined) return;
  throw new DataDirError(`the file is of another cluster, because only one of the two knows member ${hexId(other)}`);
}

function checkHistory(log: RecoveredRaftLog, { tables }: EtcdDatabase): void {
  const applied = appliedIn(tables);
  // A restore counts the entries from 1 again, so the log would be applied to data that has its changes already.
  if (applied.term <= BOOTSTRAP_TERM) {
    throw new DataDirError('the file is of a restore or of a cluster that never had a leader, and needs its own log');
  }
  const { base, last } = boundsOf(log);
  const committed = Math.min(Math.max(log.hardState?.commit ?? 0, base), applied.index, last);
  const { term = 0 } = log.entries[committed - base - 1] ?? log.snapshot ?? {};
  if (canContinue(log, applied) && (committed === applied.index ? term === applied.term : term <= applied.term)) return;
  throw new DataDirError(
    `the file has applied entry ${applied.index} in term ${applied.term}, which is not of the history of the log`,
  );
}
