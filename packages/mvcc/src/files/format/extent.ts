import { MvccError } from '../../errors.js';
import { type Checksum, frameAt } from './frame.js';
import type { OrdinalList } from './ordinal-list.js';
import { FileVersionCursor, lengthAt, SINGLE_VERSION_OVERHEAD } from './version-frames.js';

/** The versions of an extent in memory. */
export class Block {
  readonly bytes: Uint8Array;
  /** Of `bytes`; cached because reading these properties costs time on every read. */
  readonly #buffer: ArrayBufferLike;
  readonly #offset: number;
  readonly #first: number;
  /** Offset of each KeyValue in `bytes`. */
  readonly starts: number[] = [];
  /** In a block that was written: the offset of each of its frames in the extent. */
  frameOffsets: number[] | undefined = undefined;
  /** Ordinal for each of `starts`; undefined as long as they are consecutive. */
  #ordinals: number[] | undefined;

  constructor(bytes: Uint8Array, first: number) {
    this.bytes = bytes;
    this.#buffer = bytes.buffer;
    this.#offset = bytes.byteOffset;
    this.#first = first;
  }

  /** Must be called in order of the ordinals. */
  add(ordinal: number, start: number): void {
    if (this.#ordinals === undefined && ordinal !== this.#first + this.starts.length) {
      this.#ordinals = this.starts.map((_, i) => this.#first + i);
    }
    this.#ordinals?.push(ordinal);
    this.starts.push(start);
  }

  /** @returns the stored KeyValue; undefined if the block does not contain it */
  find(ordinal: number): Uint8Array | undefined {
    const index =
      this.#ordinals === undefined
        ? ordinal - this.#first
        : searchOrdinal(this.#ordinals, ordinal, 0, this.#ordinals.length);
    const start = this.starts[index];
    if (start === undefined) return undefined;
    return this.view(start, lengthAt(this.bytes, start));
  }

  view(start: number, length: number): Uint8Array {
    return new Uint8Array(this.#buffer, this.#offset + start, length);
  }

  /** @returns the frames with its versions so far, without a copy. None of them may be open in a `TailWriter`. */
  frames(): Uint8Array {
    const last = this.starts.at(-1)!;
    return this.bytes.subarray(this.starts[0]! - SINGLE_VERSION_OVERHEAD, last + lengthAt(this.bytes, last));
  }
}

/** Some consecutive versions in a file, about 16 KiB. They are read together. */
export class Extent {
  /** Ordinal and main revision of the first version. */
  readonly ordinal: number;
  readonly main: number;
  /** Ordinal of the last version. */
  last: number;
  /** Offset in the file; -1 until it is known. */
  position = -1;
  /** Length in the file, including other frames in between. */
  bytes = 0;
  /** Number of versions. */
  count = 0;
  /** Undefined if no version was dropped. */
  dropped: OrdinalList | undefined = undefined;
  /** Its versions, while they are in memory. */
  block: Block | undefined = undefined;
  /** The block was read since its cache last looked for unused ones. */
  used = false;
  /** Contains its layout at `layoutAt`, if that is known: see extent-layout.ts. */
  layout: Uint32Array | undefined = undefined;
  layoutAt = 0;

  constructor(ordinal: number, main: number) {
    this.ordinal = ordinal;
    this.last = ordinal;
    this.main = main;
  }
}

/** @returns the index of the first extent that may contain a version of main revision `main` or above */
export function firstExtentFrom(extents: readonly Extent[], main: number): number {
  let low = 0;
  let high = extents.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (extents[middle]!.main < main) low = middle + 1;
    else high = middle;
  }
  return Math.max(0, low - 1);
}

/** Checks all frames in `bytes`, which were read from `position` of a file. Throws `CORRUPT`. */
export function checkFrames(bytes: Uint8Array, path: string, position: number, checksum: Checksum): void {
  for (let at = 0; at < bytes.length;) {
    const frame = frameAt(bytes, at, checksum);
    if (frame === undefined) throw new MvccError('CORRUPT', `${path} is damaged at byte ${position + at}`);
    at = frame.end;
  }
}

/** @param bytes  of the extent */
export function createBlock(extent: Extent, bytes: Uint8Array): Block {
  const block = new Block(bytes, extent.ordinal);
  const versions = new FileVersionCursor(bytes, 0, bytes.length);
  while (versions.next()) block.add(versions.ordinal, versions.start);
  return block;
}

/** @returns the index of the ordinal among the ascending ones from `start` to `end`, or -1 */
export function searchOrdinal(ordinals: ArrayLike<number>, ordinal: number, start: number, end: number): number {
  let low = start;
  let high = end - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const found = ordinals[middle]!;
    if (found === ordinal) return middle;
    if (found < ordinal) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}
