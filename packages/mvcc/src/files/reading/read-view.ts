/*
 * The state of a backend at one moment, for another thread. A view is plain data for `postMessage`: the rows of all tables, the
 * versions that are not in the files yet, and for the others only their locations, which are 48 bytes for every 16 KiB.
 */
import type { FileSystem } from '@kontiki/std';
import type { BackendContent, Records, ScanOptions } from '../../backend/backend.js';
import type { TimeSlicer } from '../../time-slicer.js';
import { encodeCommit, type RowWrite, writesIn } from '../format/commit.js';
import { createBlock } from '../format/extent.js';
import { type Checksum, frameAt } from '../format/frame.js';
import { decodeFooter, encodeFooter } from '../format/segment-footer.js';
import { printSegmentName, type SegmentName } from '../format/segment-name.js';
import { HistoryScan, type SegmentSnapshot, scanBounds } from '../segments/scan.js';
import { Segment } from '../segments/segment.js';
import { Tables } from '../tables/tables.js';

export interface ReadView {
  readonly directory: string;
  /** In order. */
  readonly segments: readonly ViewedSegment[];
  /** Versions from this ordinal on are newer than the view. */
  readonly endOrdinal: number;
  /** All rows of all tables, as frames of commits. */
  readonly rows: readonly Uint8Array[];
}

/** A snapshot of a segment as plain data. */
interface ViewedSegment {
  readonly name: SegmentName;
  readonly sizeBytes: number;
  readonly footer: Uint8Array;
  /** Ordinals of dropped versions. */
  readonly dropped: Float64Array;
  /** The frames of the last extents. If those are all, the file may not exist yet. */
  readonly unwritten: readonly Uint8Array[];
}

/** A view whose files are kept until it is released. */
export interface HeldReadView {
  readonly view: ReadView;
  /** Approximate size of its files that were replaced since, by a compaction or defragmentation, and exist only for views and scans. */
  replacedBytes(): number;
  /** Must be called when the view is not read any more. */
  release(): void;
}

/** Rows per frame. */
const FRAME_ROWS = 1000;

/** Yields to the event loop. */
export async function describeSegments(
  snapshots: readonly SegmentSnapshot[],
  checksum: Checksum,
  slices: TimeSlicer,
): Promise<readonly ViewedSegment[]> {
  const segments: ViewedSegment[] = [];
  for (const { segment, extents, droppedCounts, unwritten } of snapshots) {
    const dropped = new Float64Array(droppedCounts.reduce((sum, count) => sum + count, 0));
    let at = 0;
    for (const ordinals of segment.droppedBetween(undefined, droppedCounts)) {
      dropped.set(ordinals, at);
      at += ordinals.length;
      if (slices.isExpired) await slices.yield();
    }
    const { name, sizeBytes, epoch } = segment;
    segments.push({ name, sizeBytes, footer: encodeFooter(extents, epoch, 0, checksum), dropped, unwritten });
    if (slices.isExpired) await slices.yield();
  }
  return segments;
}

/** Yields to the event loop. */
export async function packRows(
  writes: Iterable<RowWrite>,
  checksum: Checksum,
  slices: TimeSlicer,
): Promise<readonly Uint8Array[]> {
  const frames: Uint8Array[] = [];
  let batch: RowWrite[] = [];
  for (const write of writes) {
    batch.push(write);
    if (batch.length < FRAME_ROWS) continue;
    frames.push(encodeCommit(0, batch, checksum));
    batch = [];
    if (slices.isExpired) await slices.yield();
  }
  frames.push(encodeCommit(0, batch, checksum));
  return frames;
}

/** Reads the content of a view, from files that it opens. */
export class ViewedContent implements BackendContent {
  readonly history: BackendContent['history'];
  readonly #tables: Tables;
  readonly #segments: readonly Segment[];

  private constructor(view: ReadView, segments: readonly Segment[], checksum: Checksum) {
    const { endOrdinal } = view;
    this.history = {
      scan: (options) => new HistoryScan(segments, scanBounds(endOrdinal, options), checksum),
    };
    this.#segments = segments;
    this.#tables = new Tables();
    for (const bytes of view.rows) {
      for (const { table, key, value } of writesIn(bytes, frameAt(bytes, 0, checksum)!)) {
        this.#tables.write(table, key, value);
      }
    }
  }

  /** Throws errors of the file system. */
  static async open(fileSystem: FileSystem, view: ReadView, checksum: Checksum): Promise<ViewedContent> {
    const segments: Segment[] = [];
    try {
      for (const { name, sizeBytes, footer, dropped, unwritten } of view.segments) {
        const { extents, epoch } = decodeFooter(footer, checksum)!;
        const written = extents.length - unwritten.length;
        const path = `${view.directory}/${printSegmentName(name)}`;
        const file = written > 0 ? await fileSystem.open(path, 'read') : undefined;
        const segment = new Segment(name, file, extents, sizeBytes, epoch);
        segments.push(segment);
        segment.cachedExtents = written;
        for (const [i, extent] of extents.slice(written).entries()) extent.block = createBlock(extent, unwritten[i]!);
        for (const ordinal of dropped) segment.markDropped(ordinal);
      }
      return new ViewedContent(view, segments, checksum);
    } catch (error) {
      for (const segment of segments) await segment.closeFile();
      throw error;
    }
  }

  tables(): readonly string[] {
    return this.#tables.names();
  }

  scan(table: string, options?: ScanOptions): AsyncIterable<Records> {
    return this.#tables.scan(table, options);
  }

  /** All scans must have ended. */
  async close(): Promise<void> {
    for (const segment of this.#segments) await segment.closeFile();
  }
}
