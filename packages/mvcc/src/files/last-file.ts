import type { File } from '@kontiki/std';
import { corruptFile } from '../errors.js';
import { durableBytesOf, writesIn } from './commit.js';
import { type DroppedVersions, decodeDrops, decodeIndexEpoch } from './dropped-versions.js';
import { Extent } from './extent.js';
import { readFileHeader } from './file-header.js';
import {
  type Checksum,
  COMMIT,
  DROPS,
  FOOTER,
  FRAME_HEADER_BYTES,
  type Frame,
  frameAt,
  INDEX_CHECKSUMS,
  INDEX_EPOCH,
  MANIFEST,
  SUCCESSOR,
  VERSIONS,
} from './frame.js';
import { decodeIndexChecksums } from './index-checksum.js';
import { decodeManifest, type ManifestEntry } from './manifest.js';
import { uint32At } from './numbers.js';
import { Tables } from './tables.js';
import { EXTENT_BYTES, MAX_GAP_BYTES } from './tail-writer.js';
import { FileVersionCursor } from './version-frames.js';

/** The content of the last file: everything except for the versions in the files before it. */
export interface LastFile {
  readonly bytes: Uint8Array;
  readonly extents: Extent[];
  readonly tables: Tables;
  readonly drops: readonly DroppedVersions[];
  /** See dropped-versions.ts. */
  readonly indexEpoch: number;
  /** See index-checksum.ts. */
  readonly indexChecksums: readonly number[];
  /** The ordinal of the next version. */
  readonly next: number;
  /** Size of what it had before anything was appended. */
  readonly initialBytes: number;
  /** Size up to the end of the last commit. */
  readonly committedBytes: number;
  /** Durable size when the last commit was written. */
  readonly durableBytes: number;
  /** The complete files before it; undefined if the last commit is from a release without manifests. */
  readonly manifest: readonly ManifestEntry[] | undefined;
  /** It ends with a footer: another file follows. */
  readonly isComplete: boolean;
  /** 0 if it is not complete. */
  readonly footerChecksum: number;
  /** The next file was durable before this one was completed. */
  readonly hasSuccessor: boolean;
}

/**
 * @param isUsable  the content ends with the last commit whose manifest it accepts. Default: all commits count
 * @returns undefined if the file has no commit. Throws `CORRUPT` and errors of the file system.
 */
export async function readLastFile(
  file: File,
  checksum: Checksum,
  isUsable?: (manifest: readonly ManifestEntry[]) => boolean,
): Promise<LastFile | undefined> {
  const bytes = new Uint8Array(await file.size());
  await file.read(bytes, 0);
  const frames = validFrames(bytes, file.path, checksum);
  if (isUsable !== undefined) frames.length = countUsable(bytes, frames, isUsable);
  const end = frames.findLastIndex(({ kind }) => kind === COMMIT || kind === FOOTER);
  if (end < 0) return undefined;
  const tables = new Tables();
  const drops: DroppedVersions[] = [];
  const extents = new Extents(readFileHeader(bytes, frames[0]!, file.path));
  const manifests = new Manifests();
  const commits: Frame[] = [];
  let indexEpoch = 0;
  let indexChecksums: readonly number[] = [];
  for (const frame of frames.slice(0, end + 1)) {
    if (frame.kind === VERSIONS) extents.add(bytes, frame);
    else if (frame.kind === DROPS) {
      const dropped = decodeDrops(bytes, frame);
      drops.push(dropped);
      indexEpoch = dropped.epoch;
    } else if (frame.kind === INDEX_EPOCH) indexEpoch = decodeIndexEpoch(bytes, frame);
    else if (frame.kind === INDEX_CHECKSUMS) indexChecksums = decodeIndexChecksums(bytes, frame);
    else if (frame.kind === MANIFEST) manifests.add(decodeManifest(bytes, frame));
    else if (frame.kind === COMMIT) {
      commits.push(frame);
      manifests.commit();
      for (const { table, key, value } of writesIn(bytes, frame)) tables.write(table, key, value);
    }
  }
  const last = frames[end]!;
  const isComplete = last.kind === FOOTER;
  return {
    bytes,
    extents: extents.extents,
    tables,
    drops,
    indexEpoch,
    indexChecksums,
    next: extents.next,
    // Only the commits of the initial content know no durable size.
    initialBytes: commits.findLast((frame) => durableBytesOf(bytes, frame) === 0)?.end ?? 0,
    committedBytes: last.end,
    durableBytes: commits.length === 0 ? 0 : durableBytesOf(bytes, commits.at(-1)!),
    manifest: manifests.committed,
    isComplete,
    footerChecksum: isComplete ? uint32At(bytes, last.start - FRAME_HEADER_BYTES) : 0,
    hasSuccessor: isComplete && frames[end - 1]?.kind === SUCCESSOR,
  };
}

