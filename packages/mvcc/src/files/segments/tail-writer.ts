import { Block, Extent } from '../format/extent.js';
import { type Checksum, FRAME_HEADER_BYTES, finishFrame, VERSIONS } from '../format/frame.js';
import { BASE_BYTES, putBase, putRecordHead, RECORD_HEAD_MAX, type VersionPosition } from '../format/version-frames.js';

/** Versions are written into memory pages of this size. A larger version gets a page of its own. */
const PAGE_BYTES = 64 * 1024;

/** An extent of this size takes no more versions. It is about what is read from the file for a single value. */
export const EXTENT_BYTES: number = 16 * 1024;

/** A frame of this size takes no more versions. It is about what is checked for a single value that is read past the cache. */
const FRAME_BYTES = 4000;

/** Other frames of up to this size do not end an extent, but are read together with it. */
export const MAX_GAP_BYTES: number = 2 * 1024;

/** A frame that is not written yet. */
interface PendingFrame {
  readonly bytes: Uint8Array;
  readonly extent: Extent;
}

/**
 * Encodes versions for the end of a file. The frames stay in memory as blocks of their extents, so that versions are encoded and stored
 * only once.
 *
 * Invariants: an open frame is in one page and one extent; `#pendingFrames` are in the order of the file.
 */
export class TailWriter {
  readonly #checksum: Checksum;
  readonly #extents: Extent[];
  readonly #position: VersionPosition = { ordinal: 0, main: 0, sub: 0 };
  #page: Uint8Array = new Uint8Array(0);
  #used = 0;
  /** Start of the open frame in `#page`; -1 if there is none. */
  #frameStart = -1;
  /** The last extent, while it takes more versions. */
  #extent: Extent | undefined;
  #extentBytes = 0;
  #pendingFrames: PendingFrame[] = [];
  /** Pages to reuse. */
  readonly #freePages: Uint8Array[] = [];

  /** @param extents  of the file; new ones are appended */
  constructor(extents: Extent[], checksum: Checksum) {
    this.#extents = extents;
    this.#checksum = checksum;
  }

  /** Appends a version. @returns the bytes for its KeyValue, which must be filled synchronously */
  add(ordinal: number, main: number, sub: number, tombstone: boolean, length: number): Uint8Array {
    if (
      this.#frameStart < 0 ||
      this.#used - this.#frameStart >= FRAME_BYTES ||
      this.#used + RECORD_HEAD_MAX + length > this.#page.length ||
      this.#extentBytes >= EXTENT_BYTES
    ) {
      this.#openFrame(ordinal, main, sub, length);
    }
    const page = this.#page;
    const before = this.#used;
    const start = putRecordHead(page, before, this.#position, ordinal, main, sub, tombstone, length);
    const extent = this.#extent!;
    extent.block!.add(ordinal, start);
    extent.count++;
    extent.last = ordinal;
    this.#used = start + length;
    this.#extentBytes += this.#used - before;
    return extent.block!.view(start, length);
  }

  /**
   * @param position  where the frames will be written in the file
   * @returns all frames since the last call
   */
  takeFrames(position: number): Uint8Array[] {
    this.closeFrame();
    const frames = this.#pendingFrames;
    this.#pendingFrames = [];
    let at = position;
    return frames.map(({ bytes, extent }) => {
      if (extent.position < 0) extent.position = at;
      const block = extent.block!;
      block.frameOffsets ??= [];
      block.frameOffsets.push(at - extent.position);
      at += bytes.length;
      extent.bytes = at - extent.position;
      return bytes;
    });
  }

  /** Makes the frames of all versions so far complete and immutable. The next version opens a new one. */
  closeFrame(): void {
    if (this.#frameStart < 0) return;
    finishFrame(this.#page, this.#frameStart, this.#used, VERSIONS, this.#checksum);
    this.#pendingFrames.push({ bytes: this.#page.subarray(this.#frameStart, this.#used), extent: this.#extent! });
    this.#frameStart = -1;
  }

  /** Must be called when other frames of this size follow in the file. */
  addGap(bytes: number): void {
    if (bytes > MAX_GAP_BYTES) this.#extent = undefined;
  }

  /**
   * Releases the block of an extent that is not read yet, so that its page can be reused. Must be called in order, and not for the last
   * one.
   */
  releaseBlock(index: number): void {
    const extent = this.#extents[index]!;
    const page = extent.block!.bytes;
    extent.block = undefined;
    const isLastOfPage = page !== this.#extents[index + 1]!.block!.bytes;
    if (isLastOfPage && page.length === PAGE_BYTES) this.#freePages.push(page);
  }

  /** Opens a frame, with room for a first version in its page. */
  #openFrame(ordinal: number, main: number, sub: number, length: number): void {
    this.closeFrame();
    const needed = FRAME_HEADER_BYTES + BASE_BYTES + RECORD_HEAD_MAX + length;
    if (this.#used + needed > this.#page.length) {
      this.#page =
        (needed <= PAGE_BYTES ? this.#freePages.pop() : undefined) ?? new Uint8Array(Math.max(PAGE_BYTES, needed));
      this.#used = 0;
      this.#extent = undefined;
    }
    if (this.#extent === undefined || this.#extentBytes >= EXTENT_BYTES) {
      this.#extent = new Extent(ordinal, main);
      this.#extent.block = new Block(this.#page, ordinal);
      this.#extentBytes = 0;
      this.#extents.push(this.#extent);
    }
    this.#frameStart = this.#used;
    this.#used = putBase(this.#page, this.#used + FRAME_HEADER_BYTES, this.#position, ordinal, main, sub);
  }
}
