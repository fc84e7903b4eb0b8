import { assert, copy } from '@kontiki/std';
import type { HistoryScanOptions, LongVersion, VersionCursor, VersionLog } from '../backend/backend.js';
import { MvccError } from '../errors.js';
import type { DroppedVersions } from './format/dropped-versions.js';
import type { Extent } from './format/extent.js';
import type { Checksum } from './format/frame.js';
import { ExtentCache } from './reading/extent-cache.js';
import { SLAB_BYTES } from './reading/hot-cache.js';
import { longVersionsOf } from './reading/long-versions.js';
import { UncachedReader } from './reading/uncached-reader.js';
import { VersionFetcher } from './reading/version-fetcher.js';
import { versionLength } from './segments/extent-layout.js';
import { acquireSegments, HistoryScan, type SegmentSnapshot, scanBounds } from './segments/scan.js';
import type { Segment } from './segments/segment.js';
import { TailWriter } from './segments/tail-writer.js';

/** The owner of the files. */
export interface VersionLogHost {
  /** Called before every change. Throws if the backend is closed or has failed. */
  onChange(bytes: number): void;
  /** Throws if the backend is closed or has failed. */
  assertUsable(): void;
  /** The number of open scans has changed. */
  onScansChanged(difference: 1 | -1): void;
  /** Called before a read throws. */
  onReadError(error: unknown): void;
}

/** All versions, in segments. New versions are appended to the last one. */
export class FileVersionLog implements VersionLog {
  readonly #host: VersionLogHost;
  readonly #checksum: Checksum;
  readonly #cache: ExtentCache;
  readonly #uncached: UncachedReader;
  readonly #fetcher: VersionFetcher;
  #segments: Segment[];
  #tail: TailWriter;
  #next: number;
  /** The first ordinal that no commit has taken. */
  #firstPending: number;
  /** The extent that was read last. */
  #lastRead: Extent | undefined;
  /** Ordinals that were dropped since the last commit. */
  #pendingDrops: number[] = [];
  /** Extents of the last segment that were complete when the last commit began. */
  #completeExtents = 0;

