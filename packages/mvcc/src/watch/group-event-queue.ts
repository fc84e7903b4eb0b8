import type { PagedArray } from '@kontiki/std';
import { type BatchBuilder, indexOfRevision } from './event-batch.js';
import type { EventBufferBudget, EventBufferOwner } from './event-buffer-budget.js';
import type { NotificationSource } from './notification-batcher.js';
import type { EventBatch, SharedEvent, UnreadBatch } from './shared-event.js';
import type { WatchHistory } from './watch-history.js';
import type { WatcherGroups } from './watcher-groups.js';
import { NOTIFICATION_SCHEDULED, NOTIFY_ON_DATA, type WatcherTable } from './watcher-table.js';

/** Limits of the queue of one group. */
export interface EventQueueLimits {
  readonly bufferMaxEvents: number;
  readonly bufferMaxBytes: number;
}

/** Shared by the queues of all groups. */
export interface EventQueueDependencies {
  readonly table: WatcherTable;
  readonly groups: WatcherGroups;
  /** By group; undefined if the queue is empty. */
  readonly queues: PagedArray<GroupEventQueue>;
  readonly limits: EventQueueLimits;
  readonly batches: BatchBuilder;
  readonly budget: EventBufferBudget;
  /** Makes a synced watcher unsynced: it reads the events it has not taken from history. Must remove it from its group. */
  resync(watcher: number): void;
}

/**
 * The latest events of a watcher group, until all members have taken them. An empty queue is removed.
 *
 * Invariants: events are in order of revision; `#membersBehind` counts the members whose next revision is not above `lastRevision`, and is
 * above 0.
 */
export class GroupEventQueue implements EventBufferOwner, NotificationSource {
  older: EventBufferOwner | undefined = undefined;
  newer: EventBufferOwner | undefined = undefined;
  lastRevision = 0;
  isNotificationScheduled = false;
  readonly #group: number;
  readonly #shared: EventQueueDependencies;
  #events: SharedEvent[] = [];
  #bytes = 0;
  #membersBehind = 0;
  /** The batch that was taken last, for other members at the same revision, and what it was made for. */
  #cachedBatch: EventBatch | UnreadBatch | undefined = undefined;
  #cachedStart = 0;
  #cachedMaxBytes = 0;
  #cachedCompactedRevision = 0;

  constructor(group: number, shared: EventQueueDependencies) {
    this.#group = group;
    this.#shared = shared;
    shared.budget.addOwner(this);
  }

  /** A revision always fits into an empty queue: history could not deliver it in smaller batches. */
  hasRoomFor(event: SharedEvent): boolean {
    const { bufferMaxEvents, bufferMaxBytes } = this.#shared.limits;
    if (this.#events.length < bufferMaxEvents && this.#bytes < bufferMaxBytes) return true;
    return this.#events[0]!.revision === event.revision;
  }

  endsWith(event: SharedEvent): boolean {
    return this.#events.at(-1) === event;
  }

  push(event: SharedEvent): void {
    const members = this.#shared.groups.memberCount(this.#group);
    this.#events.push(event);
    this.#bytes += event.bytes;
    this.lastRevision = event.revision;
    this.#membersBehind = members;
    this.#cachedBatch = undefined;
    this.#shared.budget.retain(event);
    this.#shared.budget.pendingEvents += members;
  }

  collectWatchers(watchers: number[]): void {
    this.isNotificationScheduled = false;
    const { flags, nextRevision } = this.#shared.table;
    this.#shared.groups.forEachMember(this.#group, (member) => {
      const isWaiting = (flags[member]! & (NOTIFY_ON_DATA | NOTIFICATION_SCHEDULED)) === NOTIFY_ON_DATA;
      if (!isWaiting || nextRevision[member]! > this.lastRevision) return;
      flags[member]! |= NOTIFICATION_SCHEDULED;
      watchers.push(member);
    });
  }

  hasEventsFor(member: number): boolean {
    return this.#shared.table.nextRevision[member]! <= this.lastRevision;
  }

  /** @returns the revision of the first event for a member, which must have one */
  firstRevisionFor(member: number): number {
    return this.#events[indexOfRevision(this.#events, this.#shared.table.nextRevision[member]!)]!.revision;
  }

  /** @returns the next batch for a member, which must have events */
  take(member: number, history: WatchHistory, maxBytes: number): EventBatch | UnreadBatch {
    const { table, budget } = this.#shared;
    const batch = this.#batchFrom(indexOfRevision(this.#events, table.nextRevision[member]!), history, maxBytes);
    const { length } = batch.events;
    table.nextRevision[member] = batch.revision + 1;
    budget.takenEvents += length;
    budget.pendingEvents -= length;
    if (batch.revision >= this.lastRevision) this.#memberCaughtUp();
    return batch;
  }

  /** Must be called before a member leaves the group. */
  removeMember(member: number): void {
    const next = this.#shared.table.nextRevision[member]!;
    if (next > this.lastRevision) return;
    this.#shared.budget.pendingEvents -= this.#events.length - indexOfRevision(this.#events, next);
    this.#memberCaughtUp();
  }

  /** Releases the older half of the events, but at least one whole revision. Members that have not taken it become unsynced. */
  dropOlderHalf(): void {
    const events = this.#events;
    const first = events[0]!.revision;
    let end = events.length >>> 1;
    while (
      end < events.length &&
      (events[end]!.revision === first || events[end]!.revision === events[end - 1]!.revision)
    )
      end++;
    this.#resyncMembers(events[end - 1]!.revision);
    // Without members behind, the queue has been emptied and removed.
    if (this.#membersBehind === 0) return;
    for (let i = 0; i < end; i++) this.#release(events[i]!);
    this.#events = events.slice(end);
    this.#cachedBatch = undefined;
  }

  dropBuffer(): void {
    this.#resyncMembers(this.lastRevision);
  }

  /** Makes members unsynced that have not taken all events up to `revision`. */
  #resyncMembers(revision: number): void {
    const { table, groups } = this.#shared;
    const slow: number[] = [];
    groups.forEachMember(this.#group, (member) => {
      if (table.nextRevision[member]! <= revision) slow.push(member);
    });
    for (const member of slow) this.#shared.resync(member);
  }

  #memberCaughtUp(): void {
    if (--this.#membersBehind > 0) return;
    for (const event of this.#events) this.#release(event);
    this.#shared.budget.removeOwner(this);
    this.#shared.queues.set(this.#group, undefined);
  }

  #release(event: SharedEvent): void {
    this.#bytes -= event.bytes;
    this.#shared.budget.release(event);
  }

  #batchFrom(start: number, history: WatchHistory, maxBytes: number): EventBatch | UnreadBatch {
    const prevKv = this.#shared.groups.hasPrevKv(this.#group);
    // A previous value is not shown once it is compacted, even if the batch was made before. Nor is a plan made then.
    const compactedRevision = prevKv || maxBytes < Infinity ? history.compactedRevision : 0;
    const isCached = this.#cachedStart === start && this.#cachedCompactedRevision === compactedRevision;
    if (this.#cachedBatch !== undefined && isCached && this.#cachedMaxBytes === maxBytes) return this.#cachedBatch;
    this.#cachedMaxBytes = maxBytes;
    this.#cachedStart = start;
    this.#cachedCompactedRevision = compactedRevision;
    this.#cachedBatch = this.#shared.batches.build(this.#events, start, prevKv, maxBytes);
    return this.#cachedBatch;
  }
}
