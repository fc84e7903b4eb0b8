import { PagedArray } from '@kontiki/std';
import { compactedError, MvccError } from '../errors.js';
import { checkRange, isEmpty } from '../range.js';
import { checkRevision } from '../revision.js';
import type { KeyRange } from '../types.js';
import type { CatchUp } from './catch-up.js';
import type { NotificationBatcher } from './notification-batcher.js';
import type { PlannedEvents } from './planned-events.js';
import type { UnreadBatch } from './shared-event.js';
import type { SyncedWatchers } from './synced-watchers.js';
import type { UnsyncedWatcher, UnsyncedWatcherHost } from './unsynced-watcher.js';
import type { WatchHistory } from './watch-history.js';
import type { EndAwareConsumer, NumberedWatchers, WatchBatch, WatchOptions } from './watcher.js';
import type { WatcherGroups } from './watcher-groups.js';
import { NOTIFY_ON_DATA, SYNCED, UNSYNCED, WAITING_FOR_START, type WatcherTable } from './watcher-table.js';

export interface WatcherDependencies {
  readonly history: WatchHistory;
  readonly table: WatcherTable;
  readonly groups: WatcherGroups;
  readonly synced: SyncedWatchers;
  readonly catchUp: CatchUp;
  readonly notifications: NotificationBatcher;
  createUnsyncedWatcher(watcher: number, nextRevision: number): UnsyncedWatcher;
}

/**
 * All watchers of a store, by number.
 *
 *             too slow, or history replaced: buffered events are dropped
 *          ┌────────┐ ─────────────────────────────────────> ┌──────────┐
 *    ─────>│ synced │                                        │ unsynced │<───── start revision in the past
 *          └────────┘ <───────────────────────────────────── └──────────┘
 *               │       has all events up to the current revision  │
 *               └─────────────────────> ended <────────────────────┘  compacted, or history cannot be read
 *                cancelled, store closed
 *
 * The `WatcherTable` has the state and the flags of every watcher. A synced watcher is a member of its group, whose queue has its events.
 * An unsynced watcher has an `UnsyncedWatcher`, with events read from history; it keeps that as a synced one until they are taken.
 *
 * Invariant: an unsynced watcher with `NOTIFY_ON_DATA` and without events to take has requested some from history, or has a notification
 * scheduled, which does so.
 */
export class Watchers implements NumberedWatchers, UnsyncedWatcherHost {
  readonly #history: WatchHistory;
  readonly #table: WatcherTable;
  readonly #groups: WatcherGroups;
  readonly #synced: SyncedWatchers;
  readonly #catchUp: CatchUp;
  readonly #notifications: NotificationBatcher;
  readonly #createUnsyncedWatcher: WatcherDependencies['createUnsyncedWatcher'];
  #consumers = new PagedArray<EndAwareConsumer>();
  /** Watchers that are unsynced, or have events from history to take. */
  readonly #fromHistory = new Map<number, UnsyncedWatcher>();
  unsyncedCount = 0;
  #closed = false;
  #isPaused = false;

  constructor(dependencies: WatcherDependencies) {
    this.#history = dependencies.history;
    this.#table = dependencies.table;
    this.#groups = dependencies.groups;
    this.#synced = dependencies.synced;
    this.#catchUp = dependencies.catchUp;
    this.#notifications = dependencies.notifications;
    this.#createUnsyncedWatcher = dependencies.createUnsyncedWatcher;
  }

  open(options: WatchOptions): number {
    const { range, startRevision = 0, consumer } = options;
    const { revision, compactedRevision } = this.#history;
    if (this.#closed) throw new MvccError('CLOSED', 'the store is closed');
    checkRange(range);
    checkRevision(startRevision);
    if (isEmpty(range)) throw new MvccError('EMPTY_RANGE', 'the range of a watch holds no key');
    if (startRevision < 0) throw compactedError(startRevision, compactedRevision);
    const next = startRevision === 0 ? revision + 1 : startRevision;
    // A start at the next revision needs no minimum, and so no group of its own.
    const group = this.#groups.acquireGroup(options, next > revision + 1 ? next : 0);
    const watcher = this.#table.add(
      startRevision > revision ? NOTIFY_ON_DATA | WAITING_FOR_START : NOTIFY_ON_DATA,
      next,
      group,
    );
    this.#consumers.set(watcher, consumer);
    if (next > revision) this.#becomeSynced(watcher);
    else this.#becomeUnsynced(watcher, next);
    this.#requestOrNotify(watcher);
    return watcher;
  }

