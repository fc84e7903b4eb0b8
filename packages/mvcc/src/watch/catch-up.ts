import { AssertionError, assert } from '@kontiki/std';
import { MvccError } from '../errors.js';
import { EventDistributor } from './event-distributor.js';
import type { RecentChanges } from './recent-changes.js';
import { SharedEvent } from './shared-event.js';
import type { SyncedWatchers } from './synced-watchers.js';
import type { UnsyncedWatcher, WatchEnd } from './unsynced-watcher.js';
import type { WatchHistory } from './watch-history.js';

export interface CatchUpOptions {
  /** A watcher that is at least this many revisions ahead of a scan does not wait for it. */
  readonly joinWithinRevisions: number;
  /** A round ends after this many changes if other watchers are queued. */
  readonly turnMaxChanges: number;
  /** A round pauses after this many deliveries if all its watchers have events, so that these are taken first. */
  readonly turnMaxDeliveries: number;
}

/**
 * Schedules the scans of history by which unsynced watchers catch up.
 *
 * A watcher that requests events is queued. One round at a time serves the watcher at the head of the queue, together with all others at
 * about the same revision: it scans history, then the recent changes in memory, until all of them have events or are synced. A watcher that
 * has events takes part again when its consumer has taken them and requests more, so there is no polling, and watchers that have come close
 * to each other stay together.
 *
 * Invariant: the queue contains exactly the watchers that want more events and do not take part in the round.
 */
export class CatchUp {
  readonly #history: WatchHistory;
  readonly #recent: RecentChanges;
  readonly #synced: SyncedWatchers;
  readonly #options: CatchUpOptions;
  readonly #distributor: EventDistributor;
  /** In order of their requests. */
  readonly #queue = new Set<UnsyncedWatcher>();
  /** Queued since the round last added watchers. */
  #joining: UnsyncedWatcher[] = [];
  #running: Promise<void> | undefined;
  /** Incremented to invalidate the scan in progress. */
  #scanGeneration = 0;
  #closed = false;

  constructor(history: WatchHistory, recent: RecentChanges, synced: SyncedWatchers, options: CatchUpOptions) {
    this.#history = history;
    this.#recent = recent;
    this.#synced = synced;
    this.#options = options;
    this.#distributor = new EventDistributor(options.turnMaxDeliveries);
  }

  /** Requests the next events for a watcher that has none buffered. It becomes synced at once if there are none. */
  requestEvents(watcher: UnsyncedWatcher): void {
    assert(watcher.isEmpty, 'only a watcher without buffered events reads history');
    if (watcher.wantsMore) return;
    this.#skipToNextChange(watcher);
    if (watcher.inRound) {
      watcher.wantsMore = true;
      this.#distributor.waiting++;
    } else if (watcher.nextRevision > this.#history.revision) {
      this.#becomeSynced(watcher);
    } else if (watcher.nextRevision < this.#history.compactedRevision) {
      this.#endCompacted(watcher);
    } else {
      watcher.wantsMore = true;
      this.#enqueue(watcher);
      this.#running ??= this.#run();
    }
  }

  /**
   * Lets the watcher of a single key skip the revisions that have not changed it. A short gap is scanned, so that
   * watchers at about the same revision still share a scan.
   */
  #skipToNextChange(watcher: UnsyncedWatcher): void {
    const history = this.#history;
    const { start, end } = watcher.range;
    const from = Math.max(watcher.nextRevision, watcher.inRound ? this.#distributor.position : 0);
    if (end !== `${start}\0` || from < history.compactedRevision || from > history.revision) return;
    const next = history.nextChange?.(start, from) ?? from;
    if (next - from < this.#options.joinWithinRevisions) return;
    this.#distributor.remove(watcher);
    watcher.nextRevision = Math.min(next, history.revision + 1);
  }

  /** For a watcher that ends. */
  remove(watcher: UnsyncedWatcher): void {
    this.#queue.delete(watcher);
    this.#distributor.remove(watcher);
  }

  /** Ignores what the scan in progress still reads. The round continues with a new scan from its position. */
  invalidateScan(): void {
    this.#scanGeneration++;
  }

  /** Resolves when no scan is open. All watchers must have been removed. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#running;
  }

  async #run(): Promise<void> {
    // Other requests of the same synchronous code take part in the first round.
    await Promise.resolve();
    while (this.#queue.size > 0 && !this.#closed) await this.#runRound();
    this.#joining = [];
    this.#running = undefined;
  }

  async #runRound(): Promise<void> {
    const distributor = this.#distributor;
    this.#startRound();
    try {
      while (distributor.waiting > 0 && distributor.position <= this.#history.revision) {
        if (distributor.position < this.#history.compactedRevision) this.#skipCompacted();
        else if (this.#recent.covers(distributor.position)) this.#readRecent();
        else await this.#scan(this.#history.revision);
        if (this.#isTurnOver()) break;
      }
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      // Reading history failed: ends every watcher of this round with the error.
      for (const watcher of distributor.participants()) this.#end(watcher, { error });
    }
    this.#endRound();
  }

  /** The round is for the head of the queue, but begins earlier if others are not far behind it. */
  #startRound(): void {
    const [head] = this.#queue;
    const target = head!.nextRevision;
    let position = target;
    for (const { nextRevision } of this.#queue) {
      if (nextRevision < position && nextRevision > target - this.#options.joinWithinRevisions) position = nextRevision;
    }
    this.#distributor.startRound(position, target);
    this.#joining = [...this.#queue];
    this.#addJoining();
  }

  /** Adds queued watchers to the round that are at its position, or not far ahead. */
  #addJoining(): void {
    const joining = this.#joining;
    this.#joining = [];
    for (const watcher of joining) {
      const ahead = watcher.nextRevision - this.#distributor.position;
      if (!watcher.wantsMore || watcher.inRound || ahead < 0 || ahead >= this.#options.joinWithinRevisions) continue;
      this.#queue.delete(watcher);
      this.#distributor.join(watcher);
    }
  }

  /** Other watchers have waited long enough. */
  #isTurnOver(): boolean {
    return this.#queue.size > 0 && this.#distributor.changes >= this.#options.turnMaxChanges;
  }

