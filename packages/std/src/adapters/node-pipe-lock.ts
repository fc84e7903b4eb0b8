import { createHash } from 'node:crypto';
import { realpath } from 'node:fs/promises';
import { type DirectoryLock, DirectoryLockedError } from '../ports/file-system.js';
import { createLockSocket, readLockOwner } from './lock-socket.js';

/**
 * Locks a folder among the processes of a Windows host. A named pipe has one owner and ends with it; its name is that of the folder.
 * Other hosts that use the same folder over a network are not excluded.
 */
export async function lockByPipe(directory: string, nameOf: (id: string) => string = pipeName): Promise<DirectoryLock> {
  const name = nameOf(await idOf(directory));
  try {
    const server = await createLockSocket(name);
    return { release: async () => void server.close() };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    throw new DirectoryLockedError(directory, (await readLockOwner(name)) ?? 'another process');
  }
}

/** @returns a description of the process that has locked the folder; undefined if there is none */
export async function findPipeOwner(directory: string): Promise<string | undefined> {
  return readLockOwner(pipeName(await idOf(directory)));
}

function pipeName(id: string): string {
  return `\\\\.\\pipe\\kontiki-${id}`;
}

async function idOf(directory: string): Promise<string> {
  // Windows does not distinguish upper and lower case in paths.
  const path = (await realpath(directory)).toLowerCase();
  return createHash('sha256').update(path).digest('hex').slice(0, 32);
}
