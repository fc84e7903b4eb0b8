import { verifyFileBackend } from '@kontiki/mvcc/files';
import type { FileSystem } from '@kontiki/std';
import { EMPTY_DATABASE } from '../database/replay-database.js';
import { OfflineError } from '../errors.js';
import { readSnapshotFile } from '../etcd/read-snapshot-file.js';
import { SmallTables } from '../etcd/small-tables.js';
import { DataDirError } from '../layout/data-dir.js';
import { listDatabases } from '../layout/database-dirs.js';
import type { Names } from '../layout/names.js';
import { canContinue, fitLog } from '../log/fit-log.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { appliedIn, type Rows } from '../tables/meta.js';
import { AFTER_CRASH, type Findings, REPLACE_LOG, REPLACE_MEMBER } from './findings.js';
import type { VerifiedLog } from './verify-log.js';

/** The database that a start would use. */
export interface VerifiedDatabase {
  readonly path: string;
  readonly applied: number;
  readonly tables: Rows | undefined;
}

const UNUSED = 'It is not in use. The next start removes it';
const IN_COPY =
  'In a copy of a running member, the next start continues from the database. Otherwise it is damage: rebuild the member';
const REPLAYED = 'The next start applies the missing entries again from the log. Look at the health of the disk';
const CACHE = 'It is only a cache, which the next start builds again. Look at the health of the disk';

/**
 * Checks every file of the databases of a Kontiki member.
 * @param log  undefined if it cannot be used
 * @returns undefined if the database in use cannot be opened, or there is none
 */
export async function verifyKontikiDatabases(
  fileSystem: FileSystem,
  snap: string,
  log: VerifiedLog | undefined,
  findings: Findings,
  names: Names,
): Promise<VerifiedDatabase | undefined> {
  const databases = [];
  for (const { path, index } of await listDatabases(fileSystem, snap, names)) {
    if (!(await fileSystem.exists(path))) continue;
    const { problems, tables } = await verifyFileBackend({
      fileSystem,
      directory: path,
      ...(log && { canReplay: (rows) => canContinue(log.log, appliedIn(rows)) }),
    });
    // The log has no mark of a snapshot that was being received.
    const isCandidate = log === undefined || index <= log.base;
    databases.push({
      path,
      problems,
      tables,
      isCandidate,
      applied: tables === undefined ? -1 : appliedIn(tables).index,
    });
  }
  const candidates = databases.filter(({ isCandidate }) => isCandidate).sort((a, b) => a.applied - b.applied);
  const inUse =
    candidates.findLast(({ applied }) => log && log.base <= applied && applied <= log.last) ?? candidates.at(-1);
  const isUsable = log !== undefined && inUse !== undefined && inUse.applied >= log.base;
  for (const database of databases) {
    for (const { kind, file, message } of database.problems) {
      const problem = message.replace(/[.:] (Put|[Rr]estore) .*$/, '');
      if (isUsable && database !== inUse) findings.repairable(file, problem, UNUSED);
      else if (kind === 'corrupt') findings.damaged(file, problem, REPLACE_MEMBER);
      else findings.repairable(file, problem, kind === 'torn' ? AFTER_CRASH : CACHE);
    }
  }
  if (inUse === undefined) {
    const path = `${snap}/${names.database}`;
    if (log?.base === 0 || (await log?.isReplayable(snap, EMPTY_DATABASE)))
      findings.repairable(path, `${path} is missing`, 'The next start builds it again from the log');
    else findings.damaged(path, `${path} is missing`, REPLACE_MEMBER);
  }
  // One that cannot be opened may be the later one.
  return isUsable || candidates.every(({ applied }) => applied >= 0) ? inUse : undefined;
}

/** The same for an etcd member. Its database has no checksums, so only its structure is checked. */
export async function verifyEtcdDatabase(
  fileSystem: FileSystem,
  snap: string,
  log: VerifiedLog | undefined,
  findings: Findings,
): Promise<VerifiedDatabase | undefined> {
  for (const name of await fileSystem.list(snap)) {
    const path = `${snap}/${name}`;
    if (!name.endsWith('.snap') || (await readSnapshotFile(fileSystem, path)) !== undefined) continue;
    findings.damaged(path, `${path} is damaged: its checksum does not match`, REPLACE_LOG);
  }
  const database = await verifyFile(fileSystem, `${snap}/db`, findings);
  if (database === undefined || log === undefined || database.applied >= log.base) return database;
  // etcd stopped before it had put a snapshot of its leader in place.
  const received = `${snap}/${log.base.toString(16).padStart(16, '0')}.snap.db`;
  return (await fileSystem.exists(received)) ? verifyFile(fileSystem, received, findings) : database;
}

/** Checks that the log has the entries that the database needs. */
export async function verifyTogether(
  { log, base, last, lastSegment, mayBeCutShort, isReplayable }: VerifiedLog,
  snap: string,
  { path, applied, tables }: VerifiedDatabase,
  findings: Findings,
): Promise<void> {
  const fits =
    tables !== undefined && (await fitLog(log, tables, lastSegment, mayBeCutShort).catch(ignoreRefusal)) !== undefined;
  if (applied > last) {
    const problem = `${lastSegment} ends at entry ${last}, but the database has applied ${applied}`;
    if (fits) findings.repairable(lastSegment, problem, IN_COPY);
    else findings.damaged(lastSegment, `${problem}: it is cut short or older, or a later file is missing`, REPLACE_LOG);
  } else if (applied < base) {
    const problem = `${path} has applied entry ${applied}, but the log begins behind ${base}`;
    if (tables !== undefined && (await isReplayable(snap, tables))) findings.repairable(path, problem, REPLAYED);
    else findings.damaged(path, `${problem}: its last file is cut short, older or missing`, REPLACE_MEMBER);
  } else if (!fits)
    findings.damaged(path, `${path} and the log have different entries at index ${applied}`, REPLACE_MEMBER);
}

function ignoreRefusal(error: unknown): undefined {
  if (!(error instanceof DataDirError)) throw error;
}

async function verifyFile(
  fileSystem: FileSystem,
  path: string,
  findings: Findings,
): Promise<VerifiedDatabase | undefined> {
  const file = await DatabaseFile.open(fileSystem, path);
  try {
    await file.check({});
    const tables = await file.read({}, 'check', SmallTables.read);
    return { path, tables, applied: appliedIn(tables).index };
  } catch (error) {
    if (!(error instanceof OfflineError)) throw error;
    findings.damaged(path, `${path} is damaged: ${((error.cause ?? error) as Error).message}`, REPLACE_MEMBER);
    return undefined;
  } finally {
    await file.close();
  }
}
