/*
 * The files of a copy. Each segment of the view keeps its bytes up to its last written version, and is completed behind it with the versions
 * that are only in memory, and a footer. A new last segment has the rows and the drops.
 */
import type { TimeSlicer } from '../../time-slicer.js';
import type { DroppedVersions } from '../format/dropped-versions.js';
import { encodeFileHeader } from '../format/file-header.js';
import { type Checksum, createFrame, SUCCESSOR } from '../format/frame.js';
import type { ManifestEntry } from '../format/manifest.js';
import { uint32At } from '../format/numbers.js';
import { decodeFooter, encodeFooter } from '../format/segment-footer.js';
import { printSegmentName, type SegmentName } from '../format/segment-name.js';
import { FileVersionCursor } from '../format/version-frames.js';
import type { ReadView } from '../reading/read-view.js';
import { initialFrames } from '../segments/create-segment.js';
import { DROPPED_CHUNK } from '../segments/segment.js';

export interface CopiedFile {
  readonly name: string;
  /** So many bytes come from the file of this name, and `tail` follows them. */
  readonly storedBytes: number;
  readonly tail: readonly Uint8Array[];
  readonly sizeBytes: number;
}

export function copiedNames(view: ReadView): readonly string[] {
  return [...view.segments.map(({ name }) => name), lastName(view)].map(printSegmentName);
}

/** The size of a copy, with an error of a few kilobytes for each file and about a byte for each dropped version. */
export function estimateCopyBytes({ segments, rows }: ReadView): number {
  const sizes = segments.map(({ sizeBytes, dropped, unwritten }) => sizeBytes + dropped.length + sizeOf(unwritten));
  return sizes.reduce((sum, size) => sum + size, sizeOf(rows));
}

/** In the order of {@link copiedNames}, each when it is requested. */
export async function* copiedFiles(view: ReadView, checksum: Checksum, slices: TimeSlicer): AsyncGenerator<CopiedFile> {
  const complete: ManifestEntry[] = [];
  let epoch = 1;
  for (const { name, footer, unwritten } of view.segments) {
    const { extents, epoch: rewriteEpoch } = decodeFooter(footer, checksum)!;
    epoch = Math.max(epoch, rewriteEpoch + 1);
    const written = extents.length - unwritten.length;
    const lastWritten = extents[written - 1];
    const storedBytes = lastWritten === undefined ? 0 : lastWritten.position + lastWritten.bytes;
    const tail = storedBytes === 0 ? [encodeFileHeader(extents[0]?.ordinal ?? 0, checksum)] : [];
    let position = storedBytes + sizeOf(tail);
    for (const [i, frames] of unwritten.entries()) {
      // The extent has no place in a file yet, or may have grown since the view was taken.
      const extent = Object.assign(extents[written + i]!, { position, bytes: frames.length, count: 0 });
      for (const versions = new FileVersionCursor(frames, 0, frames.length); versions.next(); extent.count++) {
        extent.last = versions.ordinal;
      }
      tail.push(frames);
      position += frames.length;
    }
    if (name.rewrites === 0) tail.push(createFrame(SUCCESSOR, new Uint8Array(0), checksum));
    tail.push(encodeFooter(extents, rewriteEpoch, storedBytes + sizeOf(tail), checksum));
    const sizeBytes = storedBytes + sizeOf(tail);
    complete.push({ name, sizeBytes, footerChecksum: uint32At(tail.at(-1)!, 0) });
    yield { name: printSegmentName(name), storedBytes, tail, sizeBytes };
  }
  const tail: Uint8Array[] = [];
  const content = { next: view.endOrdinal, complete, drops: dropsOf(view, epoch), indexEpoch: epoch };
  for (const frame of initialFrames(content, view.rows, checksum)) {
    tail.push(frame);
    if (slices.isExpired) await slices.yield();
  }
  yield { name: printSegmentName(lastName(view)), storedBytes: 0, tail, sizeBytes: sizeOf(tail) };
}

/** @param epoch  later than that of every segment, so that none takes them for carried out */
function* dropsOf({ segments }: ReadView, epoch: number): Generator<DroppedVersions> {
  yield { epoch, ordinals: [] };
  for (const { dropped } of segments) {
    for (let at = 0; at < dropped.length; at += DROPPED_CHUNK) {
      yield { epoch, ordinals: [...dropped.subarray(at, at + DROPPED_CHUNK)] };
    }
  }
}

function lastName({ segments }: ReadView): SegmentName {
  const number = segments.at(-1)!.name.last + 1;
  return { first: number, last: number, rewrites: 0 };
}

function sizeOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}
