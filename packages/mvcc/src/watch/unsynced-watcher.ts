import type { KeyRange } from '../types.js';
import type { BatchBuilder, BatchLimits } from './event-batch.js';
import type { EventBufferBudget, EventBufferOwner } from './event-buffer-budget.js';
import type { EventBatch, SharedEvent, UnreadBatch } from './shared-event.js';
import type { WatchHistory } from './watch-history.js';
import type { WatchBatch } from './watcher.js';
import type { WatcherGroups } from './watcher-groups.js';

/** The buffer of a watcher that was evicted is smaller by this factor, down to the minimum. */
const SHRINK_FACTOR = 8;
const MIN_BUFFER_BYTES = 4 * 1024;

/** Why a watcher ended without being cancelled: a final batch or an error to deliver. */
export type WatchEnd = { readonly batch: WatchBatch } | { readonly error: unknown };

/** Is notified about state changes of unsynced watchers. */
export interface UnsyncedWatcherHost {
  /** A batch, or the reason of the end, can be taken. */
  onReadable(watcher: number): void;
  /** The watcher has received, or has buffered, all events so far. */
  onSynced(watcher: number): void;
  /** Must discard the events that the watcher has not taken, and have it read them from history again. */
  resync(watcher: number): void;
}

/** Shared by all unsynced watchers. */
export interface UnsyncedWatcherDependencies {
  readonly host: UnsyncedWatcherHost;
  readonly groups: WatcherGroups;
  readonly limits: BatchLimits;
  readonly batches: BatchBuilder;
  readonly budget: EventBufferBudget;
}

/**
 * A watcher that reads history to catch up, and the next batch for it.
 *
 * Invariants: buffered events are in order of revision, and of whole revisions except for the one that is being distributed; they are below
 * `nextRevision`, or the watcher is `inRound`; `wantsMore` only without buffered events.
 */
export class UnsyncedWatcher implements EventBufferOwner {
  readonly range: KeyRange;
  /** The first revision to read from history. Not updated while the watcher is `inRound`. */
  nextRevision: number;
  /** It has requested events and received none yet. */
  wantsMore = false;
  /** It takes part in the current catch-up round. */
  inRound = false;
  /** It is in the range index of the `EventDistributor`. */
  isIndexed = false;
  end: WatchEnd | undefined = undefined;
  older: EventBufferOwner | undefined = undefined;
  newer: EventBufferOwner | undefined = undefined;
  readonly #watcher: number;
  readonly #group: number;
  readonly #host: UnsyncedWatcherHost;
  readonly #groups: WatcherGroups;
  readonly #limits: BatchLimits;
  readonly #batches: BatchBuilder;
  readonly #budget: EventBufferBudget;
  #events: SharedEvent[] | undefined = undefined;
  #bytes = 0;
  #revisions = 0;
  /** Shrinks with each eviction, and grows while none happens: many watchers would otherwise evict each other's reads. */
  #maxBytes: number;

  constructor(
    watcher: number,
    group: number,
    nextRevision: number,
    { host, groups, limits, batches, budget }: UnsyncedWatcherDependencies,
  ) {
    this.range = groups.rangeOf(group);
    this.nextRevision = nextRevision;
    this.#watcher = watcher;
    this.#group = group;
    this.#host = host;
    this.#groups = groups;
    this.#limits = limits;
    this.#maxBytes = limits.batchMaxBytes;
    this.#batches = batches;
    this.#budget = budget;
  }

  get isEmpty(): boolean {
    return this.#events === undefined;
  }

  /** Of the buffered events. */
  get firstRevision(): number | undefined {
    return this.#events === undefined ? undefined : this.#events[0]!.revision;
  }

  /** Whether the watcher receives the event, given that its range contains the key. */
  accepts(event: SharedEvent): boolean {
    return event.revision >= this.nextRevision && this.#groups.accepts(this.#group, event);
  }

  /** Whether the event fits into the batch. It always does if the batch contains other events of its revision. */
  hasRoomFor(event: SharedEvent): boolean {
    const events = this.#events;
    if (events === undefined) return true;
    if (this.#revisions < this.#limits.batchMaxRevisions && this.#bytes < this.#maxBytes) return true;
    return events[events.length - 1]!.revision === event.revision;
  }

  push(event: SharedEvent): void {
    const events = this.#events;
    if (events === undefined) {
      this.#events = [event];
      this.#revisions = 1;
      this.#budget.addOwner(this);
    } else {
      if (events[events.length - 1]!.revision !== event.revision) this.#revisions++;
      events.push(event);
    }
    this.#bytes += event.bytes;
    this.#budget.retain(event);
    this.#budget.pendingEvents++;
  }

  take(history: WatchHistory, maxBytes: number): EventBatch | UnreadBatch | undefined {
    const buffered = this.#events;
    if (buffered === undefined) return undefined;
    const batch = this.#batches.build(buffered, 0, this.#groups.hasPrevKv(this.#group), maxBytes);
    const { events, revision: last } = batch;
    this.#budget.takenEvents += events.length;
    if (this.nextRevision <= last) this.nextRevision = last + 1;
    if (events.length === buffered.length) this.#limitBuffer(2 * this.#maxBytes);
    this.discard();
    // Previous values or `maxBytes` may have ended the batch early.
    for (let i = events.length; i < buffered.length; i++) this.push(buffered[i]!);
    return { ...batch, revision: history.revision };
  }

  /** Discards the buffered events and goes back to the first of them. */
  rewind(): void {
    const { firstRevision } = this;
    if (firstRevision === undefined) return;
    this.nextRevision = firstRevision;
    this.inRound = false;
    this.discard();
  }

  discard(): void {
    const events = this.#events;
    if (events === undefined) return;
    for (const event of events) this.#budget.release(event);
    this.#budget.pendingEvents -= events.length;
    this.#budget.removeOwner(this);
    this.#events = undefined;
    this.#bytes = 0;
    this.#revisions = 0;
  }

  notifyReadable(): void {
    this.#host.onReadable(this.#watcher);
  }

  notifySynced(): void {
    this.#host.onSynced(this.#watcher);
  }

  dropBuffer(): void {
    this.#limitBuffer(this.#maxBytes / SHRINK_FACTOR);
    this.#host.resync(this.#watcher);
  }

  #limitBuffer(bytes: number): void {
    this.#maxBytes = Math.min(Math.max(bytes, MIN_BUFFER_BYTES), this.#limits.batchMaxBytes);
  }
}
