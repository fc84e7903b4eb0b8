import { Deferred } from '@kontiki/std';
import { type Block, checkFrames, createBlock, type Extent } from './extent.js';
import type { Checksum } from './frame.js';
import type { Segment } from './segment.js';

/** The size of one fetch, unless a single extent is larger. Buffers are multiples of it. */
export const PASSING_FETCH_BYTES: number = 256 * 1024;
/** Further fetches wait: each needs a buffer, and writes of the log wait for the same threads. */
const MAX_FETCHES = 2;

/** Extents in the order of their ordinals, each with its segment. */
export type PlacedExtents = readonly (readonly [extent: Extent, segment: Segment])[];

/**
 * A few buffers that all large reads share, the oldest of which is overwritten by the next fetch. So these reads make
 * no garbage, and take the same memory however many of them are in progress.
 */
export class PassingBuffers {
  readonly #maxBytes: number;
  readonly #checksum: Checksum;
  readonly #blocks = new Map<Extent, Block>();
  /** Oldest first. */
  readonly #filled: { readonly buffer: Uint8Array; readonly extents: PlacedExtents }[] = [];
  #filledBytes = 0;
  #fetches = 0;
  readonly #waiting: Deferred<void>[] = [];

  constructor(maxBytes: number, checksum: Checksum) {
    this.#maxBytes = maxBytes;
    this.#checksum = checksum;
  }

  /** @returns the versions of an extent, valid until the synchronous code ends */
  blockOf(extent: Extent): Block | undefined {
    return this.#blocks.get(extent);
  }

  /** Reads extents in another thread. Rejects with `CORRUPT` and errors of the file system. */
  async fetch(extents: PlacedExtents): Promise<void> {
    for (const [, segment] of extents) segment.acquire();
    if (this.#fetches++ >= MAX_FETCHES) {
      const turn = new Deferred<void>();
      this.#waiting.push(turn);
      await turn.promise;
    }
    try {
      await this.#read(extents);
    } finally {
      this.#fetches--;
      this.#waiting.shift()?.resolve();
      for (const [, segment] of extents) segment.release();
    }
  }

  async #read(extents: PlacedExtents): Promise<void> {
    const buffer = this.#takeBuffer(extents.reduce((sum, [{ bytes }]) => sum + bytes, 0));
    const reads: Promise<void>[] = [];
    // Neighbours in a file are read together.
    for (let next = 0, at = 0; next < extents.length; ) {
      const [{ position }, segment] = extents[next]!;
      let length = 0;
      while (extents[next]?.[1] === segment && extents[next]![0].position === position + length)
        length += extents[next++]![0].bytes;
      const bytes = buffer.subarray(at, (at += length));
      // A file that was cut short must not show what the buffer held before.
      reads.push(segment.file.read(bytes, position).then((read) => void bytes.fill(0, read)));
    }
    for (const read of await Promise.allSettled(reads)) if (read.status === 'rejected') throw read.reason;
    this.#filled.push({ buffer, extents });
    this.#filledBytes += buffer.length;
    let at = 0;
    for (const [extent, { file }] of extents) {
      const bytes = buffer.subarray(at, (at += extent.bytes));
      checkFrames(bytes, file.path, extent.position, this.#checksum);
      this.#blocks.set(extent, createBlock(extent, bytes));
    }
  }

  #takeBuffer(minBytes: number): Uint8Array {
    while (this.#filledBytes + minBytes > this.#maxBytes && this.#filled.length > 0) {
      const { buffer, extents } = this.#filled.shift()!;
      this.#filledBytes -= buffer.length;
      for (const [extent] of extents) {
        // Two reads may have fetched an extent at the same time.
        if (this.#blocks.get(extent)?.bytes.buffer === buffer.buffer) this.#blocks.delete(extent);
      }
      if (buffer.length >= minBytes) return buffer;
    }
    return new Uint8Array(Math.ceil(minBytes / PASSING_FETCH_BYTES) * PASSING_FETCH_BYTES);
  }
}
