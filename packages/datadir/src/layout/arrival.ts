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
    const { modified, changed, created } = latest ?? times;
    latest = {
      modified: Math.max(modified, times.modified),
      changed: Math.max(changed, times.changed),
      created: Math.max(created, times.created),
    };
  }
  return latest;
}

/** Of the database, then of the log. */
export type Parts = readonly (FileTimes | undefined)[];

interface Sets {
  readonly current: Parts;
  readonly earlier: Parts;
}

/** Whether the files of `earlier` were last written before that of `between`, and those of `current` after it. */
export function isWrittenBetween(sets: Sets, between: FileTimes | undefined): boolean {
  const timeOf = (times: FileTimes | undefined): number => times?.modified ?? Number.NaN;
  const isBefore = (times: FileTimes | undefined): boolean => times === undefined || timeOf(times) < timeOf(between);
  return sets.earlier.every(isBefore) && sets.current.every((times) => timeOf(times) > timeOf(between));
}

/**
 * Which set came last, if two of the three kinds of times agree on it. One alone misleads: `chown` and `mv` set the time of change, and a copy
 * over a file keeps that of its creation.
 *
 * The parts of a set lie in different folders, so a command that walks through both sets, like `chown -R` or a copy of the directory, leaves
 * their times interleaved.
 */
export function findLast(sets: Sets): keyof Sets | undefined {
  const [modified, changed, created] = (['modified', 'changed', 'created'] as const).map((kind) => {
    const timesOf = (parts: Parts): number[] => parts.flatMap((times) => times?.[kind] ?? []);
    const [current, earlier] = [timesOf(sets.current), timesOf(sets.earlier)];
    if (current.length === 0 || earlier.length === 0) return undefined;
    if (Math.min(...current) > Math.max(...earlier)) return 'current';
    return Math.max(...current) < Math.min(...earlier) ? 'earlier' : undefined;
  });
  // A copy over the placeholder creates only the database.
  const createdAt = (times: FileTimes | undefined): number => times?.created ?? 0;
  if (changed === 'earlier' && createdAt(sets.earlier[0]) > Math.max(...sets.current.map(createdAt))) return changed;
  if (changed !== undefined) return changed === created || changed === modified ? changed : undefined;
  // A start leaves only current files, so these may be the newest although a copy was moved in after them.
  return created === undefined || (created === modified && created === 'earlier') ? modified : undefined;
}
