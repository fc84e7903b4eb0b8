import type { DirectoryLock } from '@kontiki/std';
import { nodeFileSystem, stayAlive } from '@kontiki/std/node';
import type { DataDirPaths } from '../layout/data-dir.js';
import { lockDirectory } from './data-directory.js';
import { nodeHost } from './host.js';

/**
 * Changes the files of a stopped member, which cannot start meanwhile. New files are given to the directory's owner.
 * @throws OfflineError `OFFLINE_IN_USE`, `OFFLINE_NOT_FOUND`
 */
export async function whileLocked<T>(paths: DataDirPaths, change: () => Promise<T>): Promise<T> {
  const locks = new Map<string, DirectoryLock>();
  const end = stayAlive();
  try {
    locks.set(paths.root, await lockDirectory(paths.root));
    if (await nodeFileSystem.exists(paths.wal)) locks.set(paths.wal, await lockDirectory(paths.wal));
    return await change();
  } finally {
    end();
    for (const lock of [...locks.values()].reverse()) await lock.release();
    // Without a log nothing was written, and the directory may not be that of a member.
    if (locks.has(paths.wal)) for (const directory of locks.keys()) await nodeHost.adoptOwner(directory);
  }
}
