import {
  type AsyncClosable,
  checkOptionNames,
  type DirectoryLock,
  noopLogger,
  type Timer,
  toLatin1,
} from '@kontiki/std';
import type { Backend, Records, SaveIndexOptions, ScanOptions } from '../backend/backend.js';
import { LostWrites } from '../backend/lost-writes.js';
import { MvccError } from '../errors.js';
import { guardMetric } from '../metrics.js';
import { TimeSlicer } from '../time-slicer.js';
import { type CommitOptions, CommitWriter } from './commits/commit-writer.js';
import { PendingCommit } from './commits/pending-commit.js';
import { SavedIndex } from './commits/saved-index.js';
import { FileVersionLog } from './file-version-log.js';
import { NAME_BYTES_MAX } from './format/commit.js';
import { FILE_HEADER_BYTES } from './format/file-header.js';
import type { Checksum } from './format/frame.js';
import { SegmentGarbageCollector } from './garbage-collection/segment-garbage-collector.js';
import type { BackendLocation } from './location.js';
import type { FileBackendOptions } from './options.js';
import { describeSegments, type HeldReadView, packRows } from './reading/read-view.js';
import type { Recovered } from './recovery/recovery.js';
import type { Tables } from './tables/tables.js';

const MIB = 2 ** 20;

/**
 * The {@link Backend} on files: versions of keys in segments, and the rows of tables in memory and in the last segment.
 *
 * Changes are collected in a `PendingCommit`, and written as one by the `CommitWriter`. The `SegmentGarbageCollector`
 * rewrites segments with many dropped versions.
 *
 * Invariants: one commit is written at a time, and contains whole synchronous pieces of work; a segment that is not the last one is durable
 * and never changed, only replaced as a whole.
 */
export class FileBackend implements Backend, AsyncClosable {
  readonly history: FileVersionLog;
  readonly #tables: Tables;
  readonly #writer: CommitWriter;
  readonly #index: SavedIndex;
  readonly #collector: SegmentGarbageCollector;
  readonly #options: FileBackendOptions;
  readonly #location: BackendLocation;
  readonly #intervalMs: number;
  readonly #maxChanges: number;
  readonly #maxBytes: number;
  #pending = new PendingCommit();
  #committing: PendingCommit | undefined;
  /** Resolves when all requested commits have ended. */
  #queue: Promise<void> = Promise.resolve();
  #timer: Timer | undefined;
  /** A commit was requested because `#pending` has reached a limit. */
  #isLimitReached = false;
  #failure: MvccError | undefined;
  readonly #lock: DirectoryLock | undefined;
  readonly #lostWrites: LostWrites | undefined;
  #closed = false;
  #closing: Promise<void> | undefined;

