/*
 * The file `index`: the index that a store has built from all versions, so that the next open need not read them. It is written under a
 * temporary name while the store changes, and replaces the one before. It is a cache: ignored if it is damaged, or of
 * another history (see index-checksum.ts).
 *
 *   index part, any number of times   bytes of the store
 *   index end                         epoch, 8 bytes | ordinal of the next version, 8 | ordinal of the first version to read again, 8
 *
 * Release 0.1 wrote a file `kept` when it closed, without the last number: it is the same as the one before.
 */
import type { File } from '@kontiki/std';
import type { SaveIndexOptions } from '../../backend/backend.js';
import { createFrame, FRAME_HEADER_BYTES, frameAt, INDEX_END, INDEX_PART } from '../format/frame.js';
import { extendIndexChecksum } from '../format/index-checksum.js';
import { putUint64, UINT64_BYTES, uint64At } from '../format/numbers.js';
import { readFrames } from '../format/read-frames.js';
import { temporaryName } from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { BackgroundWriter } from '../segments/background-writer.js';

const INDEX_CACHE_FILE = 'index';
const RELEASED_INDEX_CACHE_FILE = 'kept';
/** In the order in which they are tried. */
export const INDEX_CACHE_FILES: readonly string[] = [INDEX_CACHE_FILE, RELEASED_INDEX_CACHE_FILE];
export const UNFINISHED_INDEX_CACHE_FILE: string = temporaryName(INDEX_CACHE_FILE);

/** The state of the history that the index was built from. */
export interface IndexCacheVersion {
  /** No commit before the index has a later one: see manifest.ts. */
  readonly epoch: number;
  /** All versions in the index are below this ordinal. */
  readonly next: number;
  /** The index has all versions below this ordinal that were not dropped. */
  readonly from: number;
}

/** The history whose index is written. Both methods are called when all parts are written, without a pause between them. */
export interface IndexCacheOwner {
  version(): IndexCacheVersion;
  /** Must make that version and the checksum of the index durable. */
  record(checksum: number): Promise<void>;
}

export async function removeIndexCache(location: BackendLocation, name: string): Promise<void> {
  const path = pathIn(location, name);
  if (await location.fileSystem.exists(path)) await location.fileSystem.remove(path);
}

/**
 * Replaces the cached index. If this throws, the one before is still there.
 * @param options.urgent  the file is not synced, so a power cut may damage it
 */
export async function writeIndexCache(
  location: BackendLocation,
  parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  owner: IndexCacheOwner,
  { urgent = false, signal }: SaveIndexOptions,
): Promise<IndexCacheVersion> {
  const { fileSystem, directory, checksum } = location;
  await removeIndexCache(location, UNFINISHED_INDEX_CACHE_FILE);
  const path = pathIn(location, UNFINISHED_INDEX_CACHE_FILE);
  const file = await fileSystem.open(path, 'create');
  const writer = new BackgroundWriter(file, !urgent);
  let version: IndexCacheVersion;
  try {
    try {
      let sum = 0;
      for await (const part of parts) {
        signal?.throwIfAborted();
        const frame = createFrame(INDEX_PART, part, checksum, writer.allocate(FRAME_HEADER_BYTES + part.length));
        sum = extendIndexChecksum(sum, frame, checksum);
        await writer.add(frame);
      }
      await writer.flush();
      version = owner.version();
      const end = new Uint8Array(3 * UINT64_BYTES);
      putUint64(end, 0, version.epoch);
      putUint64(end, UINT64_BYTES, version.next);
      putUint64(end, 2 * UINT64_BYTES, version.from);
      const frame = createFrame(INDEX_END, end, checksum);
      await owner.record(extendIndexChecksum(sum, frame, checksum));
      await writer.add(frame);
      await writer.flush();
    } finally {
      await writer.close();
    }
    await fileSystem.rename(path, pathIn(location, INDEX_CACHE_FILE));
  } catch (error) {
    // Frees its space on a full disk. If this fails too, the next open removes the file.
    await fileSystem.remove(path).catch(() => {});
    throw error;
  }
  await removeIndexCache(location, RELEASED_INDEX_CACHE_FILE);
  if (!urgent) await fileSystem.syncDirectory(directory);
  return version;
}

/** @returns undefined if there is no file, or it is incomplete */
export async function readIndexCacheVersion(
  location: BackendLocation,
  name: string,
): Promise<IndexCacheVersion | undefined> {
  if (!(await location.fileSystem.exists(pathIn(location, name)))) return undefined;
  return readFile(location, name, async (file, size) => {
    const end = await readEnd(file, size, location);
    if (end === undefined) return undefined;
    const [epoch, next, from = next] = end;
    return { epoch: epoch!, next: next!, from: from! };
  });
}

/** @returns the numbers of the last frame; undefined if the file is incomplete */
async function readEnd(
  file: File,
  size: number,
  { checksum }: BackendLocation,
): Promise<readonly number[] | undefined> {
  for (const count of [3, 2]) {
    const bytes = new Uint8Array(FRAME_HEADER_BYTES + count * UINT64_BYTES);
    if (size < bytes.length) continue;
    await file.read(bytes, size - bytes.length);
    const frame = frameAt(bytes, 0, checksum);
    if (frame?.kind !== INDEX_END || frame.end !== bytes.length) continue;
    return Array.from({ length: count }, (_, i) => uint64At(bytes, frame.start + i * UINT64_BYTES));
  }
  return undefined;
}

/**
 * Calls `take` with each part, as `Backend.loadIndexCache` does.
 * @returns the checksum of the index; undefined if the file is damaged: then the parts are invalid
 */
export function readIndexCache(
  location: BackendLocation,
  name: string,
  take: (part: Uint8Array, keep: () => void) => void,
): Promise<number | undefined> {
  return readFile(location, name, async (file, size) => {
    let sum = 0;
    for await (const { bytes, isLast, keep } of readFrames(file, size)) {
      const frame = frameAt(bytes, 0, location.checksum);
      sum = extendIndexChecksum(sum, bytes, location.checksum);
      if (frame?.kind === INDEX_END && isLast) return sum;
      if (frame?.kind !== INDEX_PART) return undefined;
      take(bytes.subarray(frame.start, frame.end), keep);
    }
    return undefined;
  });
}

async function readFile<T>(
  location: BackendLocation,
  name: string,
  read: (file: File, size: number) => Promise<T>,
): Promise<T> {
  const file = await location.fileSystem.open(pathIn(location, name), 'read');
  try {
    return await read(file, await file.size());
  } finally {
    await file.close();
  }
}
