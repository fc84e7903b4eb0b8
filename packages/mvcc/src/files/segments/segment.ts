import type { File, Semaphore } from '@kontiki/std';
import { type Block, checkFrames, createBlock, type Extent } from '../format/extent.js';
import type { Checksum } from '../format/frame.js';
import { OrdinalList } from '../format/ordinal-list.js';
import type { SegmentName } from '../format/segment-name.js';
import { LayoutRecorder } from './extent-layout.js';

/** About so many dropped versions are processed in one step. A segment may have millions. */
export const DROPPED_CHUNK = 4096;

/** A file with versions, and the index of its extents. */
export class Segment {
  readonly name: SegmentName;
  /** Set when the file is published; undefined if it could not be created. */
  file!: File;
  readonly extents: Extent[];
  readonly layouts: LayoutRecorder = new LayoutRecorder();
  sizeBytes: number;
  /** Last segment: size of its initial content, up to its first commit. */
  initialBytes = 0;
  /** Versions dropped in earlier epochs are not in the file. */
  readonly epoch: number;
  /** Size of all versions. */
  versionBytes: number;
  /** Estimated size of the dropped ones. */
  droppedBytes = 0;
  /** Of a complete file. */
  footerChecksum = 0;
  /**
   * The number of its extents that were added to the `ExtentCache`, or need not be. They are complete and in the file. The later ones may
   * be neither, and have their blocks.
   */
  cachedExtents: number;
  /** Of the extents. A search among the extents themselves would miss the processor's cache at each step. */
  readonly #firstOrdinals: number[] = [];
  /** The extent of each dropped version that `droppedBytes` lacks. */
  readonly #unsizedDrops: Extent[] = [];
  #hasDropped = false;
  #readers = 0;
  #onReleased: (() => void) | undefined;

  constructor(name: SegmentName, file: File | undefined, extents: Extent[], sizeBytes: number, epoch = 0) {
    this.name = name;
    if (file !== undefined) this.file = file;
    this.extents = extents;
    this.cachedExtents = extents.length;
    this.sizeBytes = sizeBytes;
    this.epoch = epoch;
    this.versionBytes = extents.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  get liveBytes(): number {
    return Math.max(0, this.versionBytes - this.droppedBytes);
  }

  /** The estimated space that a rewrite reclaims. */
  get garbageBytes(): number {
    return this.name.rewrites > 0 ? this.droppedBytes : this.sizeBytes - this.liveBytes;
  }

  /** @returns the only extent that may contain the version */
  extentOf(ordinal: number): Extent | undefined {
    const { extents } = this;
    const firsts = this.#firstOrdinals;
    while (firsts.length < extents.length) firsts.push(extents[firsts.length]!.ordinal);
    let low = 0;
    for (let high = firsts.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (firsts[middle]! <= ordinal) low = middle + 1;
      else high = middle;
    }
    return extents[low - 1];
  }

  /**
   * Notes that a version is garbage. No effect if it is outside of all extents.
   * @param firstPending  the first ordinal that no commit has taken. The size of its extent is not known yet
   */
  markDropped(ordinal: number, firstPending: number = Number.POSITIVE_INFINITY): void {
    const extent = this.extentOf(ordinal);
    if (extent === undefined || ordinal > extent.last) return;
    extent.dropped ??= new OrdinalList();
    extent.dropped.push(ordinal);
    if (extent.last < firstPending) this.droppedBytes += extent.bytes / extent.count;
    else this.#unsizedDrops.push(extent);
    this.#hasDropped = true;
  }

  /** A commit has taken all pending versions, in these frames. */
  addFrames(frames: readonly Uint8Array[]): void {
    for (const { length } of frames) this.versionBytes += length;
    for (const { bytes, count } of this.#unsizedDrops) this.droppedBytes += bytes / count;
    this.#unsizedDrops.length = 0;
  }

  /**
   * Returns the number of dropped versions of each extent, from the index `from` on. Lists of dropped versions only grow, so the counts define
   * what was dropped by now.
   */
  droppedCounts(from = 0): Uint32Array {
    const { extents } = this;
    const counts = new Uint32Array(extents.length - from);
    if (!this.#hasDropped) return counts;
    // A large database has hundreds of thousands of extents, and this blocks the event loop: a callback for each takes ten times as long.
    for (let i = 0; i < counts.length; i++) {
      const { dropped } = extents[from + i]!;
      if (dropped !== undefined) counts[i] = dropped.length;
    }
    return counts;
  }

  /**
   * Yields the ordinals that were dropped between two results of {@link droppedCounts}, in chunks, since there may be very many.
   * @param before  absent: all that were dropped by `counts`
   */
  *droppedBetween(before: Uint32Array | undefined, counts: Uint32Array): Generator<readonly number[]> {
    let chunk: number[] = [];
    for (let i = 0; i < counts.length; i++) {
      this.extents[i]!.dropped?.copyTo(chunk, before?.[i] ?? 0, counts[i]!);
      if (chunk.length < DROPPED_CHUNK) continue;
      yield chunk;
      chunk = [];
    }
    if (chunk.length > 0) yield chunk;
  }

  /** Reads an extent into memory, synchronously. Throws `CORRUPT` and errors of the file system. */
  load(extent: Extent, checksum: Checksum): Block {
    const bytes = new Uint8Array(extent.bytes);
    this.file.readNow(bytes, extent.position);
    checkFrames(bytes, this.file.path, extent.position, checksum);
    extent.block = createBlock(extent, bytes);
    return extent.block;
  }

  /**
   * Reads and checks the frames of an extent, in another thread.
   * @param reading  limits the bytes that are read at a time
   */
  async fetch(extent: Extent, checksum: Checksum, reading: Semaphore): Promise<Uint8Array> {
    const read = async (): Promise<Uint8Array> => {
      const into = new Uint8Array(extent.bytes);
      await this.file.read(into, extent.position);
      return into;
    };
    this.acquire();
    const bytes = await reading.run(read, { weight: extent.bytes }).finally(() => this.release());
    checkFrames(bytes, this.file.path, extent.position, checksum);
    return bytes;
  }

  async closeFile(): Promise<void> {
    const file: File | undefined = this.file;
    await file?.close();
  }

  /** Keeps the file until {@link release} is called. */
  acquire(): void {
    this.#readers++;
  }

  release(): void {
    this.#readers--;
    if (this.#readers === 0) this.#onReleased?.();
  }

  /** Resolves when there are no readers. The file must not be acquired any more. */
  released(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#readers === 0) resolve();
      else this.#onReleased = resolve;
    });
  }
}
