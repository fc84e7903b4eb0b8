import { randomBytes, randomUUID } from 'node:crypto';
import * as fs from 'node:fs/promises';
import type { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type DirectoryLock, DirectoryLockedError } from '../ports/file-system.js';
import { claim, isOwned, type LockDirectoryPort, vacate } from './directory-lock.js';
import { createLockSocket, readLockOwner } from './lock-socket.js';
import { findFlockOwner, lockByFlock, removeFlockMarks } from './node-flock.js';
import { findHeartbeatOwner, type HeartbeatOptions, lockByHeartbeat } from './node-heartbeat-lock.js';
import { findPipeOwner, lockByPipe } from './node-pipe-lock.js';

/** Maximum bytes of a socket path including the final zero: 108 on Linux, 104 on other systems. */
const MAX_SOCKET_PATH = 104;

/** Bytes of the longest name of a socket. */
const MAX_NAME = 24;

/** Attempts while other processes claim the folder. The random pauses between them add up to about 8 s and 0.15 s. */
const CLAIM_ATTEMPTS = 40;
const RELEASE_ATTEMPTS = 6;
const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 500;

/** `statfs` types of file systems that only one host can write to, for which a socket lock is sufficient. */
const LOCAL_FILE_SYSTEMS: ReadonlySet<number> = new Set([
  0xef53, // ext2, ext3, ext4
  0x58465342, // xfs
  0x9123683e, // btrfs
  0xca451a4e, // bcachefs
  0x2fc12fc1, // zfs
  0xf2f52010, // f2fs
  0x3153464a, // jfs
  0x01021994, // tmpfs
  0x858458f6, // ramfs
  0x794c7630, // overlayfs
]);

/** Error codes of file systems without Unix sockets or hard links. */
const UNSUPPORTED: ReadonlySet<unknown> = new Set(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'EINVAL', 'ENOSYS']);

/** The locks of this process, by the real path of their folder. */
const ownLocks = new Map<string, DirectoryLock>();

/** Implements `FileSystem.lock`. */
export function lockDirectory(directory: string): Promise<DirectoryLock> {
  return lockOnce(directory, false);
}

/**
 * Like `FileSystem.lock`, for folders that people copy while they are in use: `zip` and others fail on a socket. On Linux the
 * lock is a `flock` if the program of that name is installed. Releases without this function do not see such a lock.
 */
export function lockWithoutSocket(directory: string): Promise<DirectoryLock> {
  return lockOnce(directory, process.platform === 'linux');
}

async function lockOnce(directory: string, prefersFlock: boolean): Promise<DirectoryLock> {
  const path = await fs.realpath(directory);
  const lock = await lockAmongProcesses(directory, prefersFlock).catch((error: unknown) => {
    const ownLock = ownLocks.get(path);
    if (!(error instanceof DirectoryLockedError) || ownLock === undefined) throw error;
    throw new DirectoryLockedError(directory, error.holder, true, ownLock);
  });
  const ownLock: DirectoryLock = {
    ...(lock.lost !== undefined && { lost: lock.lost }),
    release: () => {
      if (ownLocks.get(path) === ownLock) ownLocks.delete(path);
      return lock.release();
    },
  };
  ownLocks.set(path, ownLock);
  return ownLock;
}

/**
 * Finds the running process that has locked a folder. Takes no lock and changes nothing, so it also works on a read-only file system.
 * @returns a description of the process; undefined if there is none
 */
export async function findLockHolder(directory: string): Promise<string | undefined> {
  if (process.platform === 'win32') return findPipeOwner(directory);
  const holder = await withShortPath(directory, process.platform, async (pathOf) => {
    let owner: string | undefined;
    await isOwned({
      names: () => fs.readdir(directory),
      answers: async (name) => (owner = await readLockOwner(pathOf(name))) !== undefined,
    });
    return owner;
  });
  return (
    holder ?? (await findFlockOwner(directory, hostId, process.platform !== 'linux')) ?? findHeartbeatOwner(directory)
  );
}

