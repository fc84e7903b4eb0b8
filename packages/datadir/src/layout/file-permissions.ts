import { chmod, lstat, readdir, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { hasEtcdDatabase } from './etcd-database.js';

const FOLDER_MODE = 0o700;
const FILE_MODE = 0o600;
const OTHERS = 0o077;

/** Names that the server creates in a data directory, and in a separate log directory. */
const IN_DATA = /^(member|fixtures|LOCK.*)$/;
const IN_LOG = /^(.*\.wal|.*\.tmp|LOCK.*)$/;
/** Files that are kept for going back to etcd. They are not changed. */
const KEPT = /^(member\.(etcd|kontiki).*|etcd(-\d+)?)$/;

interface Counts {
  changed: number;
  kept: number;
}

/** Removes group and world permissions from the data and log directories. On Windows, files inherit the permissions of their folder. */
export async function restrictDataDirectory(
  { dataDirectory, walDirectory }: { readonly dataDirectory: string; readonly walDirectory?: string | undefined },
  logger: Logger,
  platform: NodeJS.Platform = process.platform,
): Promise<void> {
  if (platform === 'win32') return;
  // An error is left to the start, which explains it.
  const isEtcd = await hasEtcdDatabase(nodeFileSystem, join(dataDirectory, 'member/snap')).catch(() => true);
  // The files of an etcd member stay as they are. They are converted, and then there are new ones.
  if (isEtcd) return;
  await restrictPermissions(dataDirectory, IN_DATA, logger);
  if (walDirectory !== undefined) await restrictPermissions(walDirectory, IN_LOG, logger);
}

/**
 * Removes group and world permissions from a directory and its contents. Files created later have none anyway. Files that belong to another user
 * cannot be changed and are logged.
 *
 * @param ours  names created by the server. If the directory has other files, these and the directory itself are not changed
 */
export async function restrictPermissions(path: string, ours: RegExp, logger: Logger): Promise<void> {
  const counts: Counts = { changed: 0, kept: 0 };
  // The directory itself may be a symbolic link given by the operator.
  const folder = await realpath(path).catch(() => path);
  const names = await readdir(folder).catch(() => undefined);
  // Missing, or not a directory: a file that was named by mistake is left alone.
  if (names === undefined) return;
  const known = names.filter((name) => ours.test(name));
  const isOurs = names.every((name) => ours.test(name) || KEPT.test(name));
  if (isOurs) await restrictOne(folder, counts);
  for (const name of known) await each(join(folder, name), counts);
  if (counts.changed > 0) {
    logger.warn('removed group and world permissions from files of the data directory', {
      directory: folder,
      changed: counts.changed,
    });
  }
  if (counts.kept > 0) {
    logger.warn('files of the data directory have group or world permissions, which could not be removed', {
      directory: folder,
      'recommended-permission': '-rwx------',
    });
  }
}

async function each(path: string, counts: Counts): Promise<void> {
  if (!(await restrictOne(path, counts))) return;
  for (const name of await readdir(path).catch(() => [])) if (!KEPT.test(name)) await each(join(path, name), counts);
}

/** @returns whether it is a directory */
async function restrictOne(path: string, counts: Counts): Promise<boolean> {
  // Symbolic links are not followed: their targets may not belong to the server.
  const found = await lstat(path).catch(() => undefined);
  if (found === undefined || !(found.isDirectory() || found.isFile())) return false;
  if ((found.mode & OTHERS) !== 0) {
    await chmod(path, found.isDirectory() ? FOLDER_MODE : FILE_MODE).then(
      () => counts.changed++,
      () => counts.kept++,
    );
  }
  return found.isDirectory();
}
