import { type Clock, Deferred, type Logger, messageOf, pause, type Timer } from '@kontiki/std';
import { estimatedBytes, fullestOf, type Stored, THRESHOLDS } from '../memory/states.js';

/** A run starts at this share of the quota or of the memory budget. */
const START_SHARE = 0.8;
/** It compacts until the data in use is below this share of the quota, so that the next run is not due at once. */
const TARGET_SHARE = 0.7;
/** Each step drops this share of the revisions, oldest first. Watchers and backups need the newest. */
const STEP_SHARE = 1 / 4;
/** A smaller share of a limit is not worth a run or a defragmentation. */
const MIN_GAIN_SHARE = 0.02;
/** While space can still be freed, the database may grow to this multiple of its quota. */
const MAX_OVERDRAFT = 2;
const CHECK_MS = 100;
const ERROR_PAUSE_MS = 1000;
/** The interval of runs while the usage stays high and does not grow. */
const RETRY_MS = 10_000;
/** How long a write waits for a run: less than the default timeout of etcdctl. */
const MAX_WAIT_MS = 3000;
/** How long a run waits for watchers that are behind, and up to which share of a limit. */
const WATCHER_WAIT = { maxMs: 2000, maxUsage: 1.2 };

export interface EmergencyCompactionPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Infinite without a quota. */
  readonly quotaBytes: number;
  readonly store: {
    readonly revision: number;
    readonly compactedRevision: number;
    readonly indexSize: { readonly oldVersions: number };
    readonly watchStatus: { readonly lagging: number; readonly pendingBytes: number };
    compacted(): Promise<void>;
  };
  readonly database: { sizeBytes(): number; sizeInUseBytes(): number; defragment(): Promise<void> };
  readonly memory: { readonly stored: Stored } | undefined;
  readonly consensus: {
    readonly isLearner: boolean;
    readBarrier(): Promise<void>;
    compact(request: { revision: number; physical: boolean }): Promise<unknown>;
  };
}

/**
 * Implements `--emergency-compaction-retention`: compacts the oldest history when this member nears its quota or its
 * memory budget, and frees the space. It runs on every member, because each has its own files and limits.
 */
export class EmergencyCompaction {
  readonly #retention: number;
  readonly #ports: EmergencyCompactionPorts;
  readonly #timer: Timer;
  #phase: 'idle' | 'running' | 'stopped' = 'idle';
  /** The end of the last run. `hasFailed`: the database stayed above its quota. */
  #last = { atMs: Number.NEGATIVE_INFINITY, usage: 0, hasFailed: false };
  #waiting: { readonly released: Deferred<void>; readonly timeout: Timer } | undefined;

  /** @param retention  the number of revisions that are always kept */
  constructor(retention: number, ports: EmergencyCompactionPorts) {
    this.#retention = retention;
    this.#ports = ports;
    this.#timer = ports.clock.every(CHECK_MS, () => this.#startIfDue());
  }

  stop(): void {
    this.#phase = 'stopped';
    this.#timer.cancel();
    this.#releaseWrites();
  }

  /** Whether a write may exceed the quota. A member cannot delay the writes that others have accepted. */
  get allowsOverdraft(): boolean {
    return !this.#last.hasFailed && this.#quotaUsage() < MAX_OVERDRAFT;
  }

  /** To be called before each write. @returns a promise if the write should wait, because room is being made */
  waitForRoom(): Promise<void> | undefined {
    if (this.#quotaUsage() < 1 && this.#memoryUsage() < THRESHOLDS.full) return undefined;
    this.#startIfDue();
    if (this.#phase !== 'running') return undefined;
    this.#waiting ??= {
      released: new Deferred(),
      timeout: this.#ports.clock.after(MAX_WAIT_MS, () => this.#releaseWrites()),
    };
    return this.#waiting.released.promise;
  }

  #releaseWrites(): void {
    this.#waiting?.timeout.cancel();
    this.#waiting?.released.resolve();
    this.#waiting = undefined;
  }

