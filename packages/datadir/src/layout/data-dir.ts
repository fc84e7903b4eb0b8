import type { DirectoryLock, FileSystem } from '@kontiki/std';
import { syncPath } from '@kontiki/wal/internal';
import { unexpandedPathProblem } from './unexpanded-path.js';

/** The directories in which a member stores its data. */
export interface DataDirPaths {
  readonly root: string;
  /** The raft log. */
  readonly wal: string;
  /** True if `--wal-dir` names a directory outside of `member`. */
  readonly isWalSeparate: boolean;
  /** Databases, and temporary files of snapshots. */
  readonly snap: string;
}

/** The directories of a member, locked for this process. */
export interface DataDir extends DataDirPaths {
  /** Resolves if another process has taken over the lock of one of the directories. This process must stop immediately then. */
  readonly lost: Promise<Error>;
  release(): Promise<void>;
}

/** A data directory that cannot be used. The message names the file and the remedy. */
export class DataDirError extends Error {
  override readonly name = 'DataDirError';
}

/** A refusal whose parts `verify` reports separately. */
export class UnusableFilesError extends DataDirError {
  constructor(
    readonly problem: string,
    readonly remedy: string,
    options?: ErrorOptions,
  ) {
    super(`${problem}. Nothing was changed. ${remedy}`, options);
  }
}

/**
 * Locks the data directory for this process and creates missing directories. The layout is etcd's: `member/wal` and `member/snap`. For
 * the files in them see `format.ts`.
 *
 * The log directory has a separate lock, so that two members never write to the same log, whether `--wal-dir` names it or it is in one of the
 * data directories.
 *
 * @param walDirectory  value of `--wal-dir`; undefined for `member/wal`
 * @param migrate  called when the data directory is locked, before anything in it is opened: converts the files of an etcd member
 * @throws {@link DataDirError}; DirectoryLockedError if another process has locked a directory; what `migrate` throws
 */
export async function openDataDir(
  fileSystem: FileSystem,
  root: string,
  walDirectory: string | undefined,
  migrate: (paths: DataDirPaths) => Promise<void> = async () => {},
): Promise<DataDir> {
  const paths = dataDirPaths(root, walDirectory);
  const { wal, snap, isWalSeparate } = paths;
  const locks: DirectoryLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0).reverse()) await lock.release();
  };
  const lock = async (directory: string): Promise<void> => {
    await explainRefusal(directory, async () => {
      await fileSystem.makeDirectory(directory);
      locks.push(await fileSystem.lock(directory));
    });
  };
  await refuseUnexpanded(fileSystem, root);
  if (isWalSeparate) await refuseUnexpanded(fileSystem, wal);
  await lock(root);
  try {
    if (isWalSeparate) await lock(wal);
    // May give `member` its name, so nothing in it is created before.
    await migrate(paths);
    await explainRefusal(snap, () => fileSystem.makeDirectory(snap));
    // Opening the log makes its own path durable, and with it the names in `member` if it is there.
    if (wal !== `${root}/member/wal`) await syncPath(fileSystem, snap);
    if (!isWalSeparate) await lock(wal);
    // A kill would leave this file, and `etcdutl snapshot restore` needs a directory that is empty without `member`. The lock
    // itself stays, and a process that cannot test it finds the file beside the log.
    for (const name of wal === root ? [] : await fileSystem.list(root)) {
      if (/^LOCK\..*\.flock$/.test(name)) await fileSystem.remove(`${root}/${name}`);
    }
    const lost = Promise.race(locks.map((lock) => lock.lost ?? new Promise<never>(() => {})));
    return { ...paths, lost, release };
  } catch (error) {
    await release();
    throw error;
  }
}

/** An existing directory is used whatever its name is. */
async function refuseUnexpanded(fileSystem: FileSystem, directory: string): Promise<void> {
  const problem = unexpandedPathProblem(directory);
  if (problem === undefined || (await fileSystem.exists(directory))) return;
  throw new DataDirError(`cannot create data directory ${JSON.stringify(directory)}: ${problem}`);
}

/** What people can do about a directory that the system refuses, by its error code. */
const REFUSALS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied. It must belong to the user that runs this program',
  EPERM: 'permission denied. It must belong to the user that runs this program',
  EROFS:
    'its file system is read-only. Mount a writable volume there. If a systemd unit restricts writes, add the directory to its ReadWritePaths',
  EEXIST: 'there is a file with this name, or a link whose target is missing. Is its disk mounted?',
  ENOTDIR: 'a part of its path is a file',
};

/**
 * Accesses a directory of the member.
 * @throws {@link DataDirError} if the system refuses it; otherwise what `access` throws
 */
export async function explainRefusal<Result>(directory: string, access: () => Promise<Result>): Promise<Result> {
  try {
    return await access();
  } catch (error) {
    const reason = REFUSALS[(error as { code?: string }).code ?? ''];
    if (reason === undefined) throw error;
    throw new DataDirError(`cannot access data directory ${directory}: ${reason}`, { cause: error });
  }
}

/** A file that the member may not open is not damaged, whichever step has met it. Other errors stay as they are. */
export function explainDenial(error: unknown, { root, wal, isWalSeparate }: DataDirPaths): unknown {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    const { code, path } = cause as { code?: string; path?: string };
    if (code !== 'EACCES' || path === undefined || (error as Error).message.includes(REFUSALS['EACCES']!)) continue;
    const directories = isWalSeparate ? `${root} ${wal}` : root;
    return new DataDirError(
      `cannot access ${path}: permission denied. Give the files to the user that runs this program, as with ` +
        `"chown -R USER ${directories}" and "chmod -R u+rwX ${directories}"`,
    );
  }
  return error;
}

/** @param walDirectory  value of `--wal-dir`; undefined for `member/wal` */
export function dataDirPaths(root: string, walDirectory: string | undefined): DataDirPaths {
  const member = `${root}/member`;
  const snap = `${member}/snap`;
  const [inner, outer] = [normalized(walDirectory ?? `${member}/wal`), normalized(member)];
  // Written like the other paths, so that a directory in `member` can be told by its beginning.
  if (inner.startsWith(`${outer}/`))
    return { root, wal: member + inner.slice(outer.length), isWalSeparate: false, snap };
  return { root, wal: withoutEndSlash(walDirectory!), isWalSeparate: true, snap };
}

export function withoutEndSlash(path: string): string {
  return path.replace(/(?<=.)\/+$/, '');
}

/** Without empty parts, `.` and, where possible, `..`. */
function normalized(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return (path.startsWith('/') ? '/' : '') + parts.join('/');
}

/** The names in a directory; none if it is missing. */
export async function listIfExists(fileSystem: FileSystem, directory: string): Promise<readonly string[]> {
  return (await fileSystem.exists(directory)) ? fileSystem.list(directory) : [];
}

export async function isDirectory(fileSystem: FileSystem, path: string): Promise<boolean> {
  return (await fileSystem.exists(path)) && !(await isFile(fileSystem, path));
}

/** Whether there is a file, not a directory, with this path. */
export async function isFile(fileSystem: FileSystem, path: string): Promise<boolean> {
  if (!(await fileSystem.exists(path))) return false;
  try {
    await fileSystem.list(path);
    return false;
  } catch (error) {
    if ((error as { code?: string }).code === 'ENOTDIR') return true;
    throw error;
  }
}
