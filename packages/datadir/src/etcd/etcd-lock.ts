/*
 * Detects a running etcd by its file locks: flock on the database, fcntl on the segments of the log. Node has no API for either, so this reads
 * the list of locks of the system.
 */
import { constants, open, readdir, readFile, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';

/** Its type in `statfs`. */
const BTRFS = 0x9123683e;

/** `O_EXLOCK` of macOS and the BSDs: locks the file as it is opened. */
const OPEN_LOCKED = 0x20;

/**
 * Finds a file of the database and the log that another process has locked.
 *
 * This takes no lock, so etcd may start right after it. Callers must check again before they replace a file.
 *
 * @param database  path of `member/snap/db`; may be missing
 * @param walDirectory  may be missing; undefined for a database without a log
 */
export async function findEtcdLock(database: string, walDirectory: string | undefined): Promise<string | undefined> {
  const files = [database];
  if (walDirectory !== undefined) {
    const names = (await readdir(walDirectory).catch(ignoreMissing)) ?? [];
    files.push(...names.filter((name) => name.endsWith('.wal')).map((name) => join(walDirectory, name)));
  }
  const locks = process.platform === 'linux' ? await readFile('/proc/locks', 'utf8').catch(ignoreMissing) : undefined;
  for (const file of files) {
    if (locks === undefined ? await cannotLock(file) : await isListed(file, locks)) return file;
  }
  return undefined;
}

/**
 * The list omits flocks of processes in other containers. The locks of the log belong to no process and are always listed.
 * @param locks  lines as `1: FLOCK  ADVISORY  WRITE 1234 fd:01:131077 0 EOF`
 */
async function isListed(file: string, locks: string): Promise<boolean> {
  const found = await stat(file, { bigint: true }).catch(ignoreMissing);
  if (found === undefined) return false;
  const { ino, dev } = found;
  const major = (dev >> 8n) & 0xfffn;
  const minor = (dev & 0xffn) | ((dev >> 12n) & 0xfff00n);
  for (const [, listedMajor, listedMinor, inode] of locks.matchAll(/ ([0-9a-f]+):([0-9a-f]+):(\d+) /g)) {
    if (BigInt(inode!) !== ino || BigInt(`0x${listedMajor}`) !== major) continue;
    if (BigInt(`0x${listedMinor}`) === minor) return true;
    // Each subvolume of btrfs has a device number of its own, which the list does not use.
    if (major === 0n && (await statfs(file)).type === BTRFS) return true;
  }
  return false;
}

async function cannotLock(file: string): Promise<boolean> {
  // On Windows, reading a locked file fails.
  if (process.platform === 'win32' || process.platform === 'linux') return false;
  try {
    const handle = await open(file, constants.O_RDONLY | constants.O_NONBLOCK | OPEN_LOCKED);
    await handle.close();
    return false;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EAGAIN' || code === 'EWOULDBLOCK') return true;
    if (code === 'ENOENT') return false;
    throw error;
  }
}

function ignoreMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}
