import { assert, type File } from '@kontiki/std';
import { encodeFileHeader } from '../format/file-header.js';
import type { Checksum } from '../format/frame.js';
import { uint32At } from '../format/numbers.js';
import { encodeFooter } from '../format/segment-footer.js';
import type { SegmentName } from '../format/segment-name.js';
import { BACKGROUND_SYNC_BYTES } from '../segments/create-segment.js';
import { HistoryScan } from '../segments/scan.js';
import { Segment } from '../segments/segment.js';
import { TailWriter } from '../segments/tail-writer.js';

const CHUNK_BYTES = 1 << 20;
/** This many consecutive small segments are merged, even without garbage. */
const MERGED_SEGMENTS = 8;
/** Versions copied between two calls of `yieldIfDue`. */
const STRIDE = 64;

/** @returns consecutive segments that are worth rewriting into one; undefined if there are none */
export function segmentsToRewrite(segments: readonly Segment[], segmentBytes: number): readonly Segment[] | undefined {
  // The last segment is still written to.
  const complete = segments.slice(0, -1);
  for (let from = 0; from < complete.length; from++) {
    const { liveBytes, garbageBytes } = complete[from]!;
    // Too large to be merged: it is from a backend with larger segments.
    if (liveBytes > segmentBytes / 2 && garbageBytes > Math.max(liveBytes, 2 * segmentBytes)) return [complete[from]!];
    let live = 0;
    let garbage = 0;
    let to = from;
    for (; to < complete.length; to++) {
      const next = complete[to]!;
      // A segment that is mostly live is not copied to merge it with others.
      if (next.liveBytes > segmentBytes / 2 || live + next.liveBytes > segmentBytes) break;
      live += next.liveBytes;
      garbage += next.garbageBytes;
    }
    const isHalfEmpty = garbage > live && garbage > segmentBytes / 64;
    if (isHalfEmpty || to - from >= MERGED_SEGMENTS) return complete.slice(from, to);
  }
  return undefined;
}

/**
 * @param isQuick  only those with a noticeable amount
 * @returns the complete segments with garbage: dropped versions, or the rows of tables, which may have been replaced
 */
export function segmentsWithGarbage(segments: readonly Segment[], isQuick: boolean): readonly Segment[] {
  return segments
    .slice(0, -1)
    .filter(({ sizeBytes, garbageBytes }) => garbageBytes > (isQuick ? Math.max(sizeBytes / 50, 4096) : 0));
}

export interface RewriteOptions {
  /** Empty. */
  readonly file: File;
  readonly name: SegmentName;
  /** Must return a new epoch: versions that are dropped from now on are recorded with this or a later one. */
  readonly nextEpoch: () => number;
  readonly checksum: Checksum;
  /** Called every few versions. Yields to the event loop if the time slice is over; may throw to abort. */
  readonly yieldIfDue: () => Promise<void> | undefined;
}

export interface RewriteResult {
  readonly segment: Segment;
  /**
   * Marks the versions in the new segment that were dropped since the rewrite began, or since the last call. Each step of the iteration
   * marks some; it must be run to its end.
   */
  carryOverDrops(): Iterable<void>;
}

/** Copies the versions of some segments that were not dropped into a new one. Its file is not durable yet. */
export async function rewrite(old: readonly Segment[], options: RewriteOptions): Promise<RewriteResult> {
  const { file, name, checksum, yieldIfDue } = options;
  for (const { extents, sizeBytes } of old) {
    const last = extents.at(-1);
    assert(
      last === undefined || last.position + last.bytes <= sizeBytes,
      'a segment is rewritten before it is written',
    );
  }
  const header = encodeFileHeader(0, checksum);
  await file.write([header], 0);
  const segment = new Segment(name, file, [], header.length, options.nextEpoch());
  const { extents } = segment;
  const bounds = { fromMain: 0, endOrdinal: Number.POSITIVE_INFINITY, chunkBytes: CHUNK_BYTES, passing: true };
  // Created synchronously with the new epoch, so that it skips exactly the versions dropped before.
  const scan = new HistoryScan(old, bounds, checksum);
  let carried = old.map((one) => one.droppedCounts());
  const tail = new TailWriter(extents, checksum);
  let synced = 0;
  const write = async (frames: readonly Uint8Array[]): Promise<void> => {
    await file.write(frames, segment.sizeBytes);
    for (const { length } of frames) segment.sizeBytes += length;
    if (segment.sizeBytes - synced < BACKGROUND_SYNC_BYTES) return;
    await file.datasync();
    synced = segment.sizeBytes;
  };
  let copied = 0;
  let releasedBlocks = 0;
  for await (const versions of scan) {
    while (versions.next()) {
      const { ordinal, main, sub, tombstone, bytes, start, end } = versions;
      tail.add(ordinal, main, sub, tombstone, end - start).set(bytes.subarray(start, end));
      if (++copied % STRIDE !== 0) continue;
      const yielded = yieldIfDue();
      if (yielded !== undefined) await yielded;
    }
    await write(tail.takeFrames(segment.sizeBytes));
    // The last extent may still take more versions.
    for (; releasedBlocks < extents.length - 1; releasedBlocks++) {
      segment.layouts.recordWritten(extents[releasedBlocks]!);
      tail.releaseBlock(releasedBlocks);
    }
  }
  if (extents.length > 0) extents[extents.length - 1]!.block = undefined;
  segment.cachedExtents = extents.length;
  segment.versionBytes = extents.reduce((sum, { bytes }) => sum + bytes, 0);
  const footer = encodeFooter(extents, segment.epoch, segment.sizeBytes, checksum);
  segment.footerChecksum = uint32At(footer, 0);
  await write([footer]);
  return {
    segment,
    *carryOverDrops() {
      const before = carried;
      carried = old.map((one) => one.droppedCounts());
      for (const [i, one] of old.entries()) {
        for (const ordinals of one.droppedBetween(before[i], carried[i]!)) {
          for (const ordinal of ordinals) segment.markDropped(ordinal);
          yield;
        }
      }
    },
  };
}
