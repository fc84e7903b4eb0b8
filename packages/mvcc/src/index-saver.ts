import { type Clock, Deferred, type Logger, pause, type Timer } from '@kontiki/std';
import type { Backend, SaveIndexOptions } from './backend/backend.js';
import { encodeCachedIndex } from './cached-index.js';
import type { KeyIndex } from './index/key-index.js';
import type { MvccOptions } from './options.js';
import { TimeSlicer } from './time-slicer.js';

/** Pause after each time slice: saving is not urgent. */
const PAUSE_MS = 10;

/** Time until the next save, for each time slice of 2 ms that the last one took: so saving takes 4% of the time. */
const REST_MS = 40;
/** But all that is written meanwhile must be read again after a crash. */
const MAX_REST_MS = 5_000;

/** An index is saved again when this share of it has changed. */
const CHANGED_SHARE = 1 / 8;
/** Or this share, once there are few writes. A start reads a changed version five times as long as a saved one. */
const CALM_CHANGED_SHARE = 1 / 64;
/** With large values, at the latest when about so much is written: a start reads all of it. */
const MAX_UNSAVED_BYTES = 512 * 2 ** 20;
/** Few writes are at most so many versions in that time. */
const CALM_VERSIONS = 1_000;
const CALM_MS = 1_000;

/** A larger index is not saved when the store closes, which would take too long. */
const MAX_ENTRIES_AT_CLOSE = 500_000;

/** Retained tombstones dropped between two checks of the time slice. */
const STRIDE = 128;

export interface IndexSaverOptions {
  readonly index: KeyIndex;
  readonly backend: Backend;
  readonly clock: Clock;
  readonly logger: Logger;
  /** @returns the current revision */
  revision(): number;
  /** See `MvccOptions`. */
  readonly attached: MvccOptions['attached'];
  readonly minVersions: number;
  readonly pauseMs?: MvccOptions['indexSavePauseMs'];
  /** The loaded index has all versions below this ordinal; undefined if it was rebuilt. */
  readonly from: number | undefined;
  /** Compacted tombstones that the loaded index needs. */
  readonly retained: readonly number[];
}

/**
 * Saves the index in the background, so that the next open reads only the versions after it.
 *
 * A saved index may contain a key that is deleted and compacted later. The next open removes it when it reads the tombstone. So a compacted
 * tombstone that the saved index does not have is not dropped before the next index is saved.
 */
export class IndexSaver {
  readonly #options: IndexSaverOptions;
  /** The saved index has all versions below this ordinal; Infinity if there is none. */
  #savedFrom: number;
  /** Compacted tombstones from this ordinal on are retained. */
  #retainFrom: number;
  #retained: number[];
  /** A save starts when the history has reached this ordinal. */
  #startAt = Number.POSITIVE_INFINITY;
  /** From this ordinal on, it starts when there are few writes. */
  #calmStartAt = Number.POSITIVE_INFINITY;
  #calmTimer: Timer | undefined;
  #running: Promise<void> = Promise.resolve();
  /** Number of time slices that the last save took. */
  #slices = 0;
  readonly #stopping = new AbortController();
  readonly #stopped = new Deferred<void>();

  constructor(options: IndexSaverOptions) {
    const { from = Number.POSITIVE_INFINITY, retained } = options;
    this.#options = options;
    this.#savedFrom = from;
    this.#retainFrom = from;
    this.#retained = [...retained];
    this.#schedule(options.from ?? 1);
  }

