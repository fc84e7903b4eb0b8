import type { HistoryScanOptions } from '../../backend/backend.js';
import { checkFrames, type Extent, firstExtentFrom } from '../format/extent.js';
import type { Checksum } from '../format/frame.js';
import { FileVersionCursor, type SkippedVersions } from '../format/version-frames.js';
import { DROPPED_CHUNK, type Segment } from './segment.js';

/** The versions of a segment at some moment. */
export interface SegmentSnapshot {
  readonly segment: Segment;
  readonly extents: readonly Extent[];
  /** For each extent, how many of its versions were dropped by then. */
  readonly droppedCounts: Uint32Array;
  /** The frames of the last extents, which may not be in the file yet. They share the memory of the blocks. */
  readonly unwritten: readonly Uint8Array[];
}

export interface ScanBounds {
  readonly fromMain: number;
  /** Versions from this ordinal on are newer than the scan. */
  readonly endOrdinal: number;
  /** Approximate size of one read. */
  readonly chunkBytes: number;
  /** The caller uses the bytes of a cursor only until it requests the next one, so their memory can be reused. */
  readonly passing: boolean;
  /** Checksums are not checked. */
  readonly unchecked?: boolean;
}

const DEFAULT_CHUNK_BYTES = 1 << 20;
/** Read buffers are multiples of this size, so that they can be reused. */
const BUFFER_UNIT_BYTES = 64 * 1024;

export function scanBounds(
  endOrdinal: number,
  { fromMain = 0, chunkBytes = DEFAULT_CHUNK_BYTES, passing = false, unchecked = false }: HistoryScanOptions = {},
): ScanBounds {
  return { fromMain, endOrdinal, chunkBytes, passing, unchecked };
}

/**
 * No frame of the segments may be open.
 * @returns snapshots of those that may have versions from a main revision on; each segment must be released
 */
export function acquireSegments(segments: readonly Segment[], fromMain: number): SegmentSnapshot[] {
  const snapshots = segments.flatMap((segment, i) => {
    const next = segments[i + 1]?.extents[0];
    if (next !== undefined && next.main < fromMain) return [];
    const from = firstExtentFrom(segment.extents, fromMain);
    const unwritten = segment.extents.slice(Math.max(from, segment.cachedExtents)).map(({ block }) => block!.frames());
    return [{ segment, extents: segment.extents.slice(from), droppedCounts: segment.droppedCounts(from), unwritten }];
  });
  for (const { segment } of snapshots) segment.acquire();
  return snapshots;
}

export interface ScanEvents {
  /** Called before the first read. May throw to abort. */
  onStart(): void;
  /** Called before the scan rejects. */
  onError(error: unknown): void;
  /** The files are not used any more. */
  onEnd(): void;
}

/**
 * Iterates over the versions as of its creation. Reads large chunks of the files, the next one in advance, and takes from memory what
 * was not written by then, so it never waits for a commit. Keeps the files and that memory until it ends or `return` is called.
 */
export class HistoryScan implements AsyncIterableIterator<FileVersionCursor> {
  readonly #snapshots: readonly SegmentSnapshot[];
  readonly #bounds: ScanBounds;
  readonly #checksum: Checksum;
  readonly #events: ScanEvents | undefined;
  /** The next extent to read: `#extent` of the snapshot `#segment`. */
  #segment = 0;
  #extent = 0;
  #nextChunk: Promise<FileVersionCursor | undefined> | undefined;
  #ended = false;
  /** The cursor that the caller uses. */
  #current: FileVersionCursor | undefined;
  /** A buffer to reuse. */
  #freeBuffer: ArrayBufferLike | undefined;

  constructor(segments: readonly Segment[], bounds: ScanBounds, checksum: Checksum, events?: ScanEvents) {
    this.#bounds = bounds;
    this.#checksum = checksum;
    this.#events = events;
    this.#snapshots = acquireSegments(segments, bounds.fromMain);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<FileVersionCursor>> {
    if (this.#ended) return { done: true, value: undefined };
    try {
      if (this.#nextChunk === undefined) this.#events?.onStart();
      const cursor = await (this.#nextChunk ?? this.#read());
      if (cursor === undefined) return this.return();
      if (this.#bounds.passing) this.#freeBuffer = this.#current?.bytes.buffer;
      this.#current = cursor;
      this.#nextChunk = this.#read();
      // An error is thrown by the next call, if there is one.
      this.#nextChunk.catch(() => {});
      return { done: false, value: cursor };
    } catch (error) {
      this.#events?.onError(error);
      await this.return();
      throw error;
    }
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    if (!this.#ended) {
      this.#ended = true;
      await this.#nextChunk?.catch(() => {});
      for (const { segment } of this.#snapshots) segment.release();
      this.#events?.onEnd();
    }
    return { done: true, value: undefined };
  }

  async #read(): Promise<FileVersionCursor | undefined> {
    const { chunkBytes, fromMain, endOrdinal } = this.#bounds;
    let snapshot = this.#snapshots[this.#segment];
    while (snapshot !== undefined && this.#extent === snapshot.extents.length) {
      snapshot = this.#snapshots[++this.#segment];
      this.#extent = 0;
    }
    if (snapshot === undefined) return undefined;
    const { segment, extents, droppedCounts, unwritten } = snapshot;
    const from = this.#extent;
    const { position } = extents[from]!;
    const written = extents.length - unwritten.length;
    // A chunk is either from the file or from memory.
    const isWritten = from < written;
    const end = isWritten ? written : extents.length;
    let length = 0;
    const dropped: number[] = [];
    // Skipping dropped versions takes time too, in which the caller cannot yield.
    const hasRoom = (): boolean => length < chunkBytes && dropped.length < DROPPED_CHUNK;
    while (this.#extent < end && (this.#extent === from || hasRoom())) {
      const extent = extents[this.#extent]!;
      length = isWritten
        ? extent.position + extent.bytes - position
        : length + unwritten[this.#extent - written]!.length;
      const count = droppedCounts[this.#extent++]!;
      extent.dropped?.copyTo(dropped, 0, count);
    }
    dropped.sort((a, b) => a - b);
    const bytes = this.#buffer(length);
    if (isWritten) {
      // A file that was cut short must not show what the buffer held before.
      bytes.fill(0, await segment.file.read(bytes, position));
      if (this.#bounds.unchecked !== true) checkFrames(bytes, segment.file.path, position, this.#checksum);
    } else {
      for (let i = from - written, at = 0; at < length; at += unwritten[i++]!.length) bytes.set(unwritten[i]!, at);
    }
    const skipped: SkippedVersions = { dropped, fromMain, endOrdinal };
    return new FileVersionCursor(bytes, 0, bytes.length, skipped);
  }

  #buffer(length: number): Uint8Array {
    const free = this.#freeBuffer;
    this.#freeBuffer = undefined;
    if (free !== undefined && free.byteLength >= length) return new Uint8Array(free, 0, length);
    if (!this.#bounds.passing) return new Uint8Array(length);
    return new Uint8Array(new ArrayBuffer(Math.ceil(length / BUFFER_UNIT_BYTES) * BUFFER_UNIT_BYTES), 0, length);
  }
}
