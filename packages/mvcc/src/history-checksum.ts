import { crc32c } from '@kontiki/std';
import type { VersionCursor } from './backend/backend.js';
import { REVISION_BYTES, writeRevision } from './revision.js';

/** CRC-32C is several times faster for long inputs, so short versions are collected up to this size. */
const BATCH_BYTES = 32 * 1024;
/** A longer version gains less from a batch than its copy costs. */
const MAX_COPIED_BYTES = 8 * 1024;

/** The CRC-32C of a sequence of versions: of the revision key of each, followed by its stored bytes. */
export class HistoryChecksum {
  readonly #batch = new Uint8Array(BATCH_BYTES);
  #filled = 0;
  #crc: number;

  /** @param previous  checksum of the bytes before the first version */
  constructor(previous: number) {
    this.#crc = previous;
  }

  add({ main, sub, tombstone, bytes, start, end }: VersionCursor): void {
    const keyBytes = tombstone ? REVISION_BYTES + 1 : REVISION_BYTES;
    const isCopied = end - start <= MAX_COPIED_BYTES;
    if (this.#filled + keyBytes + (isCopied ? end - start : 0) > BATCH_BYTES) this.flush();
    writeRevision(this.#batch, main, sub, tombstone, this.#filled);
    this.#filled += keyBytes;
    if (isCopied) {
      this.#batch.set(bytes.subarray(start, end), this.#filled);
      this.#filled += end - start;
    } else this.#crc = crc32c(bytes, this.flush(), start, end);
  }

  /** @returns the checksum of all versions so far */
  flush(): number {
    this.#crc = crc32c(this.#batch, this.#crc, 0, this.#filled);
    this.#filled = 0;
    return this.#crc;
  }
}
