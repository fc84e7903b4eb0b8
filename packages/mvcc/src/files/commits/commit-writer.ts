import { type Clock, type Histogram, noopHistogram } from '@kontiki/std';
import { TimeSlicer } from '../../time-slicer.js';
import type { FileVersionLog } from '../file-version-log.js';
import { allocateCommit } from '../format/commit.js';
import { type DroppedVersions, encodeDrops, encodeIndexEpoch } from '../format/dropped-versions.js';
import { createFrame, SUCCESSOR } from '../format/frame.js';
import { encodeIndexChecksums } from '../format/index-checksum.js';
import { encodeManifest } from '../format/manifest.js';
import { uint32At } from '../format/numbers.js';
import { encodeFooter } from '../format/segment-footer.js';
import type { BackendLocation } from '../location.js';
import { latestEpoch, type Recovered } from '../recovery/recovery.js';
import { newSegment, prepareFile, publishFile } from '../segments/create-segment.js';
import type { Segment } from '../segments/segment.js';
import type { Tables } from '../tables/tables.js';
import type { PendingCommit } from './pending-commit.js';

export interface CommitWriterOptions {
  readonly clock: Clock;
  /** The last segment is completed when it has this size. */
  readonly segmentBytes: number;
  readonly commitSeconds?: Histogram | undefined;
  readonly commitWriteSeconds?: Histogram | undefined;
}

/** What a commit does besides writing the pending changes. */
export interface CommitOptions {
  /** The commit is durable when it resolves. */
  readonly sync?: boolean;
  /** Completes the last segment, however small, and starts a new one. */
  readonly startSegment?: boolean;
  /** Stores the current epoch of drops. */
  readonly storeEpoch?: boolean;
}

/** A commit whose place in the files is settled. */
interface TakenFrames {
  readonly frames: Uint8Array[];
  readonly hasDrops: boolean;
  /** Must be called before the frames are written: the changes of tables are not encoded yet. */
  readonly encode: (slices: TimeSlicer) => Promise<void>;
}

const MS_PER_SECOND = 1000;

/** The last segment is fsynced after so many bytes, so that the fsync that completes it is short. */
const SYNC_BYTES = 4 * 2 ** 20;

/**
 * Writes commits to the last segment, and starts a new segment when that is full.
 *
 * A commit is a row of frames: versions, drops, manifest, changes of tables. Commits must be written one at a time.
 */
export class CommitWriter {
  /** See index-checksum.ts. Written with the next commit that stores an epoch. */
  indexChecksums: readonly number[];
  readonly #log: FileVersionLog;
  readonly #tables: Tables;
  readonly #location: BackendLocation;
  readonly #options: CommitWriterOptions;
  /** Durable size of the last segment. */
  #durableBytes: number;
  /** The segments when the last manifest was written; undefined if there is none that is valid. */
  #listedSegments: readonly Segment[] | undefined;
  /** The latest epoch, given to a commit with drops or to a segment that is being rewritten. */
  #epoch: number;
  /** The latest epoch in the files. */
  #storedEpoch: number;
  /** See dropped-versions.ts. */
  #indexEpoch: number;
  /** The cached index stays valid when versions are dropped, because its owner keeps the versions that it needs. */
  #isIndexMaintained = false;

  constructor(
    log: FileVersionLog,
    { segments, drops, tables, hasManifest, indexEpoch, indexChecksums = [] }: Recovered,
    location: BackendLocation,
    options: CommitWriterOptions,
  ) {
    this.#log = log;
    this.#tables = tables;
    this.#location = location;
    this.#options = options;
    this.#durableBytes = log.last.sizeBytes;
    this.#listedSegments = hasManifest ? log.segments : undefined;
    this.#epoch = latestEpoch(segments, drops);
    this.#storedEpoch = this.#epoch;
    this.#indexEpoch = indexEpoch;
    this.indexChecksums = indexChecksums;
  }

  get epoch(): number {
    return this.#epoch;
  }

  get storedEpoch(): number {
    return this.#storedEpoch;
  }

  nextEpoch(): number {
    return ++this.#epoch;
  }

  /** Cached indexes of earlier epochs are not valid. */
  get indexEpoch(): number {
    return this.#indexEpoch;
  }