/** @returns all frames before the first damaged one. Throws `CORRUPT` if that one was durable. */
function validFrames(bytes: Uint8Array, path: string, checksum: Checksum): Frame[] {
  const frames: Frame[] = [];
  let at = 0;
  for (let frame = frameAt(bytes, 0, checksum); frame !== undefined; frame = frameAt(bytes, at, checksum)) {
    frames.push(frame);
    at = frame.end;
  }
  // A power cut may lose a write and keep a later one. But the size that a later commit calls durable cannot be lost.
  for (let later = at + 1; later + FRAME_HEADER_BYTES <= bytes.length; later++) {
    const frame = bytes[later + 8] === COMMIT ? frameAt(bytes, later, checksum) : undefined;
    if (frame === undefined || durableBytesOf(bytes, frame) <= at) continue;
    throw corruptFile(path, `is damaged at byte ${at}, which was on the disk before: restore it from a copy or a peer`);
  }
  return frames;
}

/** The number of frames up to the last commit, or footer, with a usable manifest. */
function countUsable(
  bytes: Uint8Array,
  frames: readonly Frame[],
  isUsable: (manifest: readonly ManifestEntry[]) => boolean,
): number {
  let [count, isCurrentUsable, isCommitted] = [0, true, false];
  for (const [i, frame] of frames.entries()) {
    const manifest = frame.kind === MANIFEST ? decodeManifest(bytes, frame) : undefined;
    if (manifest !== undefined) isCurrentUsable = isUsable(manifest);
    // A segment of a copy ends with versions whose commit is in the last segment.
    if (frame.kind === COMMIT || frame.kind === VERSIONS) isCommitted = frame.kind === COMMIT;
    if (isCurrentUsable && isCommitted && (frame.kind === COMMIT || frame.kind === FOOTER)) count = i + 1;
  }
  return count;
}

/** Finds the manifest that is valid after each commit. */
class Manifests {
  /** Valid after the last commit. */
  committed: readonly ManifestEntry[] | undefined;
  #latest: readonly ManifestEntry[] | undefined;
  #isCommitWithManifest = false;

  add(manifest: readonly ManifestEntry[] | undefined): void {
    this.#latest = manifest ?? this.#latest;
    this.#isCommitWithManifest = true;
  }

  commit(): void {
    // A release without manifests may have replaced files, so its commits invalidate earlier manifests.
    if (!this.#isCommitWithManifest) this.#latest = undefined;
    this.committed = this.#latest;
    this.#isCommitWithManifest = false;
  }
}

/** Groups frames with versions into extents. */
class Extents {
  readonly extents: Extent[] = [];
  next: number;
  #end = 0;

  /** @param next  ordinal of the first version */
  constructor(next: number) {
    this.next = next;
  }

  add(bytes: Uint8Array, frame: Frame): void {
    const start = frame.start - FRAME_HEADER_BYTES;
    const versions = new FileVersionCursor(bytes, start, frame.end);
    if (!versions.next()) return;
    let extent = this.extents.at(-1);
    if (extent === undefined || extent.bytes >= EXTENT_BYTES || start - this.#end > MAX_GAP_BYTES) {
      extent = new Extent(versions.ordinal, versions.main);
      extent.position = start;
      this.extents.push(extent);
    }
    do extent.count++;
    while (versions.next());
    extent.last = versions.ordinal;
    this.next = versions.ordinal + 1;
    this.#end = frame.end;
    extent.bytes = frame.end - extent.position;
  }
}
