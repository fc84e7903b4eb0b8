import { type FileHandle, open, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type Clock, type FileSystem, type Logger, pause } from '@kontiki/std';

/** Freed in one step. Smaller files are removed at once. */
export const STEP_BYTES: number = 2 * 2 ** 20;
/** A pause is so many times as long as the step before it: a slow disk keeps most of its time for the log, too. */
const PAUSE_FACTOR = 4;
const MIN_PAUSE_MS = 5;
/** A disk that has hung once must not keep the space for minutes. */
const MAX_PAUSE_MS = 100;
/** While more files wait, there are no pauses, so that space is freed faster than it is written. */
const MAX_PACED_FILES = 16;

/**
 * Makes `remove` and `rename` free the space of large files in small steps. Freeing 64 MiB at once delays every fsync on the disk, so also
 * the responses to writes, by tens of milliseconds.
 *
 * The name is gone when the call resolves, the space shortly afterwards, or when the process ends. Handles of the file that are still open
 * lose its content. A file that has another name is not changed.
 *
 * @param fileSystem  must be that of Node
 */
export function withGradualRemoval(fileSystem: FileSystem, clock: Clock, logger: Logger): FileSystem {
  // There the name of an open file stays in use.
  if (process.platform === 'win32') return fileSystem;
  let queue: Promise<void> = Promise.resolve();
  let waiting = 0;

  const shrink = async (file: FileHandle, sizeBytes: number, directory: string): Promise<void> => {
    // Otherwise a power cut could bring the name back, with a part of the content.
    await fileSystem.syncDirectory(directory);
    for (let left = sizeBytes - STEP_BYTES; left > 0; left -= STEP_BYTES) {
      const startedMs = clock.monotonic();
      await file.truncate(left);
      const pauseMs = Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (clock.monotonic() - startedMs));
      if (waiting <= MAX_PACED_FILES) await pause(clock, Math.min(pauseMs, MAX_PAUSE_MS));
    }
  };

  const unlink = async (path: string, removeName: () => Promise<void>): Promise<void> => {
    const file = await openIfLarge(path);
    if (file === undefined) return removeName();
    try {
      await removeName();
    } catch (error) {
      await file.close();
      throw error;
    }
    const left = await file.stat().catch(() => undefined);
    if (left?.nlink !== 0) return file.close();
    waiting++;
    // After an error, closing frees the rest at once.
    queue = queue
      .then(() => shrink(file, left.size, dirname(path)))
      .finally(() => {
        waiting--;
        return file.close();
      })
      .catch((error: unknown) => logger.warn('cannot free a removed file in steps', { path, error: String(error) }));
  };

  return {
    ...fileSystem,
    remove: (path) => unlink(path, () => fileSystem.remove(path)),
    rename: (from, to) => unlink(to, () => fileSystem.rename(from, to)),
  };
}

/** @returns undefined also if there is no such file, or it cannot be written */
async function openIfLarge(path: string): Promise<FileHandle | undefined> {
  try {
    return (await stat(path)).size > STEP_BYTES ? await open(path, 'r+') : undefined;
  } catch {
    return undefined;
  }
}
