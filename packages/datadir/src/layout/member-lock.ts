import { type DirectoryLock, DirectoryLockedError } from '@kontiki/std';
import { findLockHolder, lockWithoutSocket } from '@kontiki/std/node';

/** `FileSystem.lock` for the directories of a member on a real disk. */
export function lockMemberDirectory(directory: string): Promise<DirectoryLock> {
  return lockWithoutSocket(directory).catch(async (error: unknown) => {
    if (!(error instanceof DirectoryLockedError) || error.isOwn || /\d/.test(error.holder)) throw error;
    // Of a running member, only the directory of the log has a file with the id of the process.
    const holder = await findLockHolder(`${directory}/member/wal`).catch(() => undefined);
    throw holder === undefined ? error : new DirectoryLockedError(directory, holder);
  });
}
