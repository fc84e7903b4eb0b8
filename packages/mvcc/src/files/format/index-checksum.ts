/*
 * Ties the cached index to its history. An index has only numbers that another history may have too, so one that stayed in a directory
 * when other files were copied over it would give wrong results. Therefore the history stores the checksum of each index before that gets
 * its name, and an index with another checksum is not used:
 *
 *   checksum, 4 bytes      for the index in use, and for the one that is about to replace it
 *
 * Earlier releases skip this frame, and write none. An index of theirs is built again once.
 */
import { type Checksum, createFrame, type Frame, INDEX_CHECKSUMS } from './frame.js';
import { putUint32, uint32At } from './numbers.js';

const CHECKSUM_BYTES = 4;

/** The checksum of an index is that of the checksums of its frames. @param before  of the frames before this one; 0 for the first */
export function extendIndexChecksum(before: number, frame: Uint8Array, checksum: Checksum): number {
  const bytes = new Uint8Array(2 * CHECKSUM_BYTES);
  putUint32(bytes, 0, before);
  bytes.set(frame.subarray(0, CHECKSUM_BYTES), CHECKSUM_BYTES);
  return checksum(bytes);
}

export function encodeIndexChecksums(checksums: readonly number[], checksum: Checksum): Uint8Array {
  const body = new Uint8Array(checksums.length * CHECKSUM_BYTES);
  for (const [i, one] of checksums.entries()) putUint32(body, i * CHECKSUM_BYTES, one);
  return createFrame(INDEX_CHECKSUMS, body, checksum);
}

export function decodeIndexChecksums(bytes: Uint8Array, { start, end }: Frame): readonly number[] {
  return Array.from({ length: (end - start) / CHECKSUM_BYTES }, (_, i) => uint32At(bytes, start + i * CHECKSUM_BYTES));
}
