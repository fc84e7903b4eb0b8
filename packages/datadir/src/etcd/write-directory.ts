/*
 * A new data directory appears complete or not at all, also after a crash:
 *
 *   <data>/member.restore.tmp    made first; all files are written here and made durable. No member founds a cluster beside it
 *   <data>/member                the same directory after one atomic rename
 *
 * The data directory and a separate log directory may be links or mount points, so they are not renamed. The log directory first gets an empty
 * segment whose sequence number is not the next one. Every server refuses such a log, so neither half is usable alone. That segment is removed
 * last. Both directories are locked meanwhile.
 */

import type { DirectoryLock, FileSystem } from '@kontiki/std';
import { isDirectory, listIfExists } from '../layout/data-dir.js';
import { isRestoreLeftover, UNFINISHED_LOG_MARK } from '../layout/names.js';

export interface DirectoryHost {
  readonly fileSystem: FileSystem;
  /** Removes a file, or a directory with everything in it; nothing when there is none. */
  removeAll(path: string): Promise<void>;
  /** The path with its links resolved, as far as it exists. */
  realPath(path: string): Promise<string>;
  /** Whether the path is a link or a mount point. */
  leadsElsewhere(path: string): Promise<boolean>;
}

/** Absolute, and without a slash at the end. */
export interface DirectoryPaths {
  readonly dataDirectory: string;
  /** Default: `member/wal` in the data directory. */
  readonly walDirectory?: string | undefined;
}

/** Temporary directories of a member that is being written. */
export interface MemberDirectories {
  /** For the database `db` and `.snap` files. */
  readonly snap: string;
  /** For the segments of the log. */
  readonly wal: string;
}

/** A directory that has data already. */
export class OccupiedError extends Error {
  override readonly name = 'OccupiedError';

  constructor(readonly directory: 'data' | 'wal') {
    super(`the ${directory} directory is not empty`);
  }
}

const UNFINISHED = 'member.restore.tmp';
const UNFINISHED_LOG = 'restore.tmp';
/** The lock, also that of a process that was killed; the folder of fsck; and what conversions and rebuilds have set aside. */
const NO_DATA = {
  data: /^(LOCK\..*|lost\+found|member\.removed-\d+|member\.etcd(-\d+)?)$/,
  wal: /^(LOCK\..*|lost\+found|member\.removed-\d+|etcd(-\d+)?)$/,
} as const;

/**
 * Writes the data directory of a member. The directories must be missing, empty, or have only what an interrupted call left.
 *
 * @param write  puts durable files into the directories; what it throws is thrown, and nothing new is left then
 * @throws OccupiedError; DirectoryLockedError if another process uses one of the directories
 */
export async function writeDirectory<T>(
  host: DirectoryHost,
  paths: DirectoryPaths,
  write: (directories: MemberDirectories) => Promise<T>,
): Promise<T> {
  const { fileSystem } = host;
  const layout = await layoutOf(host, paths);
  const { root, separateWal } = layout;
  await checkVacant(host, paths);
  const isWalNew = separateWal !== undefined && !(await fileSystem.exists(separateWal));
  const locks: DirectoryLock[] = [];
  try {
    for (const directory of [root, separateWal ?? []].flat()) {
      await fileSystem.makeDirectory(directory);
      locks.push(await fileSystem.lock(directory));
    }
    // Another process may have written it before the lock was taken.
    await checkVacant(host, paths);
    return await writeLocked(host, layout, write);
  } finally {
    for (const lock of locks.reverse()) await lock.release();
    // After a failure: etcdutl refuses a log directory that exists.
    if (isWalNew && (await listIfExists(fileSystem, separateWal)).length === 0) await host.removeAll(separateWal);
  }
}

interface Layout {
  readonly root: string;
  readonly member: string;
  readonly unfinished: string;
  /** The log directory, if it is outside of `member`. */
  readonly separateWal: string | undefined;
  readonly directories: MemberDirectories;
}

async function layoutOf(host: DirectoryHost, { dataDirectory, walDirectory }: DirectoryPaths): Promise<Layout> {
  // A link may hide that the log is in `member`.
  const root = await host.realPath(dataDirectory);
  const [member, unfinished] = [`${root}/member`, `${root}/${UNFINISHED}`];
  const wal = walDirectory === undefined ? `${member}/wal` : await host.realPath(walDirectory);
  const isInside = `${wal}/`.startsWith(`${member}/`);
  const directories = {
    snap: `${unfinished}/snap`,
    wal: isInside ? unfinished + wal.slice(member.length) : `${wal}/${UNFINISHED_LOG}`,
  };
  return { root, member, unfinished, separateWal: isInside ? undefined : wal, directories };
}

