import { type Clock, Deferred, type FileSystem, type Logger, type Timer } from '@kontiki/std';
import { MvccError } from '../../errors.js';
import { TimeSlicer } from '../../time-slicer.js';
import type { FileVersionLog } from '../file-version-log.js';
import type { Checksum } from '../format/frame.js';
import { printSegmentName, temporaryName } from '../format/segment-name.js';
import type { Segment } from '../segments/segment.js';
import { rewrite, segmentsToRewrite, segmentsWithGarbage } from './rewrite.js';

/** Pause between two time slices, about as long as a slice: garbage collection is not urgent. */
const PAUSE_MS = 2;

export interface GarbageCollectorOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly segmentBytes: number;
  readonly checksum: Checksum;
  /** Must return a new epoch: versions that are dropped from now on are recorded with this or a later one. */
  readonly nextEpoch: () => number;
  /** Must resolve when all drops so far and a manifest of the current segments are durable. */
  readonly commit: () => Promise<void>;
  /** Called when a rewrite has failed. */
  readonly onError: (error: unknown) => void;
  /** Time without drops before a rewrite starts. */
  readonly quietPeriodMs: number;
}

/**
 * Reclaims the space of dropped versions: rewrites complete segments without them, one after the other, in time slices.
 *
 * The drops are durable before the new file gets its name, and the old files are removed when a durable manifest lists the new one instead.
 * So after a crash all files of the last manifest exist.
 */
export class SegmentGarbageCollector {
  readonly #history: FileVersionLog;
  readonly #options: GarbageCollectorOptions;
  #running: Promise<void> = Promise.resolve();
  #isScheduled = false;
  #quietTimer: Timer | undefined;
  /** The last complete segment when a rewrite failed. No other is started until there is a new one. */
  #failedAt: Segment | undefined;
  /** Replaced segments that still have readers. */
  readonly #replaced = new Set<Segment>();
  /** Resolves when the removals in progress have ended. */
  #removing: Promise<unknown> = Promise.resolve();
  readonly #closing = new Deferred<void>();
  #closed = false;

  constructor(history: FileVersionLog, options: GarbageCollectorOptions) {
    this.#history = history;
    this.#options = options;
  }

  /**
   * Must be called after every commit. After a commit with drops it waits, because more drops usually follow, and the same segment would
   * have to be rewritten again.
   */
  onCommit(hasDrops: boolean): void {
    this.#quietTimer?.cancel();
    this.#quietTimer = undefined;
    if (hasDrops) this.#quietTimer = this.#options.clock.after(this.#options.quietPeriodMs, () => this.#collect());
    else this.#collect();
  }

  /** Starts a rewrite if one is worthwhile. */
  #collect(): void {
    if (this.#isScheduled || this.#closed || this.#failedAt === this.#history.segments.at(-2)) return;
    if (this.#candidates() === undefined) return;
    this.#isScheduled = true;
    this.#enqueue(async () => {
      try {
        for (let old = this.#candidates(); old !== undefined; old = this.#candidates()) await this.#rewrite(old);
      } finally {
        this.#isScheduled = false;
      }
    }).catch((error: unknown) => {
      if (this.#closed) return;
      this.#failedAt = this.#history.segments.at(-2);
      this.#warn(error);
    });
  }

  /** Rewrites every complete segment with garbage, and removes the old files that nobody reads. */
  rewriteAll(isQuick: boolean): Promise<void> {
    return this.#enqueue(async () => {
      for (const segment of segmentsWithGarbage(this.#history.segments, isQuick)) {
        if (this.#history.segments.includes(segment)) await this.#rewrite([segment]);
      }
      await this.#removing;
    });
  }

  /** Aborts a rewrite in progress. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#quietTimer?.cancel();
    this.#closing.resolve();
    await this.#running;
    await this.#removing;
    for (const { file } of this.#replaced) await file.close();
  }

  #candidates(): readonly Segment[] | undefined {
    return segmentsToRewrite(this.#history.segments, this.#options.segmentBytes);
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.#running.then(work);
    this.#running = done.catch(() => {});
    return done;
  }

  async #rewrite(old: readonly Segment[]): Promise<void> {
    const { fileSystem, directory, checksum, nextEpoch, commit } = this.#options;
    const rewrites = 1 + Math.max(...old.map(({ name }) => name.rewrites));
    const name = { first: old[0]!.name.first, last: old.at(-1)!.name.last, rewrites };
    const path = `${directory}/${printSegmentName(name)}`;
    const temporaryPath = temporaryName(path);
    // A segment has a successor before the commit that completes it is in its file.
    await commit();
    this.#assertOpen();
    const file = await fileSystem.open(temporaryPath, 'create');
    try {
      const yieldIfDue = this.#createYielder();
      const { segment, carryOverDrops } = await rewrite(old, { file, name, nextEpoch, checksum, yieldIfDue });
      // A compaction may have dropped millions meanwhile. Few are left for the step that replaces the segments.
      for (const _ of carryOverDrops()) await yieldIfDue();
      await file.datasync();
      await commit();
      await file.close();
      await fileSystem.rename(temporaryPath, path);
      await fileSystem.syncDirectory(directory);
      segment.file = await fileSystem.open(path, 'read');
      for (const _ of carryOverDrops());
      this.#history.replace(old, segment);
      for (const segment of old) this.#replaced.add(segment);
    } catch (error) {
      this.#options.onError(error);
      // If this fails too, the next open removes the file.
      await file.close().catch(() => {});
      await fileSystem.remove(temporaryPath).catch(() => {});
      throw error;
    }
    await commit();
    for (const segment of old) this.#retire(segment).catch((error: unknown) => this.#warn(error));
  }

  /** @returns a function that pauses if the time slice is over, and throws if this is closed */
  #createYielder(): () => Promise<void> | undefined {
    const slices = new TimeSlicer(this.#options.clock);
    return () => {
      if (!slices.isExpired) return undefined;
      return Promise.race([slices.yield(PAUSE_MS), this.#closing.promise]).then(() => this.#assertOpen());
    };
  }

  async #retire(segment: Segment): Promise<void> {
    await segment.released();
    if (this.#closed) return;
    this.#replaced.delete(segment);
    const removed = this.#remove(segment);
    this.#removing = Promise.allSettled([this.#removing, removed]);
    await removed;
  }

  async #remove({ file, name }: Segment): Promise<void> {
    await file.close();
    await this.#options.fileSystem.remove(`${this.#options.directory}/${printSegmentName(name)}`);
  }

  #warn(error: unknown): void {
    this.#options.logger.warn('cannot reclaim the space of dropped versions', { error: String(error) });
  }

  #assertOpen(): void {
    if (this.#closed) throw new MvccError('CLOSED', 'the backend is closed');
  }
}
