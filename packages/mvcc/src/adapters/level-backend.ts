import { type AsyncClosable, type Clock, checkOptionNames, type OptionNames, type Timer, toLatin1 } from '@kontiki/std';
import type { Backend, Records, ScanOptions } from '../backend/backend.js';
import { LostWrites } from '../backend/lost-writes.js';
import { MvccError } from '../errors.js';
import { PendingCommit } from '../files/commits/pending-commit.js';
import { Tables } from '../files/tables/tables.js';
import { damaged } from './level-checksums.js';
import { portableClock } from './level-clock.js';
import { LevelDiskLog } from './level-disk-log.js';
import { buildHeaders } from './level-headers.js';
import type { LevelOperation } from './level-keys.js';
import type { LevelLog, LevelLogOptions } from './level-log.js';
import { LevelMemoryLog, readVersions } from './level-memory-log.js';
import { lockAmongPages } from './level-page-lock.js';
import { canReadSynchronously, LevelReader } from './level-reader.js';
import { LevelReclaimer } from './level-reclaimer.js';
import {
  deleteIndex,
  deleteVersion,
  LevelRecords,
  type LevelStorage,
  putTable,
  putVersion,
  type StoredVersion,
  writeRow,
} from './level-records.js';

/** Uncommitted bytes that cause a commit at once. A batch is copied several times on its way to the disk. */
const COMMIT_BYTES = 1024 * 1024;
const DEFAULT_CACHE_BYTES = 16 * 1024 * 1024;

export interface LevelBackendOptions {
  /**
   * Any `abstract-level` database, or a sublevel of one: `new Level(directory)`, `new BrowserLevel(name)`. For this store alone; the
   * backend opens and closes it.
   */
  readonly db: LevelStorage;
  /** Default: a clock for every JavaScript environment. */
  readonly clock?: Clock;
  /** Time from the first uncommitted change to a commit. Default 100. */
  readonly commitIntervalMs?: number;
  /** Number of uncommitted changes that cause a commit at once. Default 10,000. */
  readonly commitChanges?: number;
  /** Memory for values that were read from a database with `getSync`. Default 16 MiB. */
  readonly cacheBytes?: number;
  /** Called once when a commit has failed. All later calls throw `POISONED`. Default: `console.error`, and the next `close` throws too. */
  readonly onError?: (error: unknown) => void;
}

const OPTION_NAMES: OptionNames<LevelBackendOptions> = {
  db: true,
  clock: true,
  commitIntervalMs: true,
  commitChanges: true,
  cacheBytes: true,
  onError: true,
};

/**
 * Opens or creates a store in a database. Throws `CORRUPT` if that is damaged or has other records, and in a browser
 * `DirectoryLockedError` if another page uses it.
 *
 * A database on disk with `getSync` is opened without a read of its values, except once after a commit by a release
 * without checksums.
 */
export async function openLevelBackend(options: LevelBackendOptions): Promise<LevelBackend> {
  checkOptionNames('openLevelBackend', options, OPTION_NAMES);
  const records = new LevelRecords(options.db);
  const release = await lockAmongPages(options.db);
  try {
    return await openRecords(options, records);
  } catch (error) {
    release();
    throw error;
  }
}

async function openRecords(options: LevelBackendOptions, records: LevelRecords): Promise<LevelBackend> {
  await records.open().catch(rethrow);
  try {
    const tables = new Tables();
    // Creates tables without rows, too.
    for await (const name of records.tables()) tables.write(name, '', null);
    for await (const { table, key, value } of records.rows()) tables.write(table, key, value);
    await records.skipIndex();
    const createLog = await openLog(options, records);
    return new LevelBackend(options, records, { createLog, tables });
  } catch (error) {
    await records.close();
    return rethrow(error);
  }
}

/** Converts reports of damage to `CORRUPT`. */
function rethrow(error: unknown): never {
  // A read past the end of a record. A lack of memory is a RangeError, too.
  if (error instanceof RangeError && /bounds|out of range/i.test(error.message))
    throw damaged('a record is not of this store', { cause: error });
  const cause: unknown = [error, Object(error).cause].find((each) => each?.code === 'LEVEL_CORRUPTION');
  throw cause === undefined ? error : damaged(String(cause), { cause });
}

