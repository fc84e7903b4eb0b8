import type { FileSystem } from '@kontiki/std';
import { nodeFileSystem, stayAlive } from '@kontiki/std/node';
import { OfflineError } from '../errors.js';
import { checkNotFoundedBeside } from '../etcd/leftovers.js';
import { migrationPaths } from '../etcd/migration-switch.js';
import { hasReplacedDatabase, openReplacedDatabase } from '../etcd/replaced-database.js';
import { isRestoreLeftover, UNFINISHED_LOG_MARK } from '../etcd/write-directory.js';
import {
  DataDirError,
  type DataDirPaths,
  dataDirPaths,
  isDirectory,
  isFile,
  listIfExists,
  withoutEndSlash,
} from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { findFormat, namesIn } from '../layout/format.js';
import { readCorruptionMark, readRefusalMark, refusalMarkIn } from '../layout/marks.js';
import { isSegmentName, NAMES, type Names, UPGRADE_MARK } from '../layout/names.js';
import { intentPath } from '../layout/rejoin.js';
import { type CommandOptions, Meter, meteredFiles } from '../progress.js';
import { withReads } from '../read-only-files.js';
import { refuseRunningEtcd, refuseRunningMember } from './data-directory.js';
import { type Finding, Findings, REPLACE_LOG } from './findings.js';
import { verifyEtcdDatabase, verifyKontikiDatabases, verifyTogether } from './verify-databases.js';
import { verifyLog } from './verify-log.js';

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
  readonly member:
    | { readonly id: bigint; readonly clusterId: bigint; readonly appliedIndex: number; readonly lastIndex: number }
    | undefined;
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
    if (!(error instanceof DataDirError)) throw error;
    const [problem, remedy] = error.message.split('. Nothing was changed. ');
    findings.damaged(`${snap}/db`, problem!, remedy);
  });
  const replaced = await verifyReplaced(disk, paths, findings);
  const names = replaced ? NAMES : await checkFormat(disk, paths, findings);
  const isEtcd = names !== NAMES && (await isFile(disk, `${snap}/db`));
  const format = isEtcd ? 'etcd' : 'kontiki';
  const sizes = await sizesOfFiles(disk, paths, names);
  const sum = (part: string): number =>
    [...sizes].reduce((bytes, [path, size]) => bytes + (path.endsWith(part) ? size : 0), 0);
  const about = { format, files: sizes.size, sizeBytes: sum('') } as const;
  if ((await findInterruption(disk, paths, findings)) || replaced === 'starts')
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
  if (!isSnapPresent) findings.damaged(snap, `${snap} is missing`);
  const database = isSnapPresent ? await verifyDatabase(fileSystem, snap, log, findings, names) : undefined;
  if (log !== undefined && database !== undefined) await verifyTogether(log, snap, database, findings);
  const reason = format === 'kontiki' ? await readCorruptionMark(disk, snap) : undefined;
  if (reason !== undefined)
    findings.damaged(`${snap}/corrupt`, `${snap}/corrupt says that the data is corrupt: ${reason}`);
  const refusal = await readRefusalMark(disk, snap);
  if (refusal !== undefined)
    findings.damaged(refusalMarkIn(snap), `${refusalMarkIn(snap)} keeps the member from starting: ${refusal}`);
  meter.finish();

  if (String([...sizes]) !== String([...(await sizesOfFiles(disk, paths, names))])) {
    throw new OfflineError('OFFLINE_IN_USE', `${root} was changed while it was read: stop the server first`);
  }
  const { nodeId: id = 0n, clusterId = 0n } = log?.log.metadata ?? {};
  const member = log && database && { id, clusterId, appliedIndex: database.applied, lastIndex: log.last };
  return { ...about, findings: findings.all(), member };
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
    if (!(error instanceof DataDirError)) throw error;
    const [reason, remedy] = error.message.split('. Nothing was changed. ');
    findings.damaged(path, `${problem}: ${reason}`, remedy);
    return 'refused';
  }
}

/** @returns the names of the files that are to be checked */
async function checkFormat(disk: FileSystem, paths: DataDirPaths, findings: Findings): Promise<Names> {
  const path = `${paths.snap}/db`;
  const format = await findFormat(disk, paths).catch((error: unknown) => {
    if (!(error instanceof DataDirError)) throw error;
    const [problem, remedy] = error.message.split('. Nothing was changed. ');
    findings.damaged(path, problem!, remedy);
  });
  return format === undefined ? NAMES : namesIn(format);
}

/** Reports a restore, conversion or rebuild that did not finish. @returns whether there is one: the files are not in their places then */
async function findInterruption(disk: FileSystem, paths: DataDirPaths, findings: Findings): Promise<boolean> {
  const { root, wal } = paths;
  const before = findings.all().length;
  const names = await disk.list(root);
  const hasMember = (await listIfExists(disk, paths.snap)).length > 0;
  const restores = hasMember ? [] : names.filter(isRestoreLeftover).map((name) => `${root}/${name}`);
  const { snap: ofDatabase, wal: ofLog } = migrationPaths(paths);
  const conversions = [
    ofDatabase.staging,
    ofLog.staging,
    `${paths.snap}/${UPGRADE_MARK}`,
    ...(hasMember ? [] : [`${root}/member.new`]),
  ];
  for (const path of [...restores, `${wal}/${UNFINISHED_LOG_MARK}`]) {
    if (!(await disk.exists(path))) continue;
    findings.damaged(path, `${path} is left from a restore that did not finish`, 'Run the restore again');
  }
  for (const path of [...conversions, intentPath(root)]) {
    if (!(await disk.exists(path))) continue;
    const procedure = conversions.includes(path) ? 'conversion' : 'rebuild';
    const problem = `${path} is left from a ${procedure} that did not finish, so nothing else was checked`;
    findings.repairable(path, problem, 'The next start finishes it');
  }
  return findings.all().length > before;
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
      findings.damaged(file.path, `${file.path} cannot be read behind byte ${position}: the disk reports an error`);
      buffer.fill(0);
      return Math.max(0, Math.min(buffer.length, (await file.size()) - position));
    }),
  );
}