  /** Called by the `NotificationBatcher`, for a watcher that had something to take when it was scheduled. */
  notify(watcher: number): void {
    if (!this.#table.has(watcher, NOTIFY_ON_DATA) || this.hasEnded(watcher)) return;
    if (!this.#isReadable(watcher)) {
      // Its events were dropped in between.
      this.#requestOrNotify(watcher);
      return;
    }
    this.#table.unset(watcher, NOTIFY_ON_DATA);
    this.#consumers.get(watcher)?.onReadable(watcher);
  }

  take(watcher: number): WatchBatch | undefined {
    for (;;) {
      const batch = this.takePlanned(watcher);
      if (batch?.kind !== 'planned') return batch;
      const events = this.#history.read!(batch);
      if (events.length > 0) return { kind: 'events', revision: batch.revision, events };
    }
  }

  takePlanned(watcher: number, maxBytes: number = Infinity): WatchBatch | PlannedEvents | undefined {
    const batch = this.#take(watcher, maxBytes);
    if (batch?.kind !== 'unread') return batch;
    const { revision, events: changes } = batch;
    const eventRevision = changes[0]!.revision;
    const { compactedRevision } = this.#history;
    if (eventRevision < compactedRevision) {
      this.#cancel(watcher, eventRevision);
      return { kind: 'compacted', compactRevision: compactedRevision };
    }
    const prevKv = this.#groups.hasPrevKv(this.#table.group[watcher]!) && eventRevision > compactedRevision;
    const oldestRevision = prevKv ? eventRevision - 1 : eventRevision;
    return { kind: 'planned', revision, eventRevision, oldestRevision, range: this.rangeOf(watcher), prevKv, changes };
  }

  #take(watcher: number, maxBytes: number): WatchBatch | UnreadBatch | undefined {
    this.#table.set(watcher, NOTIFY_ON_DATA);
    if (this.#isPaused) return undefined;
    const unsynced = this.#fromHistory.get(watcher);
    if (unsynced !== undefined) return this.#takeFromHistory(watcher, unsynced, maxBytes);
    if (!this.#table.has(watcher, SYNCED)) return undefined;
    const queue = this.#synced.queueOf(watcher);
    if (queue?.hasEventsFor(watcher) !== true) return undefined;
    const batch = queue.take(watcher, this.#history, maxBytes);
    this.#table.unset(watcher, WAITING_FOR_START);
    if (queue.hasEventsFor(watcher)) this.#notifications.schedule(watcher);
    return batch;
  }

  #takeFromHistory(watcher: number, unsynced: UnsyncedWatcher, maxBytes: number): WatchBatch | UnreadBatch | undefined {
    const batch = unsynced.take(this.#history, maxBytes);
    if (batch !== undefined) this.#table.unset(watcher, WAITING_FOR_START);
    if (this.#table.has(watcher, SYNCED) && unsynced.isEmpty) this.#fromHistory.delete(watcher);
    this.#requestOrNotify(watcher);
    return batch ?? this.#finalBatch(watcher, unsynced);
  }

  /** If the watcher was compacted or failed: ends it, and returns its last batch or throws its error. */
  #finalBatch(watcher: number, unsynced: UnsyncedWatcher): WatchBatch | undefined {
    const { end } = unsynced;
    if (end === undefined) return undefined;
    this.unsyncedCount--;
    this.#end(watcher, unsynced.nextRevision);
    if ('error' in end) throw end.error;
    return end.batch;
  }

  cancel(watcher: number): void {
    if (!this.hasEnded(watcher)) this.#cancel(watcher, this.nextRevisionOf(watcher));
  }

  #cancel(watcher: number, next: number): void {
    const unsynced = this.#fromHistory.get(watcher);
    if (this.#table.has(watcher, SYNCED)) this.#synced.remove(watcher);
    else {
      this.#catchUp.remove(unsynced!);
      this.unsyncedCount--;
    }
    unsynced?.discard();
    this.#end(watcher, next);
  }

  #end(watcher: number, next: number): void {
    const consumer = this.#consumers.get(watcher);
    this.#fromHistory.delete(watcher);
    this.#consumers.set(watcher, undefined);
    this.#groups.releaseGroup(this.#table.group[watcher]!);
    if (this.#table.remove(watcher)) this.#consumers = new PagedArray();
    consumer?.onEnded?.(next);
  }

  /** Cancels all watchers. */
  close(): void {
    this.#closed = true;
    for (const watcher of this.#all()) this.cancel(watcher);
  }

  rangeOf(watcher: number): KeyRange {
    return this.#groups.rangeOf(this.#table.group[watcher]!);
  }

  isSynced(watcher: number): boolean {
    if (!this.#table.has(watcher, SYNCED) || this.#isReadable(watcher)) return false;
    return !this.#table.has(watcher, WAITING_FOR_START) || this.#table.nextRevision[watcher]! <= this.#history.revision;
  }

  nextRevisionOf(watcher: number): number {
    return this.#nextRevisionAfter(watcher, this.#history.revision);
  }

  hasEnded(watcher: number): boolean {
    return !this.#table.has(watcher, SYNCED | UNSYNCED);
  }

  onReadable(watcher: number): void {
    if (this.#table.has(watcher, NOTIFY_ON_DATA)) this.#notifications.schedule(watcher);
  }

  onSynced(watcher: number): void {
    const unsynced = this.#fromHistory.get(watcher)!;
    this.unsyncedCount--;
    this.#setNextRevision(watcher, unsynced.nextRevision);
    if (unsynced.isEmpty) this.#fromHistory.delete(watcher);
    this.#becomeSynced(watcher);
  }

  resync(watcher: number): void {
    if (this.#table.has(watcher, SYNCED)) this.#leaveSynced(watcher, this.nextRevisionOf(watcher));
    else this.#fromHistory.get(watcher)!.rewind();
    // Events are requested by `take`, or by the notification if the consumer has not been notified yet.
    this.onReadable(watcher);
  }

  /** No watcher takes events until {@link historyReplaced}: previous values and long revisions need the index. */
  pause(): void {
    this.#isPaused = true;
  }

  /**
   * The store has replaced its history. Every watcher reads what it has not taken from the new one, which equals the old one up to
   * `last`, the revision before, but may be compacted further.
   */
  historyReplaced(last: number): void {
    this.#isPaused = false;
    for (const watcher of this.#all()) {
      if (this.#table.has(watcher, SYNCED)) this.#leaveSynced(watcher, this.#nextRevisionAfter(watcher, last));
      else this.#fromHistory.get(watcher)!.rewind();
      // A consumer that was notified calls `take`, which requests events.
      if (this.#table.has(watcher, NOTIFY_ON_DATA)) this.#requestOrNotify(watcher);
    }
  }

  #becomeSynced(watcher: number): void {
    this.#table.unset(watcher, UNSYNCED);
    this.#table.set(watcher, SYNCED);
    this.#synced.add(watcher);
  }

  #leaveSynced(watcher: number, next: number): void {
    this.#synced.remove(watcher);
    this.#fromHistory.get(watcher)?.discard();
    this.#setNextRevision(watcher, next);
    this.#becomeUnsynced(watcher, next);
  }

  #becomeUnsynced(watcher: number, next: number): void {
    this.#table.unset(watcher, SYNCED);
    this.#table.set(watcher, UNSYNCED);
    this.#fromHistory.set(watcher, this.#createUnsyncedWatcher(watcher, next));
    this.unsyncedCount++;
  }

  #setNextRevision(watcher: number, next: number): void {
    // Above its start revision it does not wait for that any more.
    if (next !== this.#table.nextRevision[watcher]) this.#table.unset(watcher, WAITING_FOR_START);
    this.#table.nextRevision[watcher] = next;
  }

  /** Requests events for an unsynced watcher that has none, and schedules a notification if there is something to take. */
  #requestOrNotify(watcher: number): void {
    const unsynced = this.#fromHistory.get(watcher);
    if (this.#table.has(watcher, UNSYNCED) && unsynced!.isEmpty && unsynced!.end === undefined)
      this.#catchUp.requestEvents(unsynced!);
    if (this.#isReadable(watcher)) this.#notifications.schedule(watcher);
  }

  #isReadable(watcher: number): boolean {
    const unsynced = this.#fromHistory.get(watcher);
    if (unsynced !== undefined) return !unsynced.isEmpty || unsynced.end !== undefined;
    return this.#synced.queueOf(watcher)?.hasEventsFor(watcher) === true;
  }

  /** The next revision for the watcher, given that all events up to `revision` were published. */
  #nextRevisionAfter(watcher: number, revision: number): number {
    const unsynced = this.#fromHistory.get(watcher);
    if (unsynced !== undefined) return unsynced.firstRevision ?? unsynced.nextRevision;
    const queue = this.#synced.queueOf(watcher);
    if (queue?.hasEventsFor(watcher) === true) return queue.firstRevisionFor(watcher);
    return Math.max(this.#table.nextRevision[watcher]!, revision + 1);
  }

  #all(): number[] {
    const all: number[] = [];
    for (let watcher = 0; watcher < this.#table.rows; watcher++) if (!this.hasEnded(watcher)) all.push(watcher);
    return all;
  }
}
