import { searchOrdinal } from '../format/extent.js';
import type { TakeVersion } from './scattered-reader.js';

const WORD_BYTES = 8;
/** What a version takes in the ring in addition to its length: ordinal, offset, length, and padding. */
export const RING_OVERHEAD_BYTES: number = 3 * WORD_BYTES;
/** A lookup that finds nothing searches all batches. */
const MAX_BATCHES = 64;

/** The versions of one fetch. Its arrays are in the ring too. */
interface Batch {
  readonly start: number;
  readonly end: number;
  /** Ascending. */
  readonly ordinals: Float64Array;
  /** Offset and length of each version. The offset is 0 if it was not found. */
  readonly places: Uint32Array;
}

/**
 * A ring buffer with the versions that range reads have fetched last. All reads share it, so they leave no buffers to
 * the garbage collector, and take the same memory however many of them are in progress.
 */
export class VersionRing {
  readonly #sizeBytes: number;
  #buffer: ArrayBuffer = new ArrayBuffer(0);
  /** Oldest first. */
  #batches: Batch[] = [];
  #lastHit: Batch | undefined;

  constructor(sizeBytes: number) {
    this.#sizeBytes = sizeBytes;
  }

  /** The size of a fetch that leaves room for those of other reads. */
  get batchBytes(): number {
    return this.#sizeBytes / 8;
  }

  /** @returns a version, valid until the synchronous code ends */
  find(ordinal: number): Uint8Array | undefined {
    let found = this.#lastHit && this.#findIn(this.#lastHit, ordinal);
    for (let i = this.#batches.length - 1; found === undefined && i >= 0; i--) {
      found = this.#findIn(this.#batches[i]!, ordinal);
    }
    return found;
  }

  /**
   * Reads versions over the oldest ones. One call at a time.
   * @param bytes  at least their lengths, plus {@link RING_OVERHEAD_BYTES} for each
   */
  async fill(
    wanted: readonly number[],
    bytes: number,
    read: (ascending: Float64Array, take: TakeVersion) => Promise<void>,
  ): Promise<void> {
    const start = this.#makeRoom(bytes);
    const ring = new Uint8Array(this.#buffer);
    const ordinals = new Float64Array(this.#buffer, start, wanted.length);
    ordinals.set(wanted);
    ordinals.sort();
    const places = new Uint32Array(this.#buffer, start + ordinals.byteLength, 2 * wanted.length).fill(0);
    let end = start + ordinals.byteLength + places.byteLength;
    await read(ordinals, (index, version) => {
      const length = version.end - version.start;
      if (index === 0 || ordinals[index - 1] !== version.ordinal) {
        // V8 copies from shared memory byte by byte unless source and target have the same alignment.
        end += (version.start - end) & (WORD_BYTES - 1);
        ring.set(version.bytes.subarray(version.start, version.end), end);
        end += length;
      }
      places[2 * index] = end - length;
      places[2 * index + 1] = length;
    });
    this.#batches.push({ start, end, ordinals, places });
  }

  #findIn(batch: Batch, ordinal: number): Uint8Array | undefined {
    const { ordinals, places } = batch;
    const index = searchOrdinal(ordinals, ordinal, 0, ordinals.length);
    if (index < 0 || places[2 * index] === 0) return undefined;
    this.#lastHit = batch;
    return new Uint8Array(this.#buffer, places[2 * index], places[2 * index + 1]);
  }

  /** Drops the batches that are in the way. @returns the offset of the free space */
  #makeRoom(bytes: number): number {
    this.#lastHit = undefined;
    // An event needs its value and the previous one at the same time.
    if (2 * bytes > this.#buffer.byteLength) {
      this.#buffer = new ArrayBuffer(Math.max(this.#sizeBytes, 2 * bytes + this.batchBytes));
      this.#batches = [];
    }
    const next = Math.ceil((this.#batches.at(-1)?.end ?? 0) / WORD_BYTES) * WORD_BYTES;
    const start = next + bytes <= this.#buffer.byteLength ? next : 0;
    this.#batches = this.#batches
      .slice(1 - MAX_BATCHES)
      .filter((each) => each.end <= start || each.start >= start + bytes);
    return start;
  }
}
