import type { File } from '@kontiki/std';
import { uncountedMemory } from '../../uncounted-memory.js';
import { checkFrames, type Extent } from '../format/extent.js';
import type { Checksum } from '../format/frame.js';
import { FileVersionCursor } from '../format/version-frames.js';
import { type FileRange, rangeOf } from '../segments/extent-layout.js';
import type { Segment } from '../segments/segment.js';
import { MAX_GAP_BYTES } from '../segments/tail-writer.js';

/** How much is read at a time, unless one frame is larger. Checking it takes less than a millisecond. */
const READ_BYTES = 512 * 1024;
/** Reads in flight at a file without `readRanges`. Writes of the log wait for the same threads. */
const MAX_SINGLE_READS = 8;

/** Frames that contain wanted versions. */
interface Piece extends FileRange {
  readonly segment: Segment;
  readonly extent: Extent;
  /** The indexes of these versions among the wanted ones. */
  readonly first: number;
  end: number;
  /** Its offset in the buffer. */
  readonly at: number;
}

/** Called with a wanted version, and its index among them. The bytes are valid only during the call. */
export type TakeVersion = (index: number, version: FileVersionCursor) => void;

/** Extents that are read whole, for a cache. */
export interface WholeExtents {
  readonly extents: ReadonlySet<Extent>;
  /** The frames are valid only during the call. @returns false if the wanted versions must still be taken one by one */
  take(extent: Extent, frames: Uint8Array): boolean;
}

/** Reads versions from anywhere in the files: in file order, each with only its frame, and without blocking. */
export class ScatteredReader {
  readonly #checksum: Checksum;
  readonly #segmentOf: (ordinal: number) => Segment | undefined;
  /** One is filled while the other is checked. */
  readonly #buffers: Uint8Array[] = [new Uint8Array(0), new Uint8Array(0)];

  constructor(checksum: Checksum, segmentOf: (ordinal: number) => Segment | undefined) {
    this.#checksum = checksum;
    this.#segmentOf = segmentOf;
  }

  /**
   * One call at a time. Versions that do not exist are left out. Rejects with `CORRUPT` and errors of the file system.
   * @param ordinals  ascending, each within a complete extent that is in its file
   */
  async read(ordinals: ArrayLike<number>, take: TakeVersion, whole?: WholeExtents): Promise<void> {
    let next = 0;
    const readWith = async (index: number): Promise<void> => {
      while (next < ordinals.length) {
        const { pieces, end } = this.#plan(ordinals, next, whole);
        next = end;
        const buffer = await this.#readPieces(pieces, index);
        for (const piece of pieces) this.#takeVersions(piece, buffer, ordinals, take, whole);
      }
    };
    // Reads that begin in the same synchronous code may also end together, and would not overlap with the checks.
    const first = readWith(0);
    await (next === ordinals.length ? first : whenAllEnded([first, Promise.resolve(1).then(readWith)]));
  }

  /** Finds the pieces that fit the buffer. */
  #plan(
    ordinals: ArrayLike<number>,
    from: number,
    whole: WholeExtents | undefined,
  ): { readonly pieces: readonly Piece[]; readonly end: number } {
    const pieces: Piece[] = [];
    let last: Piece | undefined;
    let end = from;
    for (; end < ordinals.length; end++) {
      const ordinal = ordinals[end]!;
      const isNear = last !== undefined && ordinal <= last.extent.last;
      const segment = isNear ? last!.segment : this.#segmentOf(ordinal);
      const extent = isNear ? last!.extent : segment?.extentOf(ordinal);
      if (segment === undefined || extent === undefined) continue;
      const { position, length } = whole?.extents.has(extent)
        ? { position: extent.position, length: extent.bytes }
        : rangeOf(extent, ordinal);
      if (isNear && position === last!.position && length === last!.length) {
        last!.end = end + 1;
        continue;
      }
      // A short gap is read too, which saves a system call.
      const gap = last?.segment === segment ? position - last.position - last.length : 0;
      const at = last === undefined ? 0 : last.at + last.length + (gap > 0 && gap <= MAX_GAP_BYTES ? gap : 0);
      if (at > 0 && at + length > READ_BYTES) break;
      last = { segment, extent, position, length, first: end, end: end + 1, at };
      pieces.push(last);
    }
    return { pieces, end };
  }

  /** @returns the buffer with that index, which then has the pieces */
  async #readPieces(pieces: readonly Piece[], index: number): Promise<Uint8Array> {
    const reads: { readonly segment: Segment; readonly at: number; readonly ranges: number[] }[] = [];
    let end = 0;
    let shift = 0;
    for (const { segment, position, length, at } of pieces) {
      if (reads.at(-1)?.segment !== segment) reads.push({ segment, at, ranges: [] });
      const { ranges } = reads.at(-1)!;
      if (ranges.length > 0 && position - at === shift) ranges[ranges.length - 1]! += at + length - end;
      else ranges.push(position, length);
      shift = position - at;
      end = at + length;
    }
    if (end > this.#buffers[index]!.length) {
      this.#buffers[index] = new Uint8Array(uncountedMemory(Math.ceil(end / READ_BYTES) * READ_BYTES));
    }
    const buffer = this.#buffers[index]!;
    const reading = reads.map(({ segment, at, ranges }) => {
      segment.acquire();
      return readRanges(segment.file, buffer.subarray(at), ranges).finally(() => segment.release());
    });
    await whenAllEnded(reading);
    return buffer;
  }

  #takeVersions(
    piece: Piece,
    buffer: Uint8Array,
    ordinals: ArrayLike<number>,
    take: TakeVersion,
    whole: WholeExtents | undefined,
  ): void {
    const { segment, extent, position, length, at, end } = piece;
    const bytes = buffer.subarray(at, at + length);
    checkFrames(bytes, segment.file.path, position, this.#checksum);
    if (length === extent.bytes) segment.layouts.record(extent, bytes);
    if (whole?.extents.has(extent) && whole.take(extent, bytes)) return;
    const versions = new FileVersionCursor(buffer, at, at + length);
    for (let index = piece.first; index < end && versions.next();) {
      for (; index < end && ordinals[index]! <= versions.ordinal; index++) {
        if (ordinals[index] === versions.ordinal) take(index, versions);
      }
    }
  }
}

async function readRanges(file: File, buffer: Uint8Array, ranges: readonly number[]): Promise<void> {
  if (file.readRanges !== undefined && (await file.readRanges(buffer, ranges))) return;
  let next = 0;
  let at = 0;
  const readRemaining = async (): Promise<void> => {
    while (next < ranges.length) {
      const position = ranges[next++]!;
      const bytes = buffer.subarray(at, (at += ranges[next++]!));
      // A file that was cut short must not show what the buffer held before.
      bytes.fill(0, await file.read(bytes, position));
    }
  };
  await whenAllEnded(Array.from({ length: Math.min(MAX_SINGLE_READS, ranges.length / 2) }, readRemaining));
}

/** Rejects only when no read writes into the buffer any more. */
async function whenAllEnded(reads: readonly Promise<void>[]): Promise<void> {
  for (const read of await Promise.allSettled(reads)) if (read.status === 'rejected') throw read.reason;
}
