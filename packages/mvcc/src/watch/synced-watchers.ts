import type { DeleteRun, Key, StoredChange } from '../types.js';
import { type EventQueueDependencies, GroupEventQueue } from './group-event-queue.js';
import type { NotificationBatcher } from './notification-batcher.js';
import type { RecentChanges } from './recent-changes.js';

/** Watchers that have received, or have queued, every event so far: new events are queued for them directly. */
export class SyncedWatchers {
  readonly #recent: RecentChanges;
  readonly #shared: EventQueueDependencies;
  readonly #notifications: NotificationBatcher;
  /** The change that is being published. */
  #change!: StoredChange;

  constructor(recent: RecentChanges, shared: EventQueueDependencies, notifications: NotificationBatcher) {
    this.#recent = recent;
    this.#shared = shared;
    this.#notifications = notifications;
  }

  /** Queues the changes of a write for the groups they match. Watchers that do not keep up become unsynced. */
  publish(changes: readonly StoredChange[], keysOf?: (run: DeleteRun) => Iterable<Key>): void {
    const { groups } = this.#shared;
    for (const change of changes) {
      this.#recent.push(change);
      this.#change = change;
      if (change.run === undefined) groups.forEachAt(change.key, this.#queueForGroup);
      else for (const key of keysOf!(change.run)) groups.forEachAt(key, this.#queueForGroup);
    }
    this.#recent.trim();
    this.enforceBufferLimit();
  }

  readonly #queueForGroup = (group: number): void => {
    const { groups, queues } = this.#shared;
    if (groups.memberCount(group) === 0) return;
    const event = this.#recent.share(this.#change);
    if (!groups.accepts(group, event)) return;
    const existing = queues.get(group);
    if (event.run !== undefined && existing?.endsWith(event) === true) return;
    if (existing?.hasRoomFor(event) === false) existing.dropOlderHalf();
    // That may have made all members unsynced, or removed the queue.
    if (groups.memberCount(group) === 0) return;
    let queue = queues.get(group);
    if (queue === undefined) {
      queue = new GroupEventQueue(group, this.#shared);
      queues.set(group, queue);
    }
    queue.push(event);
    if (queue.isNotificationScheduled) return;
    queue.isNotificationScheduled = true;
    this.#notifications.scheduleAll(queue);
  };

  /** Drops the oldest buffers, of synced and unsynced watchers, until all together are within the limit. */
  enforceBufferLimit(): void {
    const { budget } = this.#shared;
    for (let owner = budget.evictionCandidate; owner !== undefined; owner = budget.evictionCandidate)
      owner.dropBuffer();
  }

  /** Must not be called during a write. */
  add(watcher: number): void {
    const { groups, table } = this.#shared;
    groups.addMember(table.group[watcher]!, watcher);
  }

  /** Discards the events that the watcher has not taken. */
  remove(watcher: number): void {
    const { groups, table } = this.#shared;
    this.queueOf(watcher)?.removeMember(watcher);
    groups.removeMember(table.group[watcher]!, watcher);
  }

  /** The queue of the watcher's group; undefined if it is empty. */
  queueOf(watcher: number): GroupEventQueue | undefined {
    const { queues, table } = this.#shared;
    return queues.get(table.group[watcher]!);
  }
}
