import { assert, checkBytes, crc32c, EMPTY, synchronous } from '@kontiki/std';
import {
  aligned,
  CRC_TYPE,
  dataOffset,
  frameBytes,
  lengthOf,
  type NewRecord,
  SYNC_MARKER_BYTES,
  writeFrameHeader,
  writeSyncMarker,
} from './frame.js';

/** Data from this size on is written without copying; copying smaller data next to its frame is cheaper. */
const LARGE_BYTES = 32 * 1024;
/** Larger buffers are not reused. */
const POOL_BYTES = 1024 * 1024;

export interface EncodedBatch {
  /** To be written consecutively. Valid until the next `encode`. */
  readonly chunks: readonly Uint8Array[];
  readonly bytes: number;
  /** The chained checksum after the batch. */
  readonly chain: number;
}

/** Encodes records into one buffer, plus separate chunks for large data. */
export class BatchEncoder {
  #pool = new Uint8Array(64 * 1024);

  /**
   * @param groups the records of each append
   * @param chain the chained checksum before the batch
   * @param marker position of a sync marker relative to the records
   */
  encode(groups: readonly (readonly NewRecord[])[], chain: number, marker: 'before' | 'after' | 'none'): EncodedBatch {
    let space = 2 * SYNC_MARKER_BYTES;
    for (const records of groups) {
      for (const record of records) {
        space += frameBytes(record) - uncopiedBytes(tailOf(record));
      }
    }
    const buffer = this.#buffer(space);
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    let from = 0;
    let at = marker === 'before' ? writeSyncMarker(buffer, 0, chain) : 0;
    let crc = chain;
    for (const records of groups) {
      for (const record of records) {
        const { type } = record;
        const length = lengthOf(record);
        const tail = tailOf(record);
        const uncopied = uncopiedBytes(tail);
        // Frames start at multiples of 8 in the file, so the padding can be computed within the frame.
        const start = at;
        const offset = dataOffset(start, type, length);
        const end = offset + length - uncopied;
        if (!('data' in record)) synchronous(record.writeTo(buffer, offset), 'writeTo');
        if (uncopied === 0) buffer.set(tail, end - tail.length);
        crc = crc32c(buffer, crc, offset, end);
        if (uncopied > 0) crc = crc32c(tail, crc);
        const head = writeFrameHeader(buffer, start, type, crc, length);
        if (head < offset) buffer.copyWithin(head, offset, end);
        at = head + end - offset;
        const frame = at - start + uncopied;
        if (uncopied > 0) {
          chunks.push(buffer.subarray(from, at), tail);
          bytes += at - from + uncopied;
          from = at;
        }
        for (let padding = aligned(frame) - frame; padding > 0; padding--) buffer[at++] = 0;
      }
    }
    if (marker === 'after') at = writeSyncMarker(buffer, at, crc);
    if (at > from) chunks.push(buffer.subarray(from, at));
    return { chunks, bytes: bytes + at - from, chain: crc };
  }

  #buffer(space: number): Uint8Array {
    if (space <= this.#pool.length) return this.#pool;
    const buffer = new Uint8Array(space);
    if (space <= POOL_BYTES) this.#pool = buffer;
    return buffer;
  }
}

function tailOf(record: NewRecord): Uint8Array {
  return 'data' in record ? record.data : (record.tail ?? EMPTY);
}

function uncopiedBytes({ length }: Uint8Array): number {
  return length >= LARGE_BYTES ? length : 0;
}

export function assertWritable(record: NewRecord): void {
  assert(typeof record === 'object' && record !== null, 'a record must be an object: { type, data }');
  const { type } = record;
  const isValid = Number.isInteger(type) && type >= 0 && type < 2 ** 31 && type !== CRC_TYPE;
  // The message is not built for every record.
  if (!isValid) assert(false, `${type} is not a valid record type`);
  if ('data' in record) checkBytes(record.data, 'the data of a record');
  assert(lengthOf(record) < 2 ** 31, 'a record must be smaller than 2 GiB');
}