/**
 * Processes of one host, including containers, are excluded by a Unix socket, which is released when its process ends. If other
 * hosts may access the same files (NFS, SMB, FUSE, ...), or the file system has no sockets, the owner also changes a file
 * periodically: see heartbeat-lock.ts for its guarantees. These file systems are detected on Linux only; other systems use the
 * file only if sockets are not supported. On Windows a named pipe takes the place of the socket.
 */
async function lockAmongProcesses(directory: string, prefersFlock: boolean): Promise<DirectoryLock> {
  if (process.platform === 'win32') return lockByPipe(directory);
  const socket = await lockBySocket(directory).catch(async (error: unknown) => {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (UNSUPPORTED.has(code)) return undefined;
    // FUSE drivers without sockets, such as exFAT's, cause EIO. On a local file system it is a disk error, and an owner there
    // would have no heartbeat file to be found by.
    if (code === 'EIO' && syscall === 'listen' && !(await isLocal(directory))) return undefined;
    throw error;
  });
  if (socket === undefined) return lockAmongHosts(directory, undefined, await hostId());
  let lock = socket;
  try {
    const owner = await findFlockOwner(directory, hostId, true);
    if (owner !== undefined) throw new DirectoryLockedError(directory, owner);
    if (!(await isLocal(directory))) lock = await lockAmongHosts(directory, socket, await hostId());
    // Not earlier: a mark may be that of a live owner on another host.
    await removeFlockMarks(directory);
    const flock = prefersFlock ? await lockByFlock(directory, await hostId()) : undefined;
    if (flock === undefined) return lock;
    await socket.release();
    return { ...(lock.lost && { lost: lock.lost }), release: () => lock.release().finally(flock.release) };
  } catch (error) {
    await lock.release();
    throw error;
  }
}

async function isLocal(directory: string): Promise<boolean> {
  return process.platform !== 'linux' || LOCAL_FILE_SYSTEMS.has((await fs.statfs(directory)).type);
}

/** @param socket the lock among the processes of this host; undefined if sockets are not supported */
export async function lockAmongHosts(
  directory: string,
  socket: DirectoryLock | undefined,
  host: string,
  timing: Pick<HeartbeatOptions, 'beatMs' | 'patienceMs'> = {},
): Promise<DirectoryLock> {
  try {
    const heartbeat = await lockByHeartbeat(directory, { host, isFreeOnHost: socket !== undefined, ...timing });
    return {
      lost: heartbeat.lost!,
      async release() {
        await heartbeat.release();
        await socket?.release();
      },
    };
  } catch (error) {
    await socket?.release();
    throw error;
  }
}

/** An id of this host until its next boot; if the system has none, a unique id for each process. */
async function hostId(): Promise<string> {
  try {
    return (await fs.readFile('/proc/sys/kernel/random/boot_id', 'utf8')).trim();
  } catch {
    return randomUUID();
  }
}

/** Locks the folder among the processes of this host. */
export async function lockBySocket(
  directory: string,
  platform: NodeJS.Platform = process.platform,
): Promise<DirectoryLock> {
  return withShortPath(directory, platform, async (pathOf) => {
    for (let attempt = 0; attempt < CLAIM_ATTEMPTS; attempt++) {
      if (attempt > 0) await pauseBefore(attempt);
      const owned = await tryLock(directory, pathOf);
      if (owned === undefined) continue;
      let released: Promise<void> | undefined;
      return { release: () => (released ??= release(directory, platform, owned)) };
    }
    throw new DirectoryLockedError(directory, 'another process, which has stopped while it was locking it');
  });
}

/** The socket that owns a folder. */
interface OwnedSocket {
  readonly server: Server;
  readonly name: string;
  /** Tells it from another file with the same name. */
  readonly fileId: string;
}

