/*
 * Which of two sets of files came into a directory last. A copy can preserve the time of modification, but not those of change and creation.
 */
import type { FileSystem, FileTimes } from '@kontiki/std';
import { isDirectory } from './data-dir.js';

/** The latest times of these files, and of the files in these folders. Undefined if there is no file, or no times are kept. */
export async function arrivalOf(
  fileSystem: FileSystem,
  directory: string,
  names: readonly string[],
): Promise<FileTimes | undefined> {
  let latest: FileTimes | undefined;
  for (const name of names) {
    const path = `${directory}/${name}`;
    const times = (await isDirectory(fileSystem, path))
      ? await arrivalOf(fileSystem, path, await fileSystem.list(path))
      : await fileSystem.times?.(path);
    if (times === undefined) continue;
    const { changed, created } = latest ?? times;
    latest = { changed: Math.max(changed, times.changed), created: Math.max(created, times.created) };
  }
  return latest;
}

type Parts = readonly (FileTimes | undefined)[];

/**
 * Whether each part of one set came after each part of the other. The parts lie in different folders, so a command that walks through all files,
 * like `chown -R`, leaves them interleaved. The times of creation count then.
 * @returns undefined if neither came after the other
 */
export function isAfter(one: Parts, other: Parts): boolean | undefined {
  for (const kind of ['changed', 'created'] as const) {
    const [ours, theirs] = [one, other].map((parts) => parts.flatMap((times) => times?.[kind] ?? [])) as [
      number[],
      number[],
    ];
    if (ours.length === 0 || theirs.length === 0) return undefined;
    if (Math.min(...ours) > Math.max(...theirs)) return true;
    if (Math.max(...ours) < Math.min(...theirs)) return false;
  }
  return undefined;
}
