import { type Clock, Deferred } from '@kontiki/std';
import { HEADERS, type LevelOperation, ordinalKey, VERSION } from './level-keys.js';
import type { LevelLog } from './level-log.js';
import { BINARY, type LevelStorage } from './level-records.js';

/** Space is reclaimed unasked when the garbage has this size, and this share of the data that is rewritten with it. */
const MIN_GARBAGE_BYTES = 16 * 1024 * 1024;
const MIN_GARBAGE_SHARE = 1 / 2;
/** Size of one step. LevelDB cannot abort one, so a close waits for it. */
const STEP_BYTES = 32 * 1024 * 1024;
/** Further writes wait for the end of a step. Half of what makes a table. */
const MAX_BYTES_DURING_STEP = 2 * 1024 * 1024;
/** Few writes are at most so many bytes in that time, including those that wait because LevelDB is busy. */
const CALM_BYTES = 256 * 1024;
const CALM_MS = 1000;

/** What `classic-level` has, and its sublevels have not. */
interface Compactable {
  approximateSize(start: Uint8Array, end: Uint8Array, options: typeof BINARY): Promise<number>;
  compactRange(start: Uint8Array, end: Uint8Array, options: typeof BINARY): Promise<void>;
}

interface Sublevel {
  /** The root database. */
  readonly db: Partial<Compactable>;
  prefixKey(key: Uint8Array, format: 'view'): Uint8Array;
}

export interface LevelReclaimerOptions {
  readonly log: Pick<LevelLog, 'next' | 'bytes' | 'garbageBytes'>;
  readonly clock: Clock;
  readonly pendingBytes: () => number;
  /** Must throw once the backend closes. */
  readonly assertUsable: () => void;
  /** Must subtract this from the garbage of the log before it resolves. */
  readonly onReclaimed: (bytes: number) => Promise<void>;
}

/**
 * Makes LevelDB rewrite the files with dropped versions. By itself it does so only when much is written after the deletes.
 *
 * `compactRange` does not end while new tables keep arriving, and delays LevelDB's own compactions until then. So an unasked step
 * begins only while there are few writes, and never in a sublevel, whose neighbours may write too. Many writes wait for a step.
 */
export class LevelReclaimer {
  readonly #db: Partial<Sublevel & Compactable>;
  readonly #options: LevelReclaimerOptions;
  #queue: Promise<void> = Promise.resolve();
  #runs = 0;
  /** Whether the runs do not wait for few writes. */
  #isHurried = false;
  #pause: Deferred<void> | undefined;
  #step: Promise<void> | undefined;
  /** Since the last step or pause began. */
  #writtenBytes = 0;

  constructor(db: LevelStorage, options: LevelReclaimerOptions) {
    this.#db = db as Partial<Sublevel & Compactable>;
    this.#options = options;
  }

  /** Resolves when the batch may be written. */
  async admit(batch: readonly LevelOperation[]): Promise<void> {
    for (const operation of batch)
      this.#writtenBytes += operation.key.length + (operation.type === 'put' ? operation.value.length : 0);
    // The run reports an error.
    if (this.#writtenBytes > MAX_BYTES_DURING_STEP) await this.#step?.catch(() => {});
  }

  /** To be called after each commit. */
  runIfDue(): void {
    const { bytes, garbageBytes } = this.#options.log;
    const isDue = garbageBytes >= Math.max(MIN_GARBAGE_BYTES, MIN_GARBAGE_SHARE * bytes);
    if (!isDue || this.#runs > 0 || this.#db.db !== undefined) return;
    this.#isHurried = false;
    this.#writtenBytes = Number.POSITIVE_INFINITY;
    // No data depends on it. The next commit tries again, or reports the failure of the disk.
    this.#enqueue().catch(() => {});
  }

  /** Rejects with `CLOSED`, `POISONED`, or errors of the database. */
  run(): Promise<void> {
    this.#hurry();
    return this.#enqueue();
  }

  /** To be called once `assertUsable` throws. Resolves when the database is not used any more. */
  close(): Promise<void> {
    this.#hurry();
    return this.#queue;
  }

  /**
   * Moves the last commits from LevelDB's log into a table, as its next open would. Damage at the end of the log looks like
   * an interrupted write, and would undo them unnoticed. No key is in the range, so no table is rewritten.
   */
  async flushLog(): Promise<void> {
    const key = Uint8Array.of(0);
    // The commits are durable anyway, and the program may have closed the database.
    await this.#db.compactRange?.(key, key, BINARY).catch(() => {});
  }

  #hurry(): void {
    this.#isHurried = true;
    this.#pause?.resolve();
  }

  #enqueue(): Promise<void> {
    this.#runs++;
    const done = this.#queue.then(() => this.#reclaim()).finally(() => this.#runs--);
    this.#queue = done.then(
      () => this.runIfDue(),
      () => {},
    );
    return done;
  }

  async #reclaim(): Promise<void> {
    const root = this.#db.db ?? this.#db;
    const canCompact = root.compactRange !== undefined && root.approximateSize !== undefined;
    if (canCompact) await this.#waitForCalm();
    const { next, garbageBytes } = this.#options.log;
    if (canCompact)
      for (const kind of [VERSION, HEADERS] as const) await this.#compact(root as Compactable, kind, 0, next);
    await this.#options.onReclaimed(garbageBytes);
  }

  async #compact(root: Compactable, kind: typeof VERSION | typeof HEADERS, from: number, to: number): Promise<void> {
    const keyOf = (ordinal: number): Uint8Array => {
      const key = ordinalKey(kind, ordinal);
      return this.#db.prefixKey?.(key, 'view') ?? key;
    };
    if (to - from > 1 && (await root.approximateSize(keyOf(from), keyOf(to), BINARY)) > STEP_BYTES) {
      const middle = Math.floor((from + to) / 2);
      await this.#compact(root, kind, from, middle);
      return this.#compact(root, kind, middle, to);
    }
    await this.#waitForCalm();
    this.#writtenBytes = 0;
    this.#step = root.compactRange(keyOf(from), keyOf(to), BINARY);
    await this.#step;
  }

  async #waitForCalm(): Promise<void> {
    while (!this.#isHurried && this.#writtenBytes + this.#options.pendingBytes() > CALM_BYTES) {
      this.#options.assertUsable();
      this.#writtenBytes = 0;
      this.#pause = new Deferred();
      const timer = this.#options.clock.after(CALM_MS, () => this.#pause?.resolve());
      await this.#pause.promise;
      timer.cancel();
    }
    this.#options.assertUsable();
  }
}
