import type { FileSystem } from '@kontiki/std';
import { nodeFileSystem, stayAlive } from '@kontiki/std/node';
import { OfflineError } from '../errors.js';
import { checkNotFoundedBeside } from '../etcd/leftovers.js';
import { hasReplacedDatabase, openReplacedDatabase } from '../etcd/replaced-database.js';
import {
  type DataDirPaths,
  dataDirPaths,
  isDirectory,
  isFile,
  listIfExists,
  UnusableFilesError,
  withoutEndSlash,
} from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { findFormat, namesIn } from '../layout/format.js';
import { isUnfinished, MARKER_POLICY, readMarkers } from '../layout/markers.js';
import { isSegmentName, NAMES, type Names } from '../layout/names.js';
import { readLoggedMembers } from '../log/force-new-cluster.js';
import { type CommandOptions, Meter, meteredFiles } from '../progress.js';
import { withReads } from '../read-only-files.js';
import { confStateIn } from '../tables/meta.js';
import { refuseRunningEtcd, refuseRunningMember } from './data-directory.js';
import { type Finding, Findings, REPLACE_LOG, REPLACE_MEMBER } from './findings.js';
import {
  type VerifiedDatabase,
  verifyEtcdDatabase,
  verifyKontikiDatabases,
  verifyTogether,
} from './verify-databases.js';
import { type VerifiedLog, verifyLog } from './verify-log.js';

export interface VerifyOptions extends CommandOptions {
  /** The directory of a stopped Kontiki or etcd. */
  readonly dataDirectory: string;
  /** Where the log is, when it is not in the data directory. */
  readonly walDirectory?: string;
}

export interface VerifyResult {
  /** Empty if all is sound. */
  readonly findings: readonly Finding[];
  /** Whose format it has. The database of etcd has no checksums, so a changed key or value in it is not found. */
  readonly format: 'etcd' | 'kontiki';
  /** The number of files of the log and the databases. */
  readonly files: number;
  readonly sizeBytes: number;
  /** Undefined if the log or the database cannot be read. */
  readonly member: VerifiedMember | undefined;
}

interface VerifiedMember {
  readonly id: bigint;
  readonly clusterId: bigint;
  readonly appliedIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** As of the last entry. */
  readonly voters: readonly bigint[];
  /** Whether it is a voter or a learner then. */
  readonly isMember: boolean;
}

/**
 * Reads a whole data directory and reports each file that is damaged or missing. Changes nothing and takes no lock, so it works on a read-only
 * disk, and does not keep a member from starting: the check fails then.
 *
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE`
 */
export async function verifyDirectory(options: VerifyOptions): Promise<VerifyResult> {
  const paths = dataDirPaths(withoutEndSlash(options.dataDirectory), options.walDirectory);
  const { root, wal } = paths;
  if (!(await isDirectory(nodeFileSystem, root))) {
    throw new OfflineError('OFFLINE_NOT_FOUND', `open ${root}: no such directory`);
  }
  const refuseRunning = async (): Promise<void> => {
    for (const directory of [root, wal]) {
      if (await isDirectory(nodeFileSystem, directory)) await refuseRunningMember(directory);
    }
    await refuseRunningEtcd(root, wal);
  };
  const end = stayAlive();
  try {
    await refuseRunning();
    // Whatever was found while a server ran says nothing.
    return await verifyFiles(nodeFileSystem, paths, options).finally(refuseRunning);
  } finally {
    end();
  }
}

/** The same with the I/O of the caller, and without a look for running servers. */
export async function verifyFiles(
  disk: FileSystem,
  paths: DataDirPaths,
  options: CommandOptions,
): Promise<VerifyResult> {
  const { root, snap, wal } = paths;
  const findings = new Findings();
  await checkNotFoundedBeside(disk, paths).catch((error: unknown) => {
    if (!(error instanceof UnusableFilesError)) throw error;
    findings.damaged(`${snap}/db`, error.problem, error.remedy);
  });
  const replaced = await verifyReplaced(disk, paths, findings);
  const names = replaced ? NAMES : await checkFormat(disk, paths, findings);
  const isEtcd = names !== NAMES && (await isFile(disk, `${snap}/db`));
  const format = isEtcd ? 'etcd' : 'kontiki';
  const sizes = await sizesOfFiles(disk, paths, names);
  const sum = (part: string): number =>
    [...sizes].reduce((bytes, [path, size]) => bytes + (path.endsWith(part) ? size : 0), 0);
  const about = { format, files: sizes.size, sizeBytes: sum('') } as const;
  const markers = await readMarkers(disk, paths);
  for (const marker of markers) {
    const { kind, path, problem, remedy } = marker;
    // The mark is about the database that a file has replaced.
    if (kind === 'corrupt' && (isEtcd || replaced === 'starts')) continue;
    findings[MARKER_POLICY[kind].verify](
      path,
      isUnfinished(marker) ? `${problem}, so nothing else was checked` : problem,
      remedy,
    );
  }
  if (markers.some(isUnfinished) || replaced === 'starts')
    return { ...about, findings: findings.all(), member: undefined };
  if (sizes.size === 0)
    throw new OfflineError('OFFLINE_NOT_FOUND', `${root} is no data directory: ${snap}/db is missing`);

  // The log is read twice.
  const meter = new Meter(options, 'check', sum('') + sum('.wal'));
  const fileSystem = withReportedErrors(meteredFiles(disk, meter), findings);
  const isLogPresent = [...sizes.keys()].some((path) => path.endsWith('.wal'));
  if (!isLogPresent) {
    const remedy = `If the member was started with --wal-dir, name that here too. Otherwise: ${REPLACE_LOG}`;
    findings.damaged(wal, `${wal} has no log`, remedy);
  }
  const log = isLogPresent ? await verifyLog(fileSystem, wal, format, names, findings) : undefined;
  const verifyDatabase = format === 'etcd' ? verifyEtcdDatabase : verifyKontikiDatabases;
  const isSnapPresent = await disk.exists(snap);
  if (!isSnapPresent) findings.damaged(snap, `${snap} is missing`, REPLACE_MEMBER);
  const database = isSnapPresent ? await verifyDatabase(fileSystem, snap, log, findings, names) : undefined;
  if (log !== undefined && database !== undefined) await verifyTogether(log, snap, database, findings);
  meter.finish();

  if (String([...sizes]) !== String([...(await sizesOfFiles(disk, paths, names))])) {
    throw new OfflineError('OFFLINE_IN_USE', `${root} was changed while it was read: stop the server first`);
  }
  const member = log && database && describeMember(log, database);
  // Other damage must not lead the operator to replace what may be the only current data.
  const refusal = markers.find(({ kind }) => kind === 'refused');
  const all = findings
    .all()
    .map((finding) =>
      refusal === undefined || finding.path === refusal.path
        ? finding
        : { ...finding, remedy: `Follow the advice for ${refusal.path} first. ${finding.remedy}` },
    );
  return { ...about, findings: all, member };
}

