import { assert, type Clock, PagedArray } from '@kontiki/std';
import type { DeleteRun, Key, StoredChange } from '../types.js';
import { CatchUp } from './catch-up.js';
import { BatchBuilder } from './event-batch.js';
import { EventBufferBudget } from './event-buffer-budget.js';
import { NotificationBatcher } from './notification-batcher.js';
import { RecentChanges } from './recent-changes.js';
import { Subscription } from './subscription.js';
import { SyncedWatchers } from './synced-watchers.js';
import { UnsyncedWatcher } from './unsynced-watcher.js';
import type { WatchHistory } from './watch-history.js';
import type { Watcher, WatchOptions } from './watcher.js';
import { WatcherGroups } from './watcher-groups.js';
import { WatcherTable } from './watcher-table.js';
import { Watchers } from './watchers.js';

/** Memory limits of watching. Bytes are estimates, and each distinct change counts once. */
export interface WatchHubOptions {
  /**
   * Events that watchers of the same range have not taken. Beyond it, the slowest become unsynced and read history. Default 4096 events,
   * 4 MiB.
   */
  readonly bufferMaxEvents?: number;
  readonly bufferMaxBytes?: number;
  /** The same for all watchers together. Default 64 MiB. */
  readonly backlogMaxBytes?: number;
  /** Size of one batch, and as many bytes again of previous values. A single revision always fits. Default 1000 revisions, 1 MiB. */
  readonly batchMaxRevisions?: number;
  readonly batchMaxBytes?: number;
  /**
   * So many deletes of ascending keys in one revision are not buffered, and a revision with more bytes of previous values
   * is not read at once: `NumberedWatchers.takePlanned` returns a plan for it. A key counts once more for every 256 bytes.
   * Default: no limits.
   */
  readonly plannedDeletes?: number;
  readonly plannedBytes?: number;
  /** The latest changes, for watchers that are a little behind. Default 8192 changes, 4 MiB. */
  readonly recentMaxEvents?: number;
  readonly recentMaxBytes?: number;
  /** Unsynced watchers within this distance share a scan of history. Default 10,000. */
  readonly joinWithinRevisions?: number;
  /** Changes that a scan reads while other watchers wait for one. Default 10,000. */
  readonly turnMaxChanges?: number;
  /** Events that a scan delivers, over all watchers, before it waits for them to be taken. Default 250,000. */
  readonly turnMaxDeliveries?: number;
}

export interface WatchStatus {
  readonly watchers: number;
  /** Unsynced watchers. */
  readonly lagging: number;
  /** Events that were not taken yet, counted once per watcher. */
  readonly pendingEvents: number;
  /** Their estimated memory; each distinct event counts once. */
  readonly pendingBytes: number;
  /** Events taken since the store was opened, counted once per watcher. */
  readonly takenEvents: number;
}

const MIB = 2 ** 20;

/** All watchers of one store. */
export class WatchHub {
  readonly watchers: Watchers;
  readonly #history: WatchHistory;
  readonly #table = new WatcherTable();
  readonly #budget: EventBufferBudget;
  readonly #recent: RecentChanges;
  readonly #synced: SyncedWatchers;
  readonly #catchUp: CatchUp;

  constructor(history: WatchHistory, clock: Clock, options: WatchHubOptions = {}) {
    this.#history = history;
    const limits = {
      plannedBytes: options.plannedBytes ?? Number.POSITIVE_INFINITY,
      bufferMaxEvents: options.bufferMaxEvents ?? 4096,
      bufferMaxBytes: options.bufferMaxBytes ?? 4 * MIB,
      batchMaxRevisions: options.batchMaxRevisions ?? 1000,
      batchMaxBytes: options.batchMaxBytes ?? MIB,
    };
    const table = this.#table;
    const groups = new WatcherGroups(table);
    const budget = new EventBufferBudget(options.backlogMaxBytes ?? 64 * MIB);
    this.#budget = budget;
    this.#recent = new RecentChanges({
      maxEvents: options.recentMaxEvents ?? 8192,
      maxBytes: options.recentMaxBytes ?? 4 * MIB,
    });
    const notifications = new NotificationBatcher(table, clock, (watcher) => this.watchers.notify(watcher));
    const batches = new BatchBuilder(history, limits, clock, () => notifications.pause());
    const resync = (watcher: number): void => this.watchers.resync(watcher);
    this.#synced = new SyncedWatchers(
      this.#recent,
      { table, groups, queues: new PagedArray(), limits, batches, budget, resync },
      notifications,
    );
    this.#catchUp = new CatchUp(history, this.#recent, this.#synced, {
      joinWithinRevisions: options.joinWithinRevisions ?? 10_000,
      turnMaxChanges: options.turnMaxChanges ?? 10_000,
      turnMaxDeliveries: options.turnMaxDeliveries ?? 250_000,
    });
    this.watchers = new Watchers({
      history,
      table,
      groups,
      synced: this.#synced,
      catchUp: this.#catchUp,
      notifications,
      createUnsyncedWatcher: (watcher, nextRevision) =>
        new UnsyncedWatcher(watcher, table.group[watcher]!, nextRevision, {
          host: this.watchers,
          groups,
          limits,
          batches,
          budget,
        }),
    });
  }

  get status(): WatchStatus {
    return {
      watchers: this.#table.size,
      lagging: this.watchers.unsyncedCount,
      pendingEvents: this.#budget.pendingEvents,
      pendingBytes: this.#budget.bytes,
      takenEvents: this.#budget.takenEvents,
    };
  }

  /** See {@link Watchers.open}. */
  watch(options: WatchOptions): Watcher {
    return new Subscription(this.watchers, options);
  }

  /**
   * Publishes the changes of a write. Must be called when the store's revision has become `revision`, before anything else happens.
   * Consumers are notified in a microtask.
   * @param keysOf  needed if one of the changes is a run
   */
  publish(revision: number, changes: readonly StoredChange[], keysOf?: (run: DeleteRun) => Iterable<Key>): void {
    assert(revision === this.#history.revision, 'a revision is published when it has become the current one');
    this.#synced.publish(changes, keysOf);
  }

  /**
   * The store has replaced its history by one that is the same up to `last`, the revision before, but may be longer and compacted further.
   * Must be called in the same synchronous code. Watchers continue in the new history from their next revision.
   */
  replaced(last: number): void {
    assert(last <= this.#history.revision, 'history does not get shorter');
    this.#catchUp.invalidateScan();
    this.watchers.historyReplaced(last);
    this.#recent.clear();
  }

  /** Ends every watcher. Resolves when history is not being read any more. */
  async close(): Promise<void> {
    this.watchers.close();
    await this.#catchUp.close();
  }
}
