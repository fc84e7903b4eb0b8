import { lstatSync, readdirSync, statfsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** The values of `statfs.type` for tmpfs and ramfs on Linux. */
const IN_MEMORY: ReadonlySet<number> = new Set([0x01021994, 0x858458f6]);
const BLOCK_BYTES = 512;

/** Returns a function that measures those of the directories that are kept in memory. They need not exist yet. */
export function tmpfsMeter(directories: readonly string[]): () => number {
  const paths = [...new Set(directories.map((path) => resolve(path)))].filter(isInMemory);
  const roots = paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`)));
  return () => roots.reduce((sum, root) => sum + sizeOf(root), 0);
}

function isInMemory(path: string): boolean {
  try {
    return IN_MEMORY.has(statfsSync(path).type);
  } catch {
    // It will be created on the file system of its parent.
    return dirname(path) !== path && isInMemory(dirname(path));
  }
}

function sizeOf(directory: string): number {
  let bytes = 0;
  try {
    for (const name of readdirSync(directory)) {
      const path = join(directory, name);
      const stats = lstatSync(path, { throwIfNoEntry: false });
      bytes += stats?.isDirectory() ? sizeOf(path) : BLOCK_BYTES * (stats?.blocks ?? 0);
    }
  } catch {
    // The directory does not exist yet, or was just removed.
  }
  return bytes;
}
