/** Copies of a data directory on the disk in memory, made and put back as `cp`, `tar` and `rsync` do it. */
import { isFile } from '@kontiki/datadir';
import { type Random, SeededRandom } from '@kontiki/std';
import type { MemoryFileSystem } from '@kontiki/std/testing';
import { removeTree } from '@kontiki-tools/sim';

/** Contents by path. */
export type Files = Map<string, Uint8Array>;

const DB = '/data/member/snap/db';
const SET_ASIDE = /\/(etcd|replaced)/;

/**
 * Lists each directory when it comes to it, and reads its files in any order. Pauses before each step.
 * @returns whether every listed file was still there
 */
export function* copyStepwise(
  disk: MemoryFileSystem,
  directory: string,
  into: Files,
  random: Random,
): Generator<void, boolean> {
  yield;
  const below = disk.paths().filter((path) => path.startsWith(`${directory}/`) && !SET_ASIDE.test(path));
  const names = [...new Set(below.map((path) => path.slice(directory.length + 1).replace(/\/.*/, '/')))];
  let isComplete = true;
  while (names.length > 0) {
    const path = `${directory}/${names.splice(random.int(names.length), 1)[0]}`;
    if (path.endsWith('/')) {
      isComplete = (yield* copyStepwise(disk, path.slice(0, -1), into, random)) && isComplete;
      continue;
    }
    yield;
    if (disk.paths().includes(path)) into.set(path, disk.contents(path));
    else isComplete = false;
  }
  return isComplete;
}

/** The files of the member at this moment, without those that it has set aside. */
export function copyAtOnce(disk: MemoryFileSystem): Files {
  const paths = disk.paths().filter((path) => path.startsWith('/data/') && !SET_ASIDE.test(path));
  return new Map(paths.map((path) => [path, disk.contents(path)]));
}

/** The same files under the names that earlier releases gave them. */
export function asFormat1(files: Files): Files {
  const renamed = (path: string): string => path.replace('/kontiki-db', '/db').replace('.kontiki.wal', '.wal');
  const isPlaceholder = (path: string): boolean => /[0-9a-f]\.wal$/.test(path);
  return new Map([...files].filter(([path]) => !isPlaceholder(path)).map(([path, bytes]) => [renamed(path), bytes]));
}

/** A snapshot has the format of etcd's database, and the log that of etcd's log. */
export function asEtcd(files: Files, snapshot: Uint8Array): Files {
  return new Map([...[...asFormat1(files)].filter(([path]) => path.endsWith('.wal')), [DB, snapshot]]);
}

/** As `cp -rn` does. */
export function putMissing(disk: MemoryFileSystem, files: Files): Promise<void> {
  return putOver(disk, new Map([...files].filter(([path]) => !disk.paths().includes(path))));
}

/** Files of the directory that the copy does not have stay. */
export async function putOver(disk: MemoryFileSystem, files: Files): Promise<void> {
  if (await isFile(disk, DB)) {
    if ([...files.keys()].some((path) => path.startsWith(`${DB}/`))) await disk.remove(DB);
  } else if (files.has(DB)) await removeTree(disk, DB, new SeededRandom(1));
  for (const [path, bytes] of files) disk.alter(path, () => bytes.slice());
}
