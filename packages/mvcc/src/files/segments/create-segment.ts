/*
 * Creates the file of a new last segment. It is written under a temporary name and renamed when its initial content is durable, so a file
 * that is empty or cut short was damaged.
 */
import type { TimeSlicer } from '../../time-slicer.js';
import { encodeCommit, type RowWrite } from '../format/commit.js';
import { type DroppedVersions, encodeDrops, encodeIndexEpoch } from '../format/dropped-versions.js';
import { encodeFileHeader } from '../format/file-header.js';
import type { Checksum } from '../format/frame.js';
import { encodeIndexChecksums } from '../format/index-checksum.js';
import { encodeManifest, type ManifestEntry } from '../format/manifest.js';
import { printSegmentName, temporaryName } from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { Segment } from './segment.js';

/** A file that is written in the background is fsynced after so many bytes: an fsync of the write-ahead log waits for all of them. */
export const BACKGROUND_SYNC_BYTES: number = 2 ** 20;

/** Content that every new segment begins with. */
export interface InitialSegmentContent {
  /** Ordinal of the next version. */
  readonly next: number;
  /** All segments before it. */
  readonly complete: readonly ManifestEntry[];
  readonly drops: Iterable<DroppedVersions>;
  readonly indexEpoch: number;
  /** Default: none. */
  readonly indexChecksums?: readonly number[];
  /** All rows of all tables. */
  readonly rows: Iterable<RowWrite>;
}

export function newSegment(number: number): Segment {
  return new Segment({ first: number, last: number, rewrites: 0 }, undefined, [], 0);
}

/** Pause between two time slices, about as long as a slice: requests come first. */
const PAUSE_MS = 2;

/** Rows per commit of the initial content. */
const COMMIT_ROWS = 1000;

/**
 * Writes the initial content of a segment under a temporary name. The file and its name are durable when this resolves; if it rejects, the
 * file is removed.
 * @param slices  absent: does not yield to the event loop
 */
export async function prepareFile(
  segment: Segment,
  content: InitialSegmentContent,
  location: BackendLocation,
  slices?: TimeSlicer,
): Promise<void> {
  const { fileSystem, directory, checksum } = location;
  const path = pathIn(location, temporaryName(printSegmentName(segment.name)));
  const file = await fileSystem.open(path, 'create');
  let written = 0;
  try {
    try {
      let frames: Uint8Array[] = [];
      let bytes = 0;
      const flush = async (): Promise<void> => {
        await file.write(frames, written);
        await file.datasync();
        written += bytes;
        frames = [];
        bytes = 0;
      };
      for (const frame of initialFrames(content, commitsOf(content.rows, checksum), checksum)) {
        frames.push(frame);
        bytes += frame.length;
        if (bytes >= BACKGROUND_SYNC_BYTES) await flush();
        if (slices?.isExpired) await slices.yield(PAUSE_MS);
      }
      if (bytes > 0) await flush();
    } finally {
      await file.close();
    }
    await fileSystem.syncDirectory(directory);
  } catch (error) {
    // Frees its space on a full disk. If this fails too, the next open removes the file.
    await fileSystem.remove(path).catch(() => {});
    throw error;
  }
  segment.initialBytes = written;
}

/** @param commits  at least one, with all rows */
export function* initialFrames(
  { next, complete, drops, indexEpoch, indexChecksums = [] }: Omit<InitialSegmentContent, 'rows'>,
  commits: Iterable<Uint8Array>,
  checksum: Checksum,
): Generator<Uint8Array> {
  yield encodeFileHeader(next, checksum);
  for (const dropped of drops) yield encodeDrops(dropped, checksum);
  yield encodeIndexEpoch(indexEpoch, checksum);
  if (indexChecksums.length > 0) yield encodeIndexChecksums(indexChecksums, checksum);
  let files: readonly ManifestEntry[] | undefined = complete;
  for (const commit of commits) {
    yield encodeManifest(files, checksum);
    yield commit;
    files = undefined;
  }
}

/** There may be very many rows, so they are divided into several commits. */
function* commitsOf(rows: Iterable<RowWrite>, checksum: Checksum): Generator<Uint8Array> {
  let writes: RowWrite[] = [];
  for (const row of rows) {
    if (writes.length === COMMIT_ROWS) {
      yield encodeCommit(0, writes, checksum);
      writes = [];
    }
    writes.push(row);
  }
  yield encodeCommit(0, writes, checksum);
}

/** Renames a prepared file to its final name: from then on it is part of the history. */
export async function publishFile(segment: Segment, location: BackendLocation): Promise<void> {
  const { fileSystem, directory } = location;
  const name = printSegmentName(segment.name);
  await fileSystem.rename(pathIn(location, temporaryName(name)), pathIn(location, name));
  await fileSystem.syncDirectory(directory);
  segment.file = await fileSystem.open(pathIn(location, name), 'write');
  segment.sizeBytes = segment.initialBytes;
}
