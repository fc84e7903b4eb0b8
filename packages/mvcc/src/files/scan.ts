import type { HistoryScanOptions } from '../backend/backend.js';
import { checkFrames, type Extent, firstExtentFrom } from './extent.js';
import type { Checksum } from './frame.js';
import { DROPPED_CHUNK, type Segment } from './segment.js';
import { FileVersionCursor, type SkippedVersions } from './version-frames.js';

/** The versions of a segment at some moment. */
export interface SegmentSnapshot {
  readonly segment: Segment;
  readonly extents: readonly Extent[];
  /** For each extent, how many of its versions were dropped by then. */
  readonly droppedCounts: Uint32Array;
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

/** @returns snapshots of the segments that may have versions from a main revision on; each segment must be released */
export function acquireSegments(segments: readonly Segment[], fromMain: number): SegmentSnapshot[] {
  const snapshots = segments.flatMap((segment, i) => {
    const next = segments[i + 1]?.extents[0];
    if (next !== undefined && next.main < fromMain) return [];
    const from = firstExtentFrom(segment.extents, fromMain);
    return [{ segment, extents: segment.extents.slice(from), droppedCounts: segment.droppedCounts(from) }];
  });
  for (const { segment } of snapshots) segment.acquire();
  return snapshots;
}

export interface ScanEvents {
  /** Called before the first read. Must resolve when all versions of the scan are in the files. */
  onStart(): Promise<void>;
  /** Called before the scan rejects. */
  onError(error: unknown): void;
  /** The files are not used any more. */
  onEnd(): void;
}

/**
 * Iterates over the versions as of its creation. Reads large chunks of the files, the next one in advance. Keeps the files until it ends or
 * `return` is called.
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
      if (this.#nextChunk === undefined) await this.#events?.onStart();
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
    const { segment, extents, droppedCounts } = snapshot;
    const from = this.#extent;
    const { position } = extents[from]!;
    let end = position;
    const dropped: number[] = [];
    // Skipping dropped versions takes time too, in which the caller cannot yield.
    const hasRoom = (): boolean => end - position < chunkBytes && dropped.length < DROPPED_CHUNK;
    while (this.#extent < extents.length && (this.#extent === from || hasRoom())) {
      const extent = extents[this.#extent]!;
      // The last extent may have grown since, by versions that are not written yet.
      end = Math.min(extent.position + extent.bytes, segment.sizeBytes);
      const count = droppedCounts[this.#extent++]!;
      extent.dropped?.copyTo(dropped, 0, count);
    }
    dropped.sort((a, b) => a - b);
    const bytes = this.#buffer(end - position);
    await segment.file.read(bytes, position);
    if (this.#bounds.unchecked !== true) checkFrames(bytes, segment.file.path, position, this.#checksum);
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
