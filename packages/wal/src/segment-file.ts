import type { File, FileSystem } from '@kontiki/std';
import type { BatchEncoder } from './batch.js';
import { join } from './directory.js';
import { SYNC_MARKER_BYTES, type WalRecord, writeSyncMarker } from './frame.js';
import { type Segment, UNFINISHED } from './segment-name.js';

/** The segment to which records are appended. */
export interface OpenSegment {
  readonly segment: Segment;
  readonly file: File;
  /** End of the last record. */
  offset: number;
  /** The chained checksum at `offset`. */
  chain: number;
  /** All bytes before it are durable. `durable ≤ offset` */
  durable: number;
  /** Size of the file; all bytes from `offset` on are zero. `offset ≤ reserved` */
  reserved: number;
  /** Whether the last record is a sync marker. */
  endsWithMarker: boolean;
}

/**
 * Creates a segment under a temporary name and renames it after its head is durable, so that every segment has a complete head.
 * The head ends with a sync marker, which distinguishes these files from those of etcd.
 *
 * @param sync if false, nothing is synced and no sync marker is written
 */
export async function createSegment(
  fileSystem: FileSystem,
  directory: string,
  segment: Segment,
  chain: number,
  head: readonly WalRecord[],
  encoder: BatchEncoder,
  sync: boolean,
): Promise<OpenSegment> {
  const path = join(directory, segment.name);
  const temporary = path + UNFINISHED;
  if (await fileSystem.exists(temporary)) await fileSystem.remove(temporary);
  const start = new Uint8Array(SYNC_MARKER_BYTES);
  writeSyncMarker(start, 0, chain);
  const encoded = encoder.encode([head], chain, sync ? 'after' : 'none');
  const unnamed = await fileSystem.open(temporary, 'create');
  try {
    await unnamed.write([start, ...encoded.chunks], 0);
    if (sync) await unnamed.datasync();
  } finally {
    await unnamed.close();
  }
  await fileSystem.rename(temporary, path);
  if (sync) await fileSystem.syncDirectory(directory);
  const file = await fileSystem.open(path, 'write', { prefersDurableWrites: sync });
  const offset = SYNC_MARKER_BYTES + encoded.bytes;
  return {
    segment,
    file,
    offset,
    chain: encoded.chain,
    durable: sync ? offset : 0,
    reserved: offset,
    endsWithMarker: sync,
  };
}