  #quotaUsage(): number {
    return this.#ports.database.sizeBytes() / this.#ports.quotaBytes;
  }

  /** 0 if a compaction would free next to nothing. */
  #memoryUsage(): number {
    const stored = this.#ports.memory && fullestOf(this.#ports.memory.stored);
    if (stored === undefined || stored.data.historyBytes + stored.fileBytes < MIN_GAIN_SHARE * stored.budgetBytes)
      return 0;
    return estimatedBytes(stored) / stored.budgetBytes;
  }

  #usage(): number {
    return Math.max(this.#quotaUsage(), this.#memoryUsage());
  }

  #startIfDue(): void {
    if (this.#phase !== 'idle') return;
    const [usage, last, isOverQuota] = [this.#usage(), this.#last, this.#quotaUsage() >= 1];
    last.usage = Math.min(last.usage, usage);
    last.hasFailed &&= isOverQuota;
    const isDue = usage >= last.usage + MIN_GAIN_SHARE || this.#ports.clock.monotonic() >= last.atMs + RETRY_MS;
    if ((usage >= START_SHARE && isDue) || (isOverQuota && !last.hasFailed)) void this.#run();
  }

  async #run(): Promise<void> {
    const { clock, logger, store } = this.#ports;
    const { revision } = store;
    this.#phase = 'running';
    const isComplete = await this.#freeSpace().then(
      () => true,
      async (error: unknown) => {
        if (this.#phase === 'running') logger.warn('failed emergency compaction', { error: messageOf(error) });
        await pause(clock, ERROR_PAUSE_MS);
        return false;
      },
    );
    if (this.#phase !== 'running') return;
    // After an election, or writes during the run, the next run may free more.
    const mayFreeMore = !isComplete || store.revision > revision;
    const hasFailed = this.#quotaUsage() >= 1 && !mayFreeMore;
    if (hasFailed && !this.#last.hasFailed) {
      logger.warn(
        'emergency compaction cannot free enough space: delete keys and compact to the current revision, lower --emergency-compaction-retention, or raise --quota-backend-bytes',
      );
    }
    this.#last = { atMs: clock.monotonic(), usage: this.#usage(), hasFailed };
    this.#phase = 'idle';
    if (hasFailed || this.#quotaUsage() < 1) this.#releaseWrites();
  }

  /** @param overheadBytes  by which the files exceed the data in use even after a defragmentation */
  async #freeSpace(overheadBytes = 0): Promise<void> {
    const { store, database, consensus, quotaBytes, logger, memory } = this.#ports;
    await this.#waitForWatchers();
    const newest = store.revision - this.#retention;
    // The limits of a learner must not cost the cluster its history.
    while (!consensus.isLearner && store.indexSize.oldVersions > 0) {
      // Another member may have compacted already.
      await consensus.readBarrier();
      const oldest = Math.max(1, store.compactedRevision);
      await store.compacted();
      if (store.compactedRevision > oldest) continue;
      // Files on tmpfs use memory until they are rewritten.
      if (memory !== undefined && memory.stored.fileBytes > 0) await this.#defragment(memory.stored.budgetBytes);
      const isNearQuota = database.sizeInUseBytes() + overheadBytes >= TARGET_SHARE * quotaBytes;
      if (this.#phase !== 'running' || oldest >= newest || (!isNearQuota && this.#memoryUsage() < START_SHARE)) break;
      const revision = Math.min(newest, oldest + Math.ceil(STEP_SHARE * (store.revision - oldest)));
      try {
        await consensus.compact({ revision, physical: false });
        logger.warn('emergency compaction dropped the oldest history', {
          reason: isNearQuota ? 'the database is near its quota' : 'the member is near its memory budget',
          'compact-revision': revision,
          'dropped-revisions': revision - oldest,
          'kept-revisions': store.revision - revision,
        });
      } catch (error) {
        // Members with equal limits act at the same time.
        if (store.compactedRevision < revision) throw error;
      }
    }
    await store.compacted();
    if (this.#quotaUsage() >= TARGET_SHARE) await this.#defragment(quotaBytes);
    // Files can stay larger than their data. Then more history must go, or writes would stop although there is some.
    const inUseBytes = database.sizeInUseBytes();
    const wouldFail = this.#quotaUsage() >= 1 && store.revision === newest + this.#retention;
    if (overheadBytes === 0 && wouldFail && inUseBytes < TARGET_SHARE * quotaBytes) {
      await this.#freeSpace(database.sizeBytes() - inUseBytes);
    }
  }

  /** Lets a watcher of this member catch up if it is slower than the writers, as a backup can be. */
  async #waitForWatchers(): Promise<void> {
    const { store, clock, quotaBytes } = this.#ports;
    for (let ms = 0; ms < WATCHER_WAIT.maxMs && this.#phase === 'running'; ms += CHECK_MS) {
      const { lagging, pendingBytes } = store.watchStatus;
      const isBehind = lagging > 0 || pendingBytes >= MIN_GAIN_SHARE * quotaBytes;
      if (!isBehind || this.#usage() >= WATCHER_WAIT.maxUsage) return;
      await pause(clock, CHECK_MS);
    }
  }

  async #defragment(limitBytes: number): Promise<void> {
    const { database } = this.#ports;
    const gainBytes = database.sizeBytes() - database.sizeInUseBytes();
    if (this.#phase === 'running' && gainBytes >= MIN_GAIN_SHARE * limitBytes) await database.defragment();
  }
}
