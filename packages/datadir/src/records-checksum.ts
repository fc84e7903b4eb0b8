import type { Records } from '@kontiki/mvcc';
import { crc32c } from '@kontiki/std';

/** CRC-32C is several times faster for long inputs, so short records are collected up to this size. */
const BATCH_BYTES = 32 * 1024;
/** A longer record gains less from a batch than its copy costs. */
const MAX_COPIED_BYTES = 8 * 1024;

let batch: Uint8Array | undefined;

/** Continues a CRC-32C with the key and the value of each record. */
export function checksumRecords(records: Records, previous: number): number {
  batch ??= new Uint8Array(BATCH_BYTES);
  let crc = previous;
  let filled = 0;
  for (const [key, value] of records) {
    const length = key.length + value.length;
    if (length > MAX_COPIED_BYTES || filled + length > BATCH_BYTES) {
      crc = crc32c(value, crc32c(key, crc32c(batch, crc, 0, filled)));
      filled = 0;
    } else {
      batch.set(key, filled);
      batch.set(value, filled + key.length);
      filled += length;
    }
  }
  return crc32c(batch, crc, 0, filled);
}
