import type { Extent } from '../format/extent.js';

/** Of the latest written extents, while nothing is read from the files. */
const MIN_WRITTEN_BYTES = 2 * 2 ** 20;

/**
 * Limits the extents in memory to about `maxBytes`: half for the latest written ones, half for those read from files. The first half starts
 * small, and grows by what has to be read: a store that is only written and watched needs no cache.
 *
 * Written extents share memory pages, so they are evicted in order. Of the others, those are evicted that were not read since the last
 * eviction.
 */
export class ExtentCache {
  readonly #halfBytes: number;
  #written: Extent[] = [];
  #firstWritten = 0;
  #writtenBytes = 0;
  #maxWrittenBytes: number;
  #read: Extent[] = [];
  #readBytes = 0;

  constructor(maxBytes: number) {
    this.#halfBytes = maxBytes / 2;
    this.#maxWrittenBytes = Math.min(MIN_WRITTEN_BYTES, this.#halfBytes);
  }

  /** Whether extents of this total size can be read without an eviction. */
  canHold(bytes: number): boolean {
    return bytes <= this.#halfBytes;
  }

  /** The extent takes no more versions and is in its file. */
  addWritten(extent: Extent): void {
    this.#written.push(extent);
    this.#writtenBytes += extent.bytes;
    while (this.#writtenBytes > this.#maxWrittenBytes) {
      const oldest = this.#written[this.#firstWritten++]!;
      this.#writtenBytes -= oldest.bytes;
      oldest.block = undefined;
    }
    if (this.#firstWritten > 1024 && this.#firstWritten * 2 > this.#written.length) {
      this.#written = this.#written.slice(this.#firstWritten);
      this.#firstWritten = 0;
    }
  }

  /** These bytes had to be read from a file, so more of what is written from now on stays in memory. */
  onMiss(bytes: number): void {
    this.#maxWrittenBytes = Math.min(this.#maxWrittenBytes + bytes, this.#halfBytes);
  }

  /** The extent was read from its file. */
  addRead(extent: Extent): void {
    this.onMiss(extent.bytes);
    this.#read.push(extent);
    this.#readBytes += extent.bytes;
    if (this.#readBytes > this.#halfBytes) this.#evict();
  }

  clear(): void {
    for (const extent of [...this.#written.slice(this.#firstWritten), ...this.#read]) extent.block = undefined;
    [this.#written, this.#read] = [[], []];
    this.#firstWritten = this.#writtenBytes = this.#readBytes = 0;
    this.#maxWrittenBytes = Math.min(MIN_WRITTEN_BYTES, this.#halfBytes);
  }

  #evict(): void {
    const used = this.#read.filter((extent) => extent.used);
    const usedBytes = used.reduce((sum, { bytes }) => sum + bytes, 0);
    // If most of them were read, the older half is evicted as well.
    const kept = usedBytes > this.#halfBytes / 2 ? used.slice(used.length >>> 1) : used;
    for (const extent of this.#read) extent.used = false;
    const keep = new Set(kept);
    this.#readBytes = 0;
    for (const extent of this.#read) {
      if (keep.has(extent)) this.#readBytes += extent.bytes;
      else extent.block = undefined;
    }
    this.#read = kept;
  }
}
