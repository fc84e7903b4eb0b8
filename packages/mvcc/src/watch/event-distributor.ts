import { overlapOf } from '../txn/delete-runs.js';
import { RangeIndex } from './range-index.js';
import type { SharedEvent } from './shared-event.js';
import type { UnsyncedWatcher } from './unsynced-watcher.js';

/**
 * Distributes the changes of a catch-up round to the unsynced watchers that take part in it.
 *
 * Invariants: all changes below `position` were distributed to the participants; `waiting` counts the participants that want more events.
 */
export class EventDistributor {
  /** The next revision to distribute. */
  position = 0;
  waiting = 0;
  /** Changes distributed in this round, except those below the revision that the round is for. */
  changes = 0;
  /** Events delivered so far, counted once per watcher. */
  deliveries = 0;
  #countFrom = 0;
  /** Includes watchers that have left the round. One that has joined again is in it twice. */
  #participants: UnsyncedWatcher[] = [];
  readonly #maxDeliveries: number;
  /** The event that is being delivered. */
  #event!: SharedEvent;
  /** All watchers that want more events, and some that did. */
  readonly #index = new RangeIndex<UnsyncedWatcher>();
  /** Watchers found in the index that want no more events. They are removed when no lookup is in progress. */
  readonly #inactive: UnsyncedWatcher[] = [];

  /** @param maxDeliveries  once all participants have events, {@link distribute} stops after this many deliveries */
  constructor(maxDeliveries: number) {
    this.#maxDeliveries = maxDeliveries;
  }

  /**
   * @param position  the first revision to distribute
   * @param target  the revision that the round is for: changes below it are not counted in `changes`
   */
  startRound(position: number, target: number): void {
    this.position = position;
    this.#countFrom = target;
    this.changes = 0;
  }

  /** @returns the watchers that took part until now, their next revision updated */
  endRound(): readonly UnsyncedWatcher[] {
    const remaining: UnsyncedWatcher[] = [];
    for (const watcher of this.participants()) {
      watcher.inRound = false;
      if (watcher.nextRevision < this.position) watcher.nextRevision = this.position;
      remaining.push(watcher);
    }
    this.#participants = [];
    this.waiting = 0;
    return remaining;
  }

  /** Watchers that take part in the round. They may be removed while this is iterated. */
  *participants(): Generator<UnsyncedWatcher> {
    for (const watcher of this.#participants) if (watcher.inRound) yield watcher;
  }

  /** A watcher that wants more events takes part in the round. It must be indexed, and not be below `position`. */
  join(watcher: UnsyncedWatcher): void {
    watcher.inRound = true;
    this.#participants.push(watcher);
    this.waiting++;
  }

  addToIndex(watcher: UnsyncedWatcher): void {
    if (watcher.isIndexed) return;
    watcher.isIndexed = true;
    this.#index.add(watcher.range, watcher);
  }

  /** The watcher receives no more events. */
  remove(watcher: UnsyncedWatcher): void {
    if (watcher.inRound && watcher.wantsMore) this.waiting--;
    watcher.inRound = false;
    watcher.wantsMore = false;
    if (!watcher.isIndexed) return;
    watcher.isIndexed = false;
    this.#index.delete(watcher.range, watcher);
  }

  /**
   * Distributes `changes`, which must be all changes from `position` to `last`.
   * @returns false if it stopped earlier, at `position`, because all participants have events
   */
  distribute<Change>(changes: readonly Change[], toEvent: (change: Change) => SharedEvent, last: number): boolean {
    let previous = 0;
    const maxDeliveries = this.deliveries + this.#maxDeliveries;
    for (const change of changes) {
      const event = toEvent(change);
      if (event.revision !== previous && this.waiting === 0 && this.deliveries >= maxDeliveries) {
        this.#advance(event.revision);
        return false;
      }
      previous = event.revision;
      if (event.revision >= this.#countFrom) this.changes++;
      this.#event = event;
      if (event.run === undefined) this.#index.forEachAt(event.key, this.#deliver);
      else this.#deliverRun(event.key, event.run.lastKey);
    }
    this.#advance(last + 1);
    return true;
  }

  /** A watcher whose range lies between two keys of the run finds no event in it. */
  #deliverRun(firstKey: string, lastKey: string): void {
    for (const watcher of new Set(this.participants())) {
      if (overlapOf(watcher.range, firstKey, lastKey) !== undefined) this.#deliver(watcher);
    }
  }

  readonly #deliver = (watcher: UnsyncedWatcher): void => {
    const event = this.#event;
    if (!watcher.inRound) {
      if (watcher.isIndexed && !watcher.wantsMore) {
        watcher.isIndexed = false;
        this.#inactive.push(watcher);
      }
      return;
    }
    if (!watcher.accepts(event)) return;
    if (!watcher.hasRoomFor(event)) {
      // Its batch is full: it leaves the round.
      watcher.inRound = false;
      watcher.nextRevision = event.revision;
      return;
    }
    watcher.push(event);
    this.deliveries++;
    if (watcher.wantsMore) {
      watcher.wantsMore = false;
      this.waiting--;
    }
    watcher.notifyReadable();
  };

  #advance(position: number): void {
    this.position = position;
    for (const watcher of this.#inactive) this.#index.delete(watcher.range, watcher);
    this.#inactive.length = 0;
  }
}