/** @returns undefined if a new attempt is needed. Throws DirectoryLockedError */
async function tryLock(directory: string, pathOf: (name: string) => string): Promise<OwnedSocket | undefined> {
  let owner: string | undefined;
  const port = createPort(directory, pathOf, (found) => {
    owner = found;
  });
  const server = await createLockSocket(pathOf(port.ownName)).catch(async (error: unknown) => {
    // exFAT creates a regular file before it fails. If that cannot be removed, the first error is the one to report.
    await port.remove(port.ownName).catch(() => {});
    throw error;
  });
  try {
    const outcome = await claim(port).finally(() => port.remove(port.ownName));
    if (outcome === 'taken') throw new DirectoryLockedError(directory, owner!);
    if (outcome !== 'again') return { server, name: outcome.name, fileId: await fileIdOf(pathOf(outcome.name)) };
  } catch (error) {
    server.close();
    throw error;
  }
  server.close();
  return undefined;
}

/** Removes the name of the socket, which tools that copy files stumble over, and closes it. */
async function release(directory: string, platform: NodeJS.Platform, owned: OwnedSocket): Promise<void> {
  try {
    await withShortPath(directory, platform, async (pathOf) => {
      for (let attempt = 0; attempt < RELEASE_ATTEMPTS; attempt++) {
        if (attempt > 0) await pauseBefore(attempt);
        // The folder may have been moved, and another one with its own lock may be in its place.
        if ((await fileIdOf(pathOf(owned.name))) !== owned.fileId) return;
        const port = createPort(directory, pathOf);
        await fs.link(join(directory, owned.name), join(directory, port.ownName));
        if (await vacate(port).finally(() => port.remove(port.ownName))) return;
      }
    });
  } catch {
    // The folder is gone, or its disk refuses changes. A name without a listener is no lock, and the next owner removes it.
  } finally {
    owned.server.close();
  }
}

/** @param onOwner  gets the description of each process that answers */
function createPort(
  directory: string,
  pathOf: (name: string) => string,
  onOwner: (owner: string) => void = () => {},
): LockDirectoryPort {
  const ownName = `LOCK.${randomBytes(6).toString('hex')}.new`;
  return {
    ownName,
    names: () => fs.readdir(directory),
    link: (name) => link(join(directory, ownName), join(directory, name)),
    remove: (name) => removeSocket(join(directory, name)),
    async answers(name) {
      const owner = await readLockOwner(pathOf(name));
      if (owner !== undefined) onOwner(owner);
      return owner !== undefined;
    },
  };
}

/** Avoids `rm`: after its `lstat` of a socket, Node's module loader stops following symbolic links, such as pnpm's. */
async function removeSocket(path: string): Promise<void> {
  await fs.unlink(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
}

/** Random, so that one of several claimants gets ahead. */
function pauseBefore(attempt: number): Promise<void> {
  return sleep(Math.random() * Math.min(FIRST_PAUSE_MS * 2 ** (attempt - 1), MAX_PAUSE_MS));
}

async function fileIdOf(path: string): Promise<string> {
  const { dev, ino } = await fs.lstat(path, { bigint: true });
  return `${dev}:${ino}`;
}

async function link(from: string, to: string): Promise<'linked' | 'taken' | 'gone'> {
  try {
    await fs.link(from, to);
    return 'linked';
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return 'taken';
    if (code === 'ENOENT') return 'gone';
    throw error;
  }
}

/** Runs `work` with paths in the folder that are short enough for sockets. They are valid until it ends. */
async function withShortPath<T>(
  directory: string,
  platform: NodeJS.Platform,
  work: (pathOf: (name: string) => string) => Promise<T>,
): Promise<T> {
  const folder = await fs.open(directory, 'r');
  try {
    const fitting = [directory, relative('.', directory)].find(
      (path) => Buffer.byteLength(path) + 1 + MAX_NAME < MAX_SOCKET_PATH,
    );
    if (fitting !== undefined || platform === 'linux') {
      return await work((name) => join(fitting ?? `/proc/self/fd/${folder.fd}`, name));
    }
    const path = join(tmpdir(), `kontiki-${randomBytes(6).toString('hex')}`);
    await fs.symlink(resolve(directory), path);
    return await work((name) => join(path, name)).finally(() => fs.rm(path));
  } finally {
    await folder.close();
  }
}