  /** Must be called after every write. */
  onWrite(): void {
    const { next } = this.#options.backend.history;
    if (next >= this.#startAt) this.#start();
    else if (next >= this.#calmStartAt) this.#awaitCalm();
  }

  /** Drops a compacted version from the backend, perhaps later. */
  drop(ordinal: number, tombstone: boolean): void {
    if (tombstone && ordinal >= this.#retainFrom) this.#retained.push(ordinal);
    else this.#options.backend.history.drop(ordinal);
  }

  /** Ends a save in progress. */
  async stop(): Promise<void> {
    this.#cancelStart();
    this.#stopping.abort();
    this.#stopped.resolve();
    await this.#running;
  }

  /** Ends a save in progress, and saves the index if it is small. Nothing may be written from the call on. */
  async close(): Promise<void> {
    await this.stop();
    const { index, backend } = this.#options;
    const isSaved = this.#savedFrom === backend.history.next;
    if (!this.#isEnabled || isSaved || index.size + index.stale > MAX_ENTRIES_AT_CLOSE) return;
    await this.#save((parts) => parts, { urgent: true });
    await this.#dropReleased();
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  get #isEnabled(): boolean {
    return this.#options.attached !== undefined && this.#options.backend.saveIndexCache !== undefined;
  }

  /** @param from  the last save, successful or not, began with this ordinal */
  #schedule(from: number): void {
    if (!this.#isEnabled) return;
    const { index, backend, minVersions } = this.#options;
    const maxShare = MAX_UNSAVED_BYTES / Math.max(1, backend.sizeInUseBytes());
    const after = (share: number): number =>
      from + Math.max(minVersions, Math.ceil((index.size + index.stale) * Math.min(share, maxShare)));
    this.#startAt = after(CHANGED_SHARE);
    this.#calmStartAt = after(CALM_CHANGED_SHARE);
    this.onWrite();
  }

  #awaitCalm(): void {
    const { backend, clock } = this.#options;
    const before = backend.history.next;
    this.#calmStartAt = Number.POSITIVE_INFINITY;
    this.#calmTimer = clock.after(CALM_MS, () => {
      if (backend.history.next - before <= CALM_VERSIONS) this.#start();
      else this.#awaitCalm();
    });
  }

  #cancelStart(): void {
    this.#startAt = this.#calmStartAt = Number.POSITIVE_INFINITY;
    this.#calmTimer?.cancel();
  }

  #start(): void {
    this.#cancelStart();
    this.#running = this.#run();
  }

  async #run(): Promise<void> {
    // The owner of the store may not be ready yet.
    await this.#pause(PAUSE_MS);
    if (this.#isStopped) return;
    const from = this.#options.backend.history.next;
    this.#slices = 0;
    await this.#save((parts) => this.#inSlices(parts), { signal: this.#stopping.signal });
    await this.#dropReleased();
    await this.#pause(Math.min(this.#slices * REST_MS, MAX_REST_MS));
    if (!this.#isStopped) this.#schedule(from);
  }

  async *#inSlices(parts: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const slices = new TimeSlicer(this.#options.clock);
    for (const part of parts) {
      yield part;
      if (!slices.isExpired) continue;
      this.#slices++;
      await Promise.race([slices.yield(PAUSE_MS + (this.#options.pauseMs?.() ?? 0)), this.#stopped.promise]);
    }
  }

  async #pause(delayMs: number): Promise<void> {
    await Promise.race([pause(this.#options.clock, delayMs), this.#stopped.promise]);
  }

  async #save(
    divide: (parts: Iterable<Uint8Array>) => Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
    options: SaveIndexOptions,
  ): Promise<void> {
    const { index, backend, logger, revision, attached } = this.#options;
    const from = backend.history.next;
    this.#retainFrom = Math.min(this.#savedFrom, from);
    try {
      const parts = encodeCachedIndex(index, revision(), attached!);
      await backend.saveIndexCache!(from, divide(parts), options);
      this.#savedFrom = from;
    } catch (error) {
      if (options.signal?.aborted === true) return;
      // The next open only takes longer. If the backend has failed, it reports that itself.
      logger.warn('cannot save the index', { error: String(error) });
      this.#savedFrom = Number.POSITIVE_INFINITY;
    } finally {
      this.#retainFrom = this.#savedFrom;
    }
  }

  /** Drops the tombstones that the saved index does not need. */
  async #dropReleased(): Promise<void> {
    const { backend, clock } = this.#options;
    const released = this.#retained.filter((ordinal) => ordinal < this.#retainFrom);
    this.#retained = this.#retained.filter((ordinal) => ordinal >= this.#retainFrom);
    const slices = new TimeSlicer(clock);
    try {
      for (const [i, ordinal] of released.entries()) {
        if (i % STRIDE === 0 && slices.isExpired && !this.#isStopped) {
          await Promise.race([slices.yield(), this.#stopped.promise]);
        }
        backend.history.drop(ordinal);
      }
    } catch {
      // The backend has failed, and reports that itself.
    }
  }
}