async function openLog(options: LevelBackendOptions, records: LevelRecords): Promise<LevelContent['createLog']> {
  const { db, cacheBytes = DEFAULT_CACHE_BYTES } = options;
  const stored = await records.state();
  const { next, digest } = stored;
  const totals = stored.totals ?? (await buildHeaders(records, next));
  await (digest === undefined ? records.buildChecksums(next, totals) : records.verify(next, totals, digest));
  if (!canReadSynchronously(db)) {
    const versions = await readVersions(records, next);
    return (logOptions) => new LevelMemoryLog(versions, next, logOptions);
  }
  return (logOptions) =>
    new LevelDiskLog(new LevelReader(db, records.checksums, logOptions.assertUsable), {
      ...logOptions,
      next,
      totals,
      cacheBytes,
    });
}

interface LevelContent {
  readonly createLog: (options: LevelLogOptions) => LevelLog;
  readonly tables: Tables;
}

/** The changes of the next commit. */
class Changes {
  readonly rows: PendingCommit = new PendingCommit();
  /** By ordinal; null if it is dropped. */
  readonly versions: Map<number, StoredVersion | null> = new Map();
  readonly newTables: Set<string> = new Set();
  versionBytes = 0;

  get count(): number {
    return this.rows.changes + this.versions.size;
  }

  get bytes(): number {
    return this.rows.bytes + this.versionBytes;
  }

  *operations(): Generator<LevelOperation, void, undefined> {
    for (const name of this.newTables) yield putTable(name);
    for (const { table, key, value } of this.rows.writes()) yield writeRow(table, key, value);
    for (const [ordinal, version] of this.versions)
      yield version === null ? deleteVersion(ordinal) : putVersion(version);
  }
}

/**
 * The {@link Backend} on an `abstract-level` database. A commit is one batch. Versions stay on the disk if the database has `getSync`;
 * otherwise, as in browsers, they are in memory too.
 *
 * Writes are synchronous and cannot wait for the disk. A caller that may be faster awaits `commit` while `pending.bytes` is high.
 *
 * Invariant: one commit is written at a time, and contains whole synchronous pieces of work.
 */
export class LevelBackend implements Backend, AsyncClosable {
  readonly history: LevelLog;
  readonly #reclaimer: LevelReclaimer;
  readonly #records: LevelRecords;
  readonly #tables: Tables;
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #maxChanges: number;
  readonly #onError: (error: unknown) => void;
  readonly #lostWrites: LostWrites | undefined;
  #changes = new Changes();
  #committing: Changes | undefined;
  /** Resolves when all requested commits have ended. */
  #queue: Promise<void> = Promise.resolve();
  #timer: Timer | undefined;
  #isLimitReached = false;
  #failure: MvccError | undefined;
  #closing: Promise<void> | undefined;

