/*
 * Finds the files of one audit log. The member and logrotate name them differently, so their content gives the order.
 */
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import type { ChainPosition } from './hash-chain.js';
import { type FirstLine, StoredFile } from './stored-file.js';

export interface ListedFile {
  readonly path: string;
  readonly bytes: number;
  readonly first: FirstLine;
}

/** Files are read in groups: one by one, a busy member would fill small files faster than they expire. */
export const MAX_OPEN_FILES = 32;

const OWN_SUFFIX = /^-\d{4}-\d\d-\d\dT[\d.-]{12}$/;
/** A number, or the date of `dateext`. */
const LOGROTATE_SUFFIX = /^(\.\d+|-\d{4}[\d-]{4,})$/;

/** @returns `undefined` unless the path is a regular file with audit lines */
export async function describeFile(path: string): Promise<ListedFile | undefined> {
  try {
    // Opening a pipe would disturb its writer.
    if (!(await stat(path)).isFile()) return undefined;
    const file = await StoredFile.open(path);
    const first = await file.firstLine().finally(() => file.close());
    return first && { path, bytes: file.bytes, first };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Lists the files before the current one, oldest first. One that is being copied or compressed appears once. */
export async function listRotated(path: string, onUnreadable?: (error: unknown) => void): Promise<ListedFile[]> {
  const files = new Map<string, ListedFile>();
  const names = (await readdir(dirname(path)))
    .filter((name) => isRotatedName(name.replace(/\.gz$/, ''), basename(path)))
    .sort();
  const describe = (name: string) =>
    describeFile(join(dirname(path), name)).catch((error) => void onUnreadable?.(error));
  while (names.length > 0) {
    for (const file of await Promise.all(names.splice(0, MAX_OPEN_FILES).map(describe)))
      if (file !== undefined) files.getOrInsert(file.first.hash, file);
  }
  const current = await describeFile(path);
  if (current !== undefined) files.set(current.first.hash, current);
  return oldestFirst([...files.values()]).filter((file) => file !== current);
}

/** Sorts by line number, because clocks jump. Only the time can order the chains of a log that began again at line 1. */
function oldestFirst(files: readonly ListedFile[]): ListedFile[] {
  const byNumber = (a: ListedFile, b: ListedFile): number => a.first.number - b.first.number;
  const chains: ListedFile[][] = [[]];
  for (const file of files.toSorted((a, b) => Date.parse(a.first.time) - Date.parse(b.first.time) || byNumber(a, b))) {
    if (file.first.number === 1) chains.push([]);
    chains.at(-1)!.push(file);
  }
  return chains.flatMap((chain) => chain.sort(byNumber));
}

/** @returns `undefined` if the path no longer names the file that was listed */
export async function openListed({ path, first }: ListedFile): Promise<StoredFile | undefined> {
  const file = await StoredFile.open(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
    return undefined;
  });
  let isSame = false;
  try {
    isSame = (await file?.firstLine())?.hash === first.hash;
    return isSame ? file : undefined;
  } finally {
    if (!isSame) await file?.close();
  }
}

/** @returns `undefined` if the path no longer names the file that was listed */
export async function lastLineOf(listed: ListedFile): Promise<ChainPosition | undefined> {
  const file = await openListed(listed);
  return file && ((await file.lastLine().finally(() => file.close())) ?? listed.first);
}

function isRotatedName(name: string, current: string): boolean {
  if (name.startsWith(current) && LOGROTATE_SUFFIX.test(name.slice(current.length))) return true;
  const extension = extname(current);
  const stem = basename(current, extension);
  const suffix = name.slice(stem.length, name.length - extension.length);
  return name === stem + suffix + extension && OWN_SUFFIX.test(suffix);
}
