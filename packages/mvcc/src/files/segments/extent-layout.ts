/*
 * Where the versions of an extent are, and how long. With that, a response is measured without a read, and a version is
 * read with only its own frame. Layouts are not stored: they are recorded when an extent is written or first read.
 *
 *   number of frames | for each: offset in the extent, length, index of the version after its last
 *   | the length of each version | if ordinals are missing: each ordinal, less the first          32-bit words
 */
import { type Extent, searchOrdinal } from '../format/extent.js';
import { FRAME_HEADER_BYTES } from '../format/frame.js';
import { uint32At } from '../format/numbers.js';
import { FileVersionCursor } from '../format/version-frames.js';

const FRAME_WORDS = 3;
/** Layouts share arrays of this size, since an array of its own would be larger than most of them. */
const PAGE_WORDS = 4096;
const NO_PAGE = new Uint32Array(0);

/** Records the layouts of the extents of one segment. */
export class LayoutRecorder {
  #page: Uint32Array = NO_PAGE;
  #used = 0;

  /**
   * @param bytes  the frames of a complete extent, with valid checksums
   * @param offsets  of these frames in the extent, if `bytes` lacks other frames that are between them in the file
   */
  record(extent: Extent, bytes: Uint8Array, offsets?: readonly number[]): void {
    if (extent.layout !== undefined || extent.last - extent.ordinal >= 2 ** 32) return;
    const frames: number[] = [];
    const lengths: number[] = [];
    const ordinals: number[] = [];
    const hasGaps = isSparse(extent);
    for (let at = 0, i = 0; at < bytes.length; i++) {
      const end = at + FRAME_HEADER_BYTES + uint32At(bytes, at + 4);
      const before = lengths.length;
      for (const versions = new FileVersionCursor(bytes, at, end); versions.next();) {
        lengths.push(versions.end - versions.start);
        if (hasGaps) ordinals.push(versions.ordinal - extent.ordinal);
      }
      if (lengths.length > before) frames.push(offsets?.[i] ?? at, end - at, lengths.length);
      at = end;
    }
    const words = [frames.length / FRAME_WORDS].concat(frames, lengths, ordinals);
    if (this.#used + words.length > this.#page.length) {
      this.#page = new Uint32Array(Math.max(PAGE_WORDS, words.length));
      this.#used = 0;
    }
    this.#page.set(words, this.#used);
    extent.layout = this.#page;
    extent.layoutAt = this.#used;
    this.#used += words.length;
  }

  /** For an extent that takes no more versions, and still has the block into which they were written. */
  recordWritten(extent: Extent): void {
    this.record(extent, extent.block!.frames(), extent.block!.frameOffsets);
  }

  /** Frees the layouts. */
  clear(extents: readonly Extent[]): void {
    if (this.#page === NO_PAGE) return;
    this.#page = NO_PAGE;
    for (const extent of extents) extent.layout = undefined;
  }
}

/** @returns the length of a version's KeyValue; `undefined` if the layout is not known, or lacks the version */
export function versionLength(extent: Extent, ordinal: number): number | undefined {
  const index = indexOf(extent, ordinal);
  return index < 0 ? undefined : extent.layout![lengthsAt(extent) + index];
}

/** A part of a file with whole frames. */
export interface FileRange {
  readonly position: number;
  readonly length: number;
}

/** @returns what must be read for a version: its frame, or the whole extent if the layout is not known */
export function rangeOf(extent: Extent, ordinal: number): FileRange {
  const index = indexOf(extent, ordinal);
  if (index < 0) return { position: extent.position, length: extent.bytes };
  const layout = extent.layout!;
  let frame = extent.layoutAt + 1;
  while (layout[frame + 2]! <= index) frame += FRAME_WORDS;
  return { position: extent.position + layout[frame]!, length: layout[frame + 1]! };
}

function isSparse({ ordinal, last, count }: Extent): boolean {
  return last - ordinal + 1 !== count;
}

function lengthsAt({ layout, layoutAt }: Extent): number {
  return layoutAt + 1 + FRAME_WORDS * layout![layoutAt]!;
}

/** @returns the position of a version among those of its extent, or -1 */
function indexOf(extent: Extent, ordinal: number): number {
  const { layout, count } = extent;
  if (layout === undefined || ordinal > extent.last) return -1;
  const wanted = ordinal - extent.ordinal;
  if (!isSparse(extent)) return wanted;
  const start = lengthsAt(extent) + count;
  const found = searchOrdinal(layout, wanted, start, start + count);
  return found < 0 ? -1 : found - start;
}