  /** Use `openFileBackend`. */
  constructor(options: FileBackendOptions, checksum: Checksum, recovered: Recovered, lock?: DirectoryLock) {
    const { fileSystem, directory, clock, logger = noopLogger, segmentBytes = 64 * MIB } = options;
    this.#options = options;
    const guard = <T extends object>(metric: T | undefined, name: string): T | undefined =>
      metric && guardMetric(metric, name, logger);
    const openScans = guard(options.openScans, 'openScans');
    const onReadError = (error: unknown): void => {
      if (error instanceof MvccError && error.code === 'CORRUPT') options.onCorrupt?.(error);
    };
    this.#lock = lock;
    if (options.onError === undefined) this.#lostWrites = new LostWrites({ failsProcess: !fileSystem.isInMemory });
    // Another process has taken over the directory, because this one was suspended for long.
    void lock?.lost?.then((error) => this.#fail('the lock of the directory was lost', error));
    this.#location = { fileSystem, directory, checksum };
    this.#intervalMs = options.commitIntervalMs ?? 100;
    this.#maxChanges = options.commitChanges ?? 10_000;
    this.#maxBytes = options.commitBytes ?? MIB;
    this.#tables = recovered.tables;
    this.history = new FileVersionLog(recovered.segments, recovered.next, options.cacheBytes ?? 64 * MIB, checksum, {
      onChange: (bytes) => this.#onVersionChange(bytes),
      assertUsable: () => this.#assertUsable(),
      onScansChanged: (difference) => openScans?.add(difference),
      onReadError,
    });
    for (const dropped of recovered.drops) this.history.restoreDrops(dropped);
    const commitLocation = { ...this.#location, fileSystem: options.commitFileSystem ?? fileSystem };
    const writer = new CommitWriter(this.history, recovered, commitLocation, {
      clock,
      segmentBytes,
      commitSeconds: guard(options.commitSeconds, 'commitSeconds'),
      commitWriteSeconds: guard(options.commitWriteSeconds, 'commitWriteSeconds'),
    });
    this.#writer = writer;
    this.#index = new SavedIndex({
      location: this.#location,
      history: this.history,
      writer,
      logger,
      commit: () => this.#enqueueCommit({ sync: true, storeEpoch: true }),
    });
    this.#collector = new SegmentGarbageCollector(this.history, {
      fileSystem,
      directory,
      clock,
      logger,
      segmentBytes,
      checksum,
      nextEpoch: () => writer.nextEpoch(),
      commit: () => this.commit({ sync: true }),
      onError: onReadError,
      quietPeriodMs: 2 * this.#intervalMs,
    });
  }

  get(table: string, key: Uint8Array): Uint8Array | undefined {
    this.#assertUsable();
    return this.#tables.get(table)?.get(toLatin1(key));
  }

  put(table: string, key: Uint8Array, value: Uint8Array): void {
    this.#write(table, toLatin1(key), value);
  }

  delete(table: string, key: Uint8Array): void {
    this.#write(table, toLatin1(key), null);
  }

  #write(table: string, key: string, value: Uint8Array | null): void {
    this.#assertUsable();
    if (table.length > NAME_BYTES_MAX) throw new RangeError(`a table has a name of at most ${NAME_BYTES_MAX} bytes`);
    this.#tables.write(table, key, value);
    this.#pending.set(table, key, value);
    this.#scheduleCommit();
  }

  #onVersionChange(bytes: number): void {
    this.#assertUsable();
    this.#pending.changes++;
    this.#pending.bytes += bytes;
    this.#scheduleCommit();
  }

  scan(table: string, options?: ScanOptions): AsyncIterable<Records> {
    this.#assertUsable();
    return this.#tables.scan(table, options);
  }

  tables(): readonly string[] {
    return this.#tables.names();
  }

  async commit(options?: { readonly sync?: boolean }): Promise<void> {
    checkOptionNames('commit', options, { sync: true });
    await this.#enqueueCommit({ sync: options?.sync === true });
  }

  /** Sees to it that the pending changes are committed soon. */
  #scheduleCommit(): void {
    const { changes, bytes } = this.#pending;
    if ((changes >= this.#maxChanges || bytes >= this.#maxBytes) && !this.#isLimitReached) {
      this.#isLimitReached = true;
      // After the current synchronous code, which may make more changes that belong to the same commit.
      void Promise.resolve().then(() => this.#commitInBackground());
    }
    if (this.#timer !== undefined) return;
    this.#timer = this.#options.clock.after(this.#intervalMs, () => {
      this.#timer = undefined;
      void this.#commitInBackground();
    });
    // A program that ends without `close` waits for this commit.
    this.#timer.ref?.();
  }

  async #commitInBackground(): Promise<void> {
    // A failure is reported to `onError`, and thrown by all later calls.
    await this.commit().catch((error: unknown) => this.#lostWrites?.record(error));
  }

  async #enqueueCommit(options: CommitOptions): Promise<void> {
    this.#assertUsable();
    const done = this.#queue.then(() => this.#commit(options));
    this.#queue = done.catch(() => {});
    await done;
  }

  async #commit(options: CommitOptions): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#isLimitReached = false;
    const writer = this.#writer;
    const storeEpoch = options.storeEpoch === true && writer.storedEpoch < writer.epoch;
    const mustWrite = storeEpoch || options.startSegment === true || (options.sync === true && !writer.isDurable);
    if (this.#pending.changes === 0 && !mustWrite) return;
    this.#committing = this.#pending;
    this.#pending = new PendingCommit();
    this.#timer?.cancel();
    this.#timer = undefined;
    let hasDrops: boolean;
    try {
      hasDrops = await writer.write(this.#committing, { ...options, storeEpoch });
    } catch (error) {
      throw this.#fail('a commit failed: what the files hold is unknown until they are opened again', error);
    }
    this.#committing = undefined;
    this.#collector.onCommit(hasDrops);
  }

  #fail(message: string, cause: unknown): MvccError {
    const failure = new MvccError('POISONED', message, { cause });
    this.#failure = failure;
    this.#options.logger?.error(message, { error: String(cause) });
    this.#options.onError?.(failure);
    return failure;
  }

  get pending(): { readonly changes: number; readonly bytes: number } {
    return {
      changes: this.#pending.changes + (this.#committing?.changes ?? 0),
      bytes: this.#pending.bytes + (this.#committing?.bytes ?? 0),
    };
  }

  sizeBytes(): number {
    let bytes = this.pending.bytes;
    for (const { sizeBytes } of this.history.segments) bytes += sizeBytes;
    return bytes;
  }

  /** Exact except for dropped versions, whose size is estimated from their extents. */
  sizeInUseBytes(): number {
    let bytes = FILE_HEADER_BYTES + this.pending.bytes + this.#tables.bytes;
    for (const { liveBytes } of this.history.segments) bytes += liveBytes;
    return Math.min(bytes, this.sizeBytes());
  }

  async saveIndexCache(
    from: number,
    parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
    options: SaveIndexOptions = {},
  ): Promise<void> {
    this.#assertUsable();
    await this.#index.save(from, parts, options);
  }

  async loadIndexCache(take: (part: Uint8Array, keep?: () => void) => void): Promise<number | undefined> {
    this.#assertUsable();
    return this.#index.load(take);
  }

  /**
   * Waits for no commit: versions that are not in the files yet are part of the view.
   * @returns the state as of this call, for `openReadView` in another thread
   */
  async readView(): Promise<HeldReadView> {
    this.#assertUsable();
    const { directory, checksum } = this.#location;
    const endOrdinal = this.history.next;
    const writes = this.#tables.allWrites();
    const { snapshots, release } = this.history.acquire();
    try {
      const slices = new TimeSlicer(this.#options.clock);
      const segments = await describeSegments(snapshots, checksum, slices);
      const rows = await packRows(writes, checksum, slices);
      const replacedBytes = (): number => {
        const current = new Set(this.history.segments);
        return snapshots.reduce((sum, { segment }) => (current.has(segment) ? sum : sum + segment.sizeBytes), 0);
      };
      return { view: { directory, segments, endOrdinal, rows }, replacedBytes, release };
    } catch (error) {
      release();
      throw error;
    }
  }

  async defragment(options?: { readonly quick?: boolean }): Promise<void> {
    checkOptionNames('defragment', options, { quick: true });
    await this.#enqueueCommit({ startSegment: true });
    await this.#collector.rewriteAll(options?.quick === true);
  }

  /** Commits, because the process may end next, without a call of {@link close}. */
  async storeClosed(): Promise<void> {
    if (this.#failure === undefined && !this.#closed) await this.commit({ sync: true });
    this.#lostWrites?.report();
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#timer?.cancel();
    const lastCommit = this.#failure === undefined ? this.commit({ sync: true }) : undefined;
    // Later changes would not be in the last commit.
    this.#closed = true;
    try {
      await lastCommit;
    } finally {
      await this.#collector.close();
      for (const segment of this.history.segments) await segment.closeFile();
      await this.#lock?.release();
      this.#lostWrites?.report();
    }
  }

  #assertUsable(): void {
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#closed) throw new MvccError('CLOSED', 'the backend is closed');
  }
}
