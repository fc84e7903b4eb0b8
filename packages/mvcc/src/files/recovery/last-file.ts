import type { File } from '@kontiki/std';
import { corruptFile } from '../../errors.js';
import { durableBytesOf, writesIn } from '../format/commit.js';
import { type DroppedVersions, decodeDrops, decodeIndexEpoch } from '../format/dropped-versions.js';
import { Extent } from '../format/extent.js';
import { readFileHeader } from '../format/file-header.js';
import {
  type Checksum,
  COMMIT,
  DROPS,
  FOOTER,
  FRAME_HEADER_BYTES,
  type Frame,
  frameLengthAt,
  INDEX_CHECKSUMS,
  INDEX_EPOCH,
  MANIFEST,
  SUCCESSOR,
  VERSIONS,
} from '../format/frame.js';
import { CHUNK_BYTES, readFrameChunks } from '../format/frame-chunks.js';
import { decodeIndexChecksums } from '../format/index-checksum.js';
import { decodeManifest, type ManifestEntry } from '../format/manifest.js';
import { uint32At } from '../format/numbers.js';
import { FileVersionCursor } from '../format/version-frames.js';
import { EXTENT_BYTES, MAX_GAP_BYTES } from '../segments/tail-writer.js';
import { Tables } from '../tables/tables.js';

/** The content of the last file: everything except for the versions in the files before it. */
export interface LastFile {
  readonly sizeBytes: number;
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

const NO_FOOTER = { isComplete: false, footerChecksum: 0, hasSuccessor: false };

/**
 * Reads the file in chunks, because it may have been written with a larger segment size than this process has memory for.
 * @param isUsable  the content ends with the last commit whose manifest it accepts. Default: all commits count
 * @returns undefined if the file has no commit. Throws `CORRUPT` and errors of the file system.
 */
export async function readLastFile(
  file: File,
  checksum: Checksum,
  isUsable?: (manifest: readonly ManifestEntry[]) => boolean,
): Promise<LastFile | undefined> {
  const sizeBytes = await file.size();
  const { content, validBytes } = await readUpTo(file, sizeBytes, checksum, isUsable);
  await checkTail(file, validBytes, sizeBytes, checksum);
  const { committedBytes } = content;
  if (committedBytes === 0) return undefined;
  if (committedBytes === validBytes) return { ...content, sizeBytes };
  // The content includes frames that do not count.
  const again = await readUpTo(file, committedBytes, checksum, isUsable);
  if (again.validBytes < committedBytes) throw changedFile(file, again.validBytes);
  return { ...again.content, sizeBytes };
}

/** The error for bytes that were valid when they were first read. */
export function changedFile({ path }: File, position: number): Error {
  return corruptFile(path, `changed at byte ${position} while it was read: check the disk, then open it again`);
}

/** Applies all frames before `end` and before the first damaged one, including those after `committedBytes`. */
async function readUpTo(
  file: File,
  end: number,
  checksum: Checksum,
  isUsable: ((manifest: readonly ManifestEntry[]) => boolean) | undefined,
): Promise<{ readonly content: Omit<LastFile, 'sizeBytes'>; readonly validBytes: number }> {
  const tables = new Tables();
  const drops: DroppedVersions[] = [];
  const extents = new Extents();
  const manifests = new Manifests();
  const sizes = { initialBytes: 0, committedBytes: 0, durableBytes: 0 };
  let footer = NO_FOOTER;
  let indexChecksums: readonly number[] = [];
  let [indexEpoch, validBytes, previousKind] = [0, 0, 0];
  let [isManifestUsable, areVersionsCommitted] = [true, false];
  for await (const { position, bytes, frames } of readFrameChunks(file, 0, end, checksum)) {
    if (position === 0) extents.next = readFileHeader(bytes, frames[0]!, file.path);
    for (const frame of frames) {
      const { kind } = frame;
      validBytes = position + frame.end;
      if (kind === VERSIONS) extents.add(bytes, frame, position);
      else if (kind === DROPS) {
        const dropped = decodeDrops(bytes, frame);
        drops.push(dropped);
        indexEpoch = dropped.epoch;
      } else if (kind === INDEX_EPOCH) indexEpoch = decodeIndexEpoch(bytes, frame);
      else if (kind === INDEX_CHECKSUMS) indexChecksums = decodeIndexChecksums(bytes, frame);
      else if (kind === MANIFEST) {
        const manifest = decodeManifest(bytes, frame);
        manifests.add(manifest);
        if (manifest !== undefined && isUsable !== undefined) isManifestUsable = isUsable(manifest);
      } else if (kind === COMMIT) {
        manifests.commit();
        for (const { table, key, value } of writesIn(bytes, frame)) tables.write(table, key, value);
        sizes.durableBytes = durableBytesOf(bytes, frame);
        // Only the commits of the initial content know no durable size.
        if (sizes.durableBytes === 0) sizes.initialBytes = validBytes;
        footer = NO_FOOTER;
      } else if (kind === FOOTER) {
        const footerChecksum = uint32At(bytes, frame.start - FRAME_HEADER_BYTES);
        footer = { isComplete: true, footerChecksum, hasSuccessor: previousKind === SUCCESSOR };
      }
      // A segment of a copy ends with versions whose commit is in the last segment.
      if (kind === COMMIT || kind === VERSIONS) areVersionsCommitted = kind === COMMIT;
      const counts = isUsable === undefined || (isManifestUsable && areVersionsCommitted);
      if (counts && (kind === COMMIT || kind === FOOTER)) sizes.committedBytes = validBytes;
      previousKind = kind;
    }
  }
  const history = { extents: extents.extents, next: extents.next, drops, manifest: manifests.committed };
  return { content: { ...history, ...sizes, ...footer, tables, indexEpoch, indexChecksums }, validBytes };
}

/**
 * Throws `CORRUPT` if the damaged frame at `validBytes` was durable. A power cut may lose a write and keep a later one, but
 * the size that a later commit calls durable cannot be lost.
 */
async function checkTail(file: File, validBytes: number, sizeBytes: number, checksum: Checksum): Promise<void> {
  // The reads overlap, so that each header is whole in one of them.
  const buffer = new Uint8Array(Math.min(CHUNK_BYTES + FRAME_HEADER_BYTES - 1, sizeBytes - validBytes));
  for (let position = validBytes + 1; position < sizeBytes; position += CHUNK_BYTES) {
    const tail = buffer.subarray(0, await file.read(buffer, position));
    for (let at = 0; at + FRAME_HEADER_BYTES <= tail.length; at++) {
      const length = tail[at + 8] === COMMIT ? frameLengthAt(tail, at) : undefined;
      const start = position + at;
      if (length === undefined || start + length > sizeBytes) continue;
      for await (const { bytes, frames } of readFrameChunks(file, start, start + length, checksum)) {
        if (durableBytesOf(bytes, frames[0]!) <= validBytes) continue;
        throw corruptFile(
          file.path,
          `is damaged at byte ${validBytes}, which was on the disk before: restore it from a copy or a peer`,
        );
      }
    }
  }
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
  /** The ordinal of the next version. */
  next = 0;
  #end = 0;

  /** @param position  offset of `bytes` in the file */
  add(bytes: Uint8Array, frame: Frame, position: number): void {
    const start = position + frame.start - FRAME_HEADER_BYTES;
    const versions = new FileVersionCursor(bytes, frame.start - FRAME_HEADER_BYTES, frame.end);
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
    this.#end = position + frame.end;
    extent.bytes = this.#end - extent.position;
  }
}
