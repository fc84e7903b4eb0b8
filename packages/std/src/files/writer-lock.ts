import { type DirectoryLock, DirectoryLockedError, type FileSystem } from '../ports/file-system.js';

/** The locks of directories in which this process has a writer. */
const inUse = new WeakSet<DirectoryLock>();

/**
 * Locks a directory for one writer. If the caller has locked it, that lock remains, but a second writer is still
 * rejected: both would append to the same files.
 *
 * @param writer  its kind, for the message
 */
export async function lockForWriter(fileSystem: FileSystem, directory: string, writer: string): Promise<DirectoryLock> {
  try {
    const lock = await fileSystem.lock(directory);
    inUse.add(lock);
    return lock;
  } catch (error) {
    if (!(error instanceof DirectoryLockedError && error.isOwn)) throw error;
    const { ownLock } = error;
    if (ownLock === undefined) return { release: async () => {} };
    if (inUse.has(ownLock)) {
      const holder = `another ${writer} of this process: use that one, or close it first`;
      throw new DirectoryLockedError(directory, holder, true, ownLock);
    }
    inUse.add(ownLock);
    return { release: async () => void inUse.delete(ownLock) };
  }
}
