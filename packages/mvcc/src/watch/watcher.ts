import type { Event, KeyRange } from '../types.js';
import type { PlannedEvents } from './planned-events.js';

/** What to watch, from where, and in which form. */
export interface WatchOptions {
  /** Must hold at least one key. */
  readonly range: KeyRange;
  /**
   * The first revision to deliver. Absent or 0: the next one. In the past: events from history first. In the future: no events below it.
   * Below the compacted revision: the first batch is `compacted`.
   */
  readonly startRevision?: number;
  /** Events include the previous value of the key. */
  readonly prevKv?: boolean;
  /** Types of events to leave out. A revision without other events is not delivered. */
  readonly filters?: readonly Event['type'][];
  /** Is notified when there is something to take. */
  readonly consumer?: WatchConsumer;
}

/** Takes the batches of a watcher. An object and not a function, since a server has one for each watcher anyway. */
export interface WatchConsumer {
  /**
   * Called when {@link Watcher.take} has something to return, then not again until `take` was called. Always called from a microtask, never
   * inside `watch`, `take` or a write, so it may call anything. Must not throw.
   * @param watcher  its number, for users of {@link NumberedWatchers}
   */
  onReadable(watcher: number): void;
}

/** A consumer that is notified when its watcher has ended, since the number may be reused then. */
export interface EndAwareConsumer extends WatchConsumer {
  /** @param next  the last {@link Watcher.nextRevision} */
  onEnded?(next: number): void;
}

/** Batches are in order of revision, and no revision is split over two. */
export type WatchBatch =
  | {
      readonly kind: 'events';
      /** Synced watcher: that of the last event. Unsynced: the store's current one, which may be above events still to come. */
      readonly revision: number;
      /** At least one, in order of the changes. */
      readonly events: readonly Event[];
    }
  | {
      /** The next events were compacted. This is the last batch. */
      readonly kind: 'compacted';
      /** The oldest revision a new watch may start from. */
      readonly compactRevision: number;
    };

/** Delivers the events of a key range in order. Must be cancelled to release its memory; leaving a `for await` loop cancels it. */
export interface Watcher extends AsyncIterable<WatchBatch> {
  readonly range: KeyRange;
  /**
   * The next batch: up to 1000 revisions, about 1 MiB of events and as much of previous values. Undefined if there is none, now or ever
   * again ({@link ended}). If history cannot be read, throws the error once; the watcher has then ended.
   */
  take(): WatchBatch | undefined;
  /** It has delivered everything up to the store's current revision, and its start revision is reached. */
  readonly synced: boolean;
  /** A watch that starts at this revision continues this one without gap or repeat. */
  readonly nextRevision: number;
  /** Cancelled, compacted, failed or the store closed, and there is nothing left to take. */
  readonly ended: boolean;
  /** Ends the watcher at once: no more batches or notifications. Idempotent. */
  cancel(): void;
}

/**
 * Watchers without an object for each, for servers with very many of them. A watcher is a number from 0 on, which is valid until it has
 * ended: by `cancel`, or by a `take` that returned `compacted` or threw. After that the number may be reused.
 */
export interface NumberedWatchers {
  /** Must not be called during a write. Throws `EMPTY_RANGE`; `COMPACTED` for a negative start revision; `CLOSED`. */
  open(options: WatchOptions): number;
  /** See {@link Watcher.take}. */
  take(watcher: number): WatchBatch | undefined;
  /**
   * Like `take`, but a revision beyond `plannedDeletes` or `plannedBytes` of the store's options is returned as a plan.
   * @param maxBytes  of a batch with its previous values. A larger revision is a plan too, unless it is compacted.
   */
  takePlanned(watcher: number, maxBytes?: number): WatchBatch | PlannedEvents | undefined;
  /** See {@link Watcher.synced}. */
  isSynced(watcher: number): boolean;
  /** See {@link Watcher.nextRevision}. */
  nextRevisionOf(watcher: number): number;
  rangeOf(watcher: number): KeyRange;
  /** See {@link Watcher.cancel}. Accepts any number once the store is closed. */
  cancel(watcher: number): void;
}