  #endRound(): void {
    for (const watcher of this.#distributor.endRound()) {
      if (watcher.nextRevision > this.#history.revision) this.#becomeSynced(watcher);
      else if (watcher.wantsMore) this.#enqueue(watcher);
    }
  }

  /**
   * Scans history up to `last`, or until the round is over. It goes on when the next changes are in memory: ending it early waits for a
   * read, and under constant writes they would be gone by then.
   */
  async #scan(last: number): Promise<void> {
    const distributor = this.#distributor;
    const first = distributor.position;
    const generation = ++this.#scanGeneration;
    // What was read already is distributed without an event-loop iteration in between. A new scan waits for the disk.
    const maxDeliveries = distributor.deliveries + this.#options.turnMaxDeliveries;
    try {
      for await (const changes of this.#history.scan(first, last)) {
        if (this.#scanGeneration !== generation) return;
        // The chunk may be incomplete if its revisions were compacted meanwhile.
        if (distributor.waiting === 0 || distributor.position < this.#history.compactedRevision) return;
        this.#addJoining();
        const newest = changes[changes.length - 1]!.revision.main;
        const isComplete = this.#distribute(changes, (change) => new SharedEvent(change), newest);
        // The scan stays open for consumers that take their events before the next chunk is read.
        if (!isComplete || this.#isTurnOver() || distributor.deliveries >= maxDeliveries) return;
      }
    } catch (error) {
      if (this.#scanGeneration !== generation) return;
      // The round continues from its position, and skips what is compacted.
      if (error instanceof MvccError && error.code === 'COMPACTED' && first < this.#history.compactedRevision) return;
      throw error;
    }
    if (this.#scanGeneration === generation && distributor.position >= this.#history.compactedRevision) {
      distributor.position = last + 1;
    }
  }

  #readRecent(): void {
    this.#distribute(this.#recent.from(this.#distributor.position), (event) => event, this.#history.revision);
  }

  /** See {@link EventDistributor.distribute}. */
  #distribute<Change>(changes: readonly Change[], toEvent: (change: Change) => SharedEvent, last: number): boolean {
    const isComplete = this.#distributor.distribute(changes, toEvent, last);
    this.#synced.enforceBufferLimit();
    this.#addJoining();
    return isComplete;
  }

  /** The position of the round was compacted. Its watchers that are further ahead continue. */
  #skipCompacted(): void {
    const { compactedRevision } = this.#history;
    for (const watcher of this.#distributor.participants()) {
      if (watcher.nextRevision < compactedRevision) this.#endCompacted(watcher);
    }
    this.#distributor.position = compactedRevision;
  }

  #endCompacted(watcher: UnsyncedWatcher): void {
    this.#end(watcher, { batch: { kind: 'compacted', compactRevision: this.#history.compactedRevision } });
  }

  #end(watcher: UnsyncedWatcher, end: WatchEnd): void {
    this.remove(watcher);
    watcher.end = end;
    watcher.notifyReadable();
  }

  #becomeSynced(watcher: UnsyncedWatcher): void {
    this.#distributor.remove(watcher);
    watcher.notifySynced();
  }

  #enqueue(watcher: UnsyncedWatcher): void {
    this.#queue.add(watcher);
    this.#joining.push(watcher);
    this.#distributor.addToIndex(watcher);
  }
}