function describeMember({ log, last }: VerifiedLog, { applied, tables }: VerifiedDatabase): VerifiedMember {
  const { nodeId: id, clusterId } = log.metadata;
  const confState = (tables && confStateIn(tables)) ?? { voters: [], learners: [] };
  const { voters, members } = readLoggedMembers(log, confState, applied);
  const lastTerm = (log.entries.at(-1) ?? log.snapshot)?.term ?? 0;
  return {
    id,
    clusterId,
    appliedIndex: applied,
    lastIndex: last,
    lastTerm,
    voters: [...voters],
    isMember: members.has(id),
  };
}

/** Checks a database file beside the log of Kontiki. @returns undefined if there is none */
async function verifyReplaced(
  disk: FileSystem,
  paths: DataDirPaths,
  findings: Findings,
): Promise<'starts' | 'refused' | undefined> {
  const path = `${paths.snap}/db`;
  if (!(await hasReplacedDatabase(disk, paths))) return undefined;
  if ((await findFormat(disk, paths).catch(() => undefined)) !== 'etcd') return undefined;
  const problem = `${path} was not written by Kontiki`;
  try {
    await (await openReplacedDatabase(disk, paths)).database.close();
    findings.repairable(path, problem, 'It fits the log. The next start makes it the database');
    return 'starts';
  } catch (error) {
    if (!(error instanceof UnusableFilesError)) throw error;
    findings.damaged(path, `${problem}: ${error.problem}`, error.remedy);
    return 'refused';
  }
}

/** @returns the names of the files that are to be checked */
async function checkFormat(disk: FileSystem, paths: DataDirPaths, findings: Findings): Promise<Names> {
  const path = `${paths.snap}/db`;
  const format = await findFormat(disk, paths).catch((error: unknown) => {
    if (!(error instanceof UnusableFilesError)) throw error;
    findings.damaged(path, error.problem, error.remedy);
  });
  return format === undefined ? NAMES : namesIn(format);
}

/** By path, for the files that are checked. */
async function sizesOfFiles(
  disk: FileSystem,
  { snap, wal }: DataDirPaths,
  names: Names,
): Promise<ReadonlyMap<string, number>> {
  const sizes = new Map<string, number>();
  const add = async (directory: string, pattern: Pick<RegExp, 'test'>): Promise<void> => {
    for (const name of await listIfExists(disk, directory)) {
      const path = `${directory}/${name}`;
      if (directory === snap && isDatabaseName(name, names) && (await isDirectory(disk, path))) {
        await add(path, /\.kvs$|^(index|kept)$/);
      } else if (pattern.test(name) && (await isFile(disk, path))) {
        const file = await disk.open(path, 'read');
        sizes.set(path, await file.size().finally(() => file.close()));
      }
    }
  };
  await add(wal, { test: (name) => isSegmentName(name, names) });
  await add(snap, /^db$|\.snap$/);
  return sizes;
}

/** A sector that the disk cannot read is a finding, and reads as zeros, so that the other files are still checked. */
function withReportedErrors(fileSystem: FileSystem, findings: Findings): FileSystem {
  return withReads(fileSystem, (file, buffer, position) =>
    file.read(buffer, position).catch(async (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EIO') throw error;
      findings.damaged(
        file.path,
        `${file.path} cannot be read behind byte ${position}: the disk reports an error`,
        REPLACE_MEMBER,
      );
      buffer.fill(0);
      return Math.max(0, Math.min(buffer.length, (await file.size()) - position));
    }),
  );
}
