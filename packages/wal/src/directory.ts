import type { FileSystem } from '@kontiki/std';
import { corruptDirectory, WalError } from './errors.js';
import type { LogLocation } from './options.js';
import { parseSegmentWith, type Segment, SUFFIX, UNFINISHED } from './segment-name.js';

/** The files of a log. */
export interface Listing {
  /** By sequence. */
  readonly segments: readonly Segment[];
  /** Names of incomplete files, which are not part of the log. */
  readonly unfinished: readonly string[];
}

/** @throws WalError `WAL_MISSING` if there is no segment */
export async function listSegments({ fileSystem, directory, suffix = SUFFIX }: LogLocation): Promise<Listing> {
  const names = (await fileSystem.exists(directory)) ? await fileSystem.list(directory) : [];
  const segments = names.flatMap((name) => parseSegmentWith(suffix, name) ?? []);
  if (segments.length === 0) throw new WalError('WAL_MISSING', `there is no log in ${directory}`);
  return {
    segments: segments.sort((a, b) => a.sequence - b.sequence),
    unfinished: names.filter((name) => name.endsWith(UNFINISHED)),
  };
}

/** @throws WalError `WAL_CORRUPT` unless the sequence numbers are consecutive */
export function requireConsecutive(directory: string, segments: readonly Segment[]): void {
  for (const [i, segment] of segments.entries()) {
    const before = segments[i - 1];
    if (before === undefined || segment.sequence === before.sequence + 1) continue;
    const reason =
      segment.sequence === before.sequence
        ? `${before.name} and ${segment.name} have the same sequence number`
        : `files are missing between ${before.name} and ${segment.name}`;
    throw corruptDirectory(directory, reason);
  }
}

export function join(directory: string, name: string): string {
  return directory.endsWith('/') ? directory + name : `${directory}/${name}`;
}

function parentOf(path: string): string {
  const trimmed = path.replace(/\/+$/, '');
  const slash = trimmed.lastIndexOf('/');
  return slash > 0 ? trimmed.slice(0, slash) : slash === 0 || trimmed === '' ? '/' : '.';
}

/**
 * Makes the name of a folder, and those of its parents, durable: an earlier process may have created any of them and ended
 * before it synced them. All syncs run at once, because nothing is durable before the last of them has ended.
 */
export async function syncPath(fileSystem: FileSystem, directory: string): Promise<void> {
  const syncs = [fileSystem.syncDirectory(parentOf(directory))];
  for (let path = parentOf(directory); parentOf(path) !== path; path = parentOf(path)) {
    const sync = fileSystem.syncDirectory(parentOf(path)).catch((error: unknown) => {
      // A parent without read permission cannot have been created by a process of this user.
      const { code } = error as { code?: unknown };
      if (code === 'EACCES') return;
      // A file system that cannot sync directories, such as autofs. If it were that of the log, the first sync would
      // fail too. So this parent is above the mount point, where we have created nothing.
      if (code !== 'EINVAL' && code !== 'ENOTSUP') throw error;
    });
    syncs.push(sync);
  }
  await Promise.all(syncs);
}