/** Checks what {@link writeDirectory} needs, without a change. @throws OccupiedError */
export async function checkVacant(host: DirectoryHost, paths: DirectoryPaths): Promise<void> {
  const { root, member, separateWal } = await layoutOf(host, paths);
  const namesIn = (path: string, directory: 'data' | 'wal'): Promise<readonly string[]> =>
    listIfExists(host.fileSystem, path).then(
      (names) => names.filter((name) => !NO_DATA[directory].test(name)),
      () => Promise.reject(new OccupiedError(directory)),
    );
  for (const name of await namesIn(root, 'data')) {
    const path = `${root}/${name}`;
    if (isRestoreLeftover(name)) continue;
    if (path !== member && `${separateWal}/`.startsWith(`${await host.realPath(path)}/`)) continue;
    if (path !== member || !(await isSkeleton(host, member))) throw new OccupiedError('data');
  }
  if (separateWal === undefined) return;
  const names = await namesIn(separateWal, 'wal');
  const isLeftover =
    names.includes(UNFINISHED_LOG_MARK) && names.every((name) => name.endsWith('.wal') || name === UNFINISHED_LOG);
  if (separateWal === root || (names.length > 0 && !isLeftover)) throw new OccupiedError('wal');
}

/** Whether a directory has no data, and may be replaced. A member that refuses to start leaves such a `member`. */
async function isSkeleton(host: DirectoryHost, path: string): Promise<boolean> {
  if ((await host.leadsElsewhere(path)) || !(await isDirectory(host.fileSystem, path))) return false;
  for (const name of await host.fileSystem.list(path)) {
    if (!name.startsWith('LOCK.') && !(await isSkeleton(host, `${path}/${name}`))) return false;
  }
  return true;
}

async function writeLocked<T>(
  host: DirectoryHost,
  { root, member, unfinished, separateWal, directories }: Layout,
  write: (directories: MemberDirectories) => Promise<T>,
): Promise<T> {
  const { fileSystem } = host;
  const leftovers = (await fileSystem.list(root)).filter(isRestoreLeftover);
  const empty = async (directory: string): Promise<void> => {
    for (const name of await listIfExists(fileSystem, directory)) await host.removeAll(`${directory}/${name}`);
  };
  let result: T;
  try {
    await fileSystem.makeDirectory(unfinished);
    for (const directory of [root, parentOf(root)]) await fileSystem.syncDirectory(directory);
    for (const name of leftovers) if (name !== UNFINISHED) await host.removeAll(`${root}/${name}`);
    await empty(unfinished);
    if (separateWal !== undefined) await beginLog(host, separateWal);
    await fileSystem.makeDirectory(directories.snap);
    await fileSystem.makeDirectory(directories.wal);
    result = await write(directories);
    await fileSystem.syncDirectory(directories.snap);
    await fileSystem.syncDirectory(unfinished);
    if (separateWal !== undefined) await publishLog(host, separateWal);
    // etcd does not know the lock, and may have been started meanwhile.
    if ((await fileSystem.exists(member)) && !(await isSkeleton(host, member))) throw new OccupiedError('data');
    await host.removeAll(member);
    await fileSystem.rename(unfinished, member);
  } catch (error) {
    if (separateWal !== undefined) {
      await clearLog(host, separateWal);
      await host.removeAll(`${separateWal}/${UNFINISHED_LOG_MARK}`);
    }
    // An earlier restore is still unfinished.
    await (leftovers.length > 0 ? empty(unfinished) : host.removeAll(unfinished));
    throw error;
  }
  await fileSystem.syncDirectory(root);
  if (separateWal !== undefined) {
    await fileSystem.remove(`${separateWal}/${UNFINISHED_LOG_MARK}`);
    await fileSystem.syncDirectory(separateWal);
  }
  return result;
}

async function beginLog(host: DirectoryHost, wal: string): Promise<void> {
  const { fileSystem } = host;
  const mark = `${wal}/${UNFINISHED_LOG_MARK}`;
  if (!(await fileSystem.exists(mark))) await (await fileSystem.open(mark, 'create')).close();
  await clearLog(host, wal);
  await fileSystem.syncDirectory(parentOf(wal));
}

/** Removes everything that was written to a separate log directory, except for its mark. */
async function clearLog({ fileSystem, removeAll }: DirectoryHost, wal: string): Promise<void> {
  for (const name of await fileSystem.list(wal)) {
    const isWritten = name === UNFINISHED_LOG || (name.endsWith('.wal') && name !== UNFINISHED_LOG_MARK);
    if (isWritten) await removeAll(`${wal}/${name}`);
  }
  await fileSystem.syncDirectory(wal);
}

async function publishLog({ fileSystem, removeAll }: DirectoryHost, wal: string): Promise<void> {
  const written = `${wal}/${UNFINISHED_LOG}`;
  for (const name of await fileSystem.list(written)) await fileSystem.rename(`${written}/${name}`, `${wal}/${name}`);
  await fileSystem.syncDirectory(wal);
  await removeAll(written);
  await fileSystem.syncDirectory(wal);
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}