  /** @param segments  at least one, in order */
  constructor(segments: Segment[], next: number, cacheBytes: number, checksum: Checksum, host: VersionLogHost) {
    this.#segments = segments;
    this.#next = next;
    this.#firstPending = next;
    this.#cache = new ExtentCache(cacheBytes);
    this.#uncached = new UncachedReader(checksum);
    this.#fetcher = new VersionFetcher({
      cache: this.#cache,
      cacheBytes,
      checksum,
      segmentOf: (ordinal) => this.#segmentOf(ordinal),
      assertUsable: () => host.assertUsable(),
      onReadError: (error) => host.onReadError(error),
    });
    this.#checksum = checksum;
    this.#host = host;
    this.#tail = new TailWriter(this.last.extents, checksum);
  }

  get next(): number {
    return this.#next;
  }

  get segments(): readonly Segment[] {
    return this.#segments;
  }

  /** The segment that new versions are appended to. */
  get last(): Segment {
    return this.#segments[this.#segments.length - 1]!;
  }

  add(main: number, sub: number, tombstone: boolean, length: number): Uint8Array {
    this.#host.onChange(length);
    return this.#tail.add(this.#next++, main, sub, tombstone, length);
  }

  read(ordinal: number): Uint8Array {
    return this.readCached(ordinal) ?? this.#load(ordinal, 'cache');
  }

  readOnce(ordinal: number): Uint8Array {
    const found = this.#load(ordinal, 'read');
    // The caller may keep it for long, and must not keep a slab of the hot cache with it.
    return found.buffer.byteLength === SLAB_BYTES ? copy(found) : found;
  }

  readPassingNow(ordinal: number): Uint8Array {
    return this.#load(ordinal, 'readPassing');
  }

  readCached(ordinal: number): Uint8Array | undefined {
    // Versions that were written together are mostly read together.
    let extent = this.#lastRead;
    if (extent?.block === undefined || ordinal < extent.ordinal || ordinal > extent.last) {
      extent = this.#segmentOf(ordinal)?.extentOf(ordinal);
      if (extent === undefined) return undefined;
      this.#lastRead = extent;
    }
    extent.used = true;
    return extent.block?.find(ordinal);
  }

  #load(ordinal: number, how: 'cache' | 'read' | 'readPassing'): Uint8Array {
    try {
      const segment = this.#segmentOf(ordinal);
      const extent = segment?.extentOf(ordinal);
      if (segment === undefined || extent === undefined) throw missing(ordinal);
      if (extent.block === undefined) this.#host.assertUsable();
      let found: Uint8Array | undefined;
      if (extent.block !== undefined) found = extent.block.find(ordinal);
      else if (how !== 'cache') found = this.#uncached[how](segment, extent, ordinal);
      else {
        found = segment.load(extent, this.#checksum).find(ordinal);
        this.#cache.addRead(extent);
      }
      if (found === undefined) throw missing(ordinal);
      return found;
    } catch (error) {
      this.#host.onReadError(error);
      throw error;
    }
  }

  fetch(ordinals: readonly number[], from: number, read?: object): Promise<number> {
    return this.#fetcher.fetch(ordinals, from, read);
  }

  fetchOne(ordinal: number): Promise<Uint8Array | undefined> {
    this.#host.assertUsable();
    return this.#fetcher.fetchOne(ordinal, this.#fitsCache());
  }

  fetchBytes(ordinal: number): number {
    return this.#segmentOf(ordinal)?.extentOf(ordinal)?.bytes ?? 0;
  }

  lengthOf(ordinal: number): number | undefined {
    const extent = this.#segmentOf(ordinal)?.extentOf(ordinal);
    return extent && versionLength(extent, ordinal);
  }

  readPassing(ordinal: number): Uint8Array | undefined {
    return this.#fetcher.readPassing(ordinal);
  }

  fetchPassing(ordinals: readonly number[], from: number, read?: object): Promise<number> {
    // A small history evicts nothing from the cache. Past the cache, each batch of small values would read most of it.
    return this.#fitsCache() ? this.fetch(ordinals, from) : this.#fetcher.fetchPassing(ordinals, from, read);
  }

  #fitsCache(): boolean {
    let bytes = 0;
    return this.#segments.every(({ versionBytes }) => this.#cache.canHold((bytes += versionBytes)));
  }

  get hotCacheBytes(): number {
    return this.#fetcher.hotCacheBytes;
  }

  limitHotCache(maxBytes: number, nowMs: number): void {
    this.#fetcher.limitHotCache(maxBytes, nowMs);
  }

  clearCache(): void {
    this.#cache.clear();
    this.#fetcher.clear();
    this.#uncached.clear();
    for (const { layouts, extents } of this.#segments) layouts.clear(extents);
  }

  longVersions(): Iterable<readonly LongVersion[]> {
    return longVersionsOf(this.#segments);
  }

  get hasPendingDrops(): boolean {
    return this.#pendingDrops.length > 0;
  }

  drop(ordinal: number): void {
    this.#host.onChange(0);
    this.#pendingDrops.push(ordinal);
    this.#markDropped(ordinal, Number.POSITIVE_INFINITY);
  }

  /** Marks versions that were dropped before the backend was opened. */
  restoreDrops({ epoch, ordinals }: DroppedVersions): void {
    for (const ordinal of ordinals) this.#markDropped(ordinal, epoch);
  }

  /** @returns ordinals of all dropped versions that are still in a file, in chunks, since there may be very many */
  droppedVersions(): Iterable<readonly number[]> {
    return chunksOf(this.#segments.map((segment) => ({ segment, counts: segment.droppedCounts() })));
  }

  #markDropped(ordinal: number, epoch: number): void {
    const segment = this.#segmentOf(ordinal);
    if (segment !== undefined && epoch > segment.epoch) segment.markDropped(ordinal, this.#firstPending);
  }

  scan(options?: HistoryScanOptions): AsyncIterableIterator<VersionCursor> {
    this.#host.assertUsable();
    this.#host.onScansChanged(1);
    this.#tail.closeFrame();
    return new HistoryScan(this.#segments, scanBounds(this.#next, options), this.#checksum, {
      onStart: () => this.#host.assertUsable(),
      onError: (error) => this.#host.onReadError(error),
      onEnd: () => this.#host.onScansChanged(-1),
    });
  }

  /** Keeps all segments, with their versions as of this call, until they are released. */
  acquire(): { readonly snapshots: readonly SegmentSnapshot[]; release(): void } {
    this.#tail.closeFrame();
    const snapshots = acquireSegments(this.#segments, 0);
    this.#host.onScansChanged(1);
    return {
      snapshots,
      release: () => {
        for (const { segment } of snapshots) segment.release();
        this.#host.onScansChanged(-1);
      },
    };
  }

  /** @returns the changes since the last call, for a commit to the last segment */
  takeFrames(): { readonly frames: Uint8Array[]; readonly dropped: readonly number[] } {
    const segment = this.last;
    const frames = this.#tail.takeFrames(segment.sizeBytes);
    const dropped = this.#pendingDrops;
    this.#pendingDrops = [];
    segment.addFrames(frames);
    this.#firstPending = this.#next;
    // The last extent may still take more versions.
    this.#completeExtents = segment.extents.length - 1;
    return { frames, dropped };
  }

  /** Must be called when other frames of this size are written behind the taken ones. */
  addGap(bytes: number): void {
    this.#tail.addGap(bytes);
  }

  /** The frames that were taken for the segment are in its file. */
  onWritten(segment: Segment): void {
    const { extents } = segment;
    const end = segment === this.last ? this.#completeExtents : extents.length;
    for (; segment.cachedExtents < end; segment.cachedExtents++) {
      const extent = extents[segment.cachedExtents]!;
      segment.layouts.recordWritten(extent);
      this.#cache.addWritten(extent);
    }
  }

  /** New versions are appended to this segment from now on. All frames must have been taken for the previous one. */
  startSegment(segment: Segment): void {
    this.#segments = [...this.#segments, segment];
    this.#tail = new TailWriter(segment.extents, this.#checksum);
  }

  /** Replaces consecutive segments, not including the last one, by one. */
  replace(old: readonly Segment[], replacement: Segment): void {
    const at = this.#segments.indexOf(old[0]!);
    assert(at >= 0 && old.every((one, i) => this.#segments[at + i] === one), 'the replaced segments are consecutive');
    // A new array, because `segments` is compared by identity.
    this.#segments = this.#segments.toSpliced(at, old.length, replacement);
  }

  #segmentOf(ordinal: number): Segment | undefined {
    const segments = this.#segments;
    let found: Segment | undefined;
    for (let low = 0, high = segments.length; low < high;) {
      const middle = (low + high) >>> 1;
      let at = middle;
      while (at < high && segments[at]!.extents.length === 0) at++;
      if (at < high && segments[at]!.extents[0]!.ordinal <= ordinal) {
        found = segments[at];
        low = at + 1;
      } else high = middle;
    }
    return found;
  }
}

function* chunksOf(
  snapshots: readonly { readonly segment: Segment; readonly counts: Uint32Array }[],
): Generator<readonly number[]> {
  for (const { segment, counts } of snapshots) yield* segment.droppedBetween(undefined, counts);
}

function missing(ordinal: number): MvccError {
  return new MvccError('CORRUPT', `version ${ordinal} is in the index but not stored`);
}