  /** @internal Use {@link openLevelBackend}. */
  constructor(options: LevelBackendOptions, records: LevelRecords, content: LevelContent) {
    this.#records = records;
    this.#tables = content.tables;
    this.#clock = options.clock ?? portableClock;
    this.#intervalMs = options.commitIntervalMs ?? 100;
    this.#maxChanges = options.commitChanges ?? 10_000;
    if (options.onError === undefined) this.#lostWrites = new LostWrites({ failsProcess: true });
    this.#onError =
      options.onError ??
      ((error): void => console.error('@kontiki/mvcc/level: a commit failed, and its writes may be lost:', error));
    this.history = content.createLog({
      assertUsable: () => this.#assertUsable(),
      onAdded: (version) => {
        this.#changes.versions.set(version.ordinal, version);
        this.#changes.versionBytes += version.bytes.length;
        this.#changed();
      },
      onDropped: (ordinal) => {
        this.#changes.versions.set(ordinal, null);
        this.#changed();
      },
    });
    this.#reclaimer = new LevelReclaimer(options.db, {
      log: this.history,
      clock: this.#clock,
      pendingBytes: () => this.pending.bytes,
      assertUsable: () => this.#assertUsable(),
      onReclaimed: (bytes) =>
        this.#enqueue(async () => {
          if (bytes === 0) return;
          this.history.garbageBytes -= bytes;
          await this.#writeChanges();
        }),
    });
  }

  get(table: string, key: Uint8Array): Uint8Array | undefined {
    this.#assertUsable();
    return this.#tables.get(table)?.get(toLatin1(key));
  }

  put(table: string, key: Uint8Array, value: Uint8Array): void {
    this.#write(table, key, value);
  }

  delete(table: string, key: Uint8Array): void {
    this.#write(table, key, null);
  }

  tables(): readonly string[] {
    return this.#tables.names();
  }

  scan(table: string, options?: ScanOptions): AsyncIterable<Records> {
    this.#assertUsable();
    return this.#tables.scan(table, options);
  }

  get pending(): { readonly changes: number; readonly bytes: number } {
    const committing = this.#committing;
    return {
      changes: this.#changes.count + (committing?.count ?? 0),
      bytes: this.#changes.bytes + (committing?.bytes ?? 0),
    };
  }

  sizeBytes(): number {
    return this.sizeInUseBytes() + this.pending.bytes;
  }

  sizeInUseBytes(): number {
    return this.history.bytes + this.#tables.bytes;
  }

  /** Ignores `sync`: every commit asks the database for durability. */
  commit(_options?: { readonly sync?: boolean }): Promise<void> {
    return this.#enqueue(() => this.#commit());
  }

  /** Makes LevelDB free the space of dropped versions now. Other databases do that by themselves. */
  async defragment(): Promise<void> {
    await this.commit();
    await this.#reclaimer.run();
  }

  /** Commits, because a program may close the database next, and not this backend. */
  async storeClosed(): Promise<void> {
    if (this.#unusable() === undefined) await this.commit();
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

  #write(table: string, key: Uint8Array, value: Uint8Array | null): void {
    this.#assertUsable();
    if (table.length > 255) throw new RangeError('a table has a name of at most 255 bytes');
    if (this.#tables.get(table) === undefined) this.#changes.newTables.add(table);
    const text = toLatin1(key);
    this.#tables.write(table, text, value);
    this.#changes.rows.set(table, text, value);
    this.#changed();
  }

  /** Schedules a commit. It begins later, so that it contains all writes of the present piece of code. */
  #changed(): void {
    const { count, bytes } = this.#changes;
    if ((count >= this.#maxChanges || bytes >= COMMIT_BYTES) && !this.#isLimitReached) {
      this.#isLimitReached = true;
      this.#commitInBackground();
    }
    if (this.#timer !== undefined) return;
    this.#timer = this.#clock.after(this.#intervalMs, () => this.#commitInBackground());
    // A program that ends without `close` waits for this commit.
    this.#timer.ref?.();
  }

  #commitInBackground(): void {
    // Reported by `onError`, and by all later calls.
    this.commit().catch((error: unknown) => this.#lostWrites?.record(error));
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const unusable = this.#unusable();
    if (unusable !== undefined) return Promise.reject(unusable);
    return this.#append(work);
  }

  #append(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(async () => {
      if (this.#failure !== undefined) throw this.#failure;
      try {
        await work();
      } catch (error) {
        throw this.#fail(error);
      }
    });
    this.#queue = done.catch(() => {});
    return done;
  }

  async #commit(): Promise<void> {
    if (this.#changes.count === 0) return;
    await this.#writeChanges();
    this.#reclaimer.runIfDue();
  }

  async #writeChanges(): Promise<void> {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#isLimitReached = false;
    const changes = this.#changes;
    this.#changes = new Changes();
    this.#committing = changes;
    const operations = [...changes.operations(), deleteIndex()];
    this.#records.checkOnlyWriter();
    await this.history.commit(changes.versions, async (more) => {
      const batch = operations.concat(more);
      await this.#reclaimer.admit(batch);
      await this.#records.commit(batch);
    });
    this.#committing = undefined;
  }

  async #close(): Promise<void> {
    try {
      if (this.#failure === undefined) await this.#append(() => this.#commit());
    } finally {
      this.#timer?.cancel();
      await this.#reclaimer.close();
      if (this.#failure === undefined) await this.#reclaimer.flushLog();
      await this.#records.close();
      this.#lostWrites?.report();
    }
  }

  #fail(error: unknown): MvccError {
    this.#failure = new MvccError('POISONED', `a commit failed: ${String(error)}`, { cause: error });
    this.#onError(error);
    return this.#failure;
  }

  #unusable(): MvccError | undefined {
    return this.#failure ?? (this.#closing && new MvccError('CLOSED', 'the backend is closed'));
  }

  #assertUsable(): void {
    const unusable = this.#unusable();
    if (unusable !== undefined) throw unusable;
  }
}
