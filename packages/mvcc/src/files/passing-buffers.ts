import { Deferred } from '@kontiki/std';
import { type Block, checkFrames, createBlock, type Extent, type PassingBuffer } from './extent.js';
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
  /**
   * Those that were read since the last fetch began. Blocks that lived as long as their buffer would reach V8's old
   * generation, and the heap would grow with the size of the read until the next full collection.
   */
  #blocks = new Map<Extent, Block>();
  /** Oldest first. */
  readonly #filled: PassingBuffer[] = [];
  #filledBytes = 0;
  #fetches = 0;
  readonly #waiting: Deferred<void>[] = [];

  constructor(maxBytes: number, checksum: Checksum) {
    this.#maxBytes = maxBytes;
    this.#checksum = checksum;
  }

  /** @returns the versions of an extent, valid until the synchronous code ends */
  blockOf(extent: Extent): Block | undefined {
    const { passing } = extent;
    if (passing === undefined) return undefined;
    let block = this.#blocks.get(extent);
    if (block === undefined) {
      let at = 0;
      for (let i = 0; passing.extents[i] !== extent; i++) at += passing.extents[i]!.bytes;
      // V8 learns from cached blocks that their arrays live long, and would keep this one until a full collection.
      block = createBlock(extent, passing.bytes.subarray(at, at + extent.bytes), []);
      this.#blocks.set(extent, block);
    }
    return block;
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
    const filled = { bytes: buffer, extents: extents.map(([extent]) => extent) };
    this.#filled.push(filled);
    this.#filledBytes += buffer.length;
    let at = 0;
    for (const [extent, { file }] of extents) {
      const bytes = buffer.subarray(at, (at += extent.bytes));
      checkFrames(bytes, file.path, extent.position, this.#checksum);
      extent.passing = filled;
    }
  }

  #takeBuffer(minBytes: number): Uint8Array {
    this.#blocks = new Map();
    while (this.#filledBytes + minBytes > this.#maxBytes && this.#filled.length > 0) {
      const oldest = this.#filled.shift()!;
      this.#filledBytes -= oldest.bytes.length;
      for (const extent of oldest.extents) {
        // Two reads may have fetched an extent at the same time.
        if (extent.passing === oldest) extent.passing = undefined;
      }
      if (oldest.bytes.length >= minBytes) return oldest.bytes;
    }
    return new Uint8Array(Math.ceil(minBytes / PASSING_FETCH_BYTES) * PASSING_FETCH_BYTES);
  }
}