  /** An index is being saved: from now on it is maintained, and earlier ones only if they were. */
  startIndex(): void {
    if (!this.#isIndexMaintained) this.useIndex(this.nextEpoch(), true);
  }

  /**
   * The cached index of this epoch is in use. Earlier ones become invalid with the next drops.
   * @param isMaintained  false: this one becomes invalid too
   */
  useIndex(epoch: number, isMaintained: boolean): void {
    this.#indexEpoch = epoch;
    this.#isIndexMaintained = isMaintained;
  }

  /** All commits are durable, and so is a manifest of the current segments. */
  get isDurable(): boolean {
    return this.#durableBytes === this.#log.last.sizeBytes && this.#listedSegments === this.#log.segments;
  }

  /** @returns whether the commit has drops. If this rejects, the content of the files is unknown. */
  async write(pending: PendingCommit, options: CommitOptions): Promise<boolean> {
    const segment = this.#log.last;
    // The initial content of a segment may be large: it is not written again before as much has been added to it.
    const isFull = segment.sizeBytes >= Math.max(this.#options.segmentBytes, 2 * segment.initialBytes);
    const startedMs = this.#options.clock.monotonic();
    const taken = this.#takeFrames(pending, options.storeEpoch === true);
    if (isFull || options.startSegment === true) await this.#completeSegment(segment, taken, startedMs);
    else {
      await this.#append(segment, taken, startedMs);
      if (options.sync === true || segment.sizeBytes - this.#durableBytes >= SYNC_BYTES) await this.#sync(segment);
    }
    return taken.hasDrops;
  }

  /** @returns the frames of a commit with all changes so far */
  #takeFrames(pending: PendingCommit, storeEpoch: boolean): TakenFrames {
    const { checksum } = this.#location;
    const { frames, dropped } = this.#log.takeFrames();
    const versionFrames = frames.length;
    const hasDrops = dropped.length > 0;
    if (hasDrops || storeEpoch) {
      this.#storedEpoch = this.nextEpoch();
      if (hasDrops && !this.#isIndexMaintained) this.#indexEpoch = this.#storedEpoch;
      frames.push(encodeDrops({ epoch: this.#storedEpoch, ordinals: dropped }, checksum));
      frames.push(encodeIndexEpoch(this.#indexEpoch, checksum));
      frames.push(encodeIndexChecksums(this.indexChecksums, checksum));
    }
    const { segments } = this.#log;
    frames.push(encodeManifest(this.#listedSegments === segments ? undefined : segments.slice(0, -1), checksum));
    this.#listedSegments = segments;
    const commit = allocateCommit(this.#durableBytes, pending.writes(), pending.writesBytes, checksum);
    frames.push(commit.bytes);
    this.#log.addGap(frames.slice(versionFrames).reduce((sum, { length }) => sum + length, 0));
    return { frames, hasDrops, encode: commit.encode };
  }

  /**
   * Completes the last segment with a commit, and starts a new one. The new file is durable before the old one says that it is complete, so
   * if the last file is complete, the next one was lost.
   */
  async #completeSegment(segment: Segment, taken: TakenFrames, startedMs: number): Promise<void> {
    const log = this.#log;
    const { frames } = taken;
    const { checksum } = this.#location;
    frames.push(createFrame(SUCCESSOR, new Uint8Array(0), checksum));
    const position = frames.reduce((sum, { length }) => sum + length, segment.sizeBytes);
    const footer = encodeFooter(segment.extents, 0, position, checksum);
    frames.push(footer);
    segment.footerChecksum = uint32At(footer, 0);
    const completed = {
      name: segment.name,
      sizeBytes: position + footer.length,
      footerChecksum: segment.footerChecksum,
    };
    const content = {
      next: log.next,
      complete: [...log.segments.slice(0, -1), completed],
      drops: withEpoch(this.#epoch, log.droppedVersions()),
      indexEpoch: this.#indexEpoch,
      indexChecksums: this.indexChecksums,
      rows: this.#tables.allWrites(),
    };
    this.#storedEpoch = this.#epoch;
    const next = newSegment(segment.name.last + 1);
    log.startSegment(next);
    const listedSegments = log.segments;
    await prepareFile(next, content, this.#location, new TimeSlicer(this.#options.clock));
    await this.#append(segment, taken, startedMs);
    await segment.file.datasync();
    await publishFile(next, this.#location);
    this.#durableBytes = next.sizeBytes;
    this.#listedSegments = listedSegments;
  }

  async #append(segment: Segment, { frames, encode }: TakenFrames, startedMs: number): Promise<void> {
    const { clock, commitSeconds = noopHistogram, commitWriteSeconds = noopHistogram } = this.#options;
    await encode(new TimeSlicer(clock));
    const writeStartedMs = clock.monotonic();
    await segment.file.write(frames, segment.sizeBytes);
    for (const { length } of frames) segment.sizeBytes += length;
    this.#log.onWritten(segment);
    const writtenMs = clock.monotonic();
    commitSeconds.observe((writtenMs - startedMs) / MS_PER_SECOND);
    commitWriteSeconds.observe((writtenMs - writeStartedMs) / MS_PER_SECOND);
  }

  async #sync(segment: Segment): Promise<void> {
    const { sizeBytes } = segment;
    await segment.file.datasync();
    this.#durableBytes = sizeBytes;
  }
}

function* withEpoch(epoch: number, chunks: Iterable<readonly number[]>): Generator<DroppedVersions> {
  // Stores the epoch even if there are no drops, so that it is never used again.
  yield { epoch, ordinals: [] };
  for (const ordinals of chunks) yield { epoch, ordinals };
}
