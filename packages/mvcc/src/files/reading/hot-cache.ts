import { createBlock, type Extent } from '../format/extent.js';

/** glibc maps allocations of this size separately, so they return to the system when they are freed. Smaller ones seldom do. */
export const SLAB_BYTES: number = 32 * 2 ** 20;
/** A slab is released unless this share of its content was read lately. What is still needed is then loaded again. */
const MIN_USED_SHARE = 1 / 4;
const WORD_BYTES = 8;

interface Slab {
  readonly memory: Uint8Array;
  readonly extents: Extent[];
  end: number;
}

/**
 * Extents that are read repeatedly, in memory that the program can spare. A full cache takes nothing more until some of
 * it has gone unused, so repeated passes over a larger store keep hitting the part that fits.
 */
export class HotCache {
  /** Oldest first. Only the last one takes extents. */
  #slabs: Slab[] = [];
  #maxSlabs = 0;

  get bytes(): number {
    return this.#slabs.length * SLAB_BYTES;
  }

  get maxBytes(): number {
    return this.#maxSlabs * SLAB_BYTES;
  }

  /** Releases what exceeds the limit. */
  setLimit(maxBytes: number): void {
    this.#maxSlabs = Math.floor(maxBytes / SLAB_BYTES);
    while (this.#slabs.length > this.#maxSlabs) release(this.#slabs.shift()!);
  }

  hasRoomFor({ bytes }: Extent): boolean {
    return this.#fitsLastSlab(bytes) || (this.#slabs.length < this.#maxSlabs && bytes <= SLAB_BYTES / 2);
  }

  /**
   * @param bytes  the checked frames of an extent without a block; they are copied
   * @returns false if there is no room
   */
  add(extent: Extent, bytes: Uint8Array): boolean {
    if (!this.hasRoomFor(extent) || !(this.#fitsLastSlab(bytes.length) || this.#addSlab())) return false;
    const slab = this.#slabs.at(-1)!;
    // V8 copies from shared memory byte by byte unless source and target have the same alignment.
    const start = slab.end + ((bytes.byteOffset - slab.end) & (WORD_BYTES - 1));
    slab.memory.set(bytes, start);
    slab.end = start + bytes.length;
    extent.block = createBlock(extent, slab.memory.subarray(start, slab.end));
    extent.used = true;
    slab.extents.push(extent);
    return true;
  }

  /** Releases the slabs that were hardly read since the previous call. */
  age(): void {
    const slabs = this.#slabs.splice(0);
    for (const slab of slabs) {
      let usedBytes = 0;
      for (const extent of slab.extents) {
        if (extent.used) usedBytes += extent.bytes;
        extent.used = false;
      }
      if (usedBytes >= MIN_USED_SHARE * slab.end) this.#slabs.push(slab);
      else release(slab);
    }
  }

  clear(): void {
    for (const slab of this.#slabs.splice(0)) release(slab);
  }

  #addSlab(): boolean {
    try {
      this.#slabs.push({ memory: new Uint8Array(SLAB_BYTES), extents: [], end: 0 });
      return true;
    } catch {
      // The address space is limited. Reads work without this cache.
      this.#maxSlabs = this.#slabs.length;
      return false;
    }
  }

  #fitsLastSlab(bytes: number): boolean {
    return (this.#slabs.at(-1)?.end ?? SLAB_BYTES) + WORD_BYTES + bytes <= SLAB_BYTES;
  }
}

function release({ extents }: Slab): void {
  for (const extent of extents) extent.block = undefined;
}
