import type { Clock } from '@kontiki/std';
import type { Event } from '../types.js';
import type { EventBatch, SharedEvent, UnreadBatch } from './shared-event.js';
import type { WatchHistory } from './watch-history.js';

/** Limits of one batch. A batch holds at least one whole revision, whatever its size. */
export interface BatchLimits {
  readonly batchMaxRevisions: number;
  readonly batchMaxBytes: number;
  /** A revision with more bytes of previous values is left unread. */
  readonly plannedBytes: number;
}

/**
 * Previous values are read synchronously. This is far below an election timeout, but more than the writes of one event-loop iteration
 * need on a local disk: with a shorter slice, watchers would fall behind them.
 */
const READ_SLICE_MS = 50;

/** Makes batches of buffered events. Previous values are read only now, so a batch also ends by their size and by the time to read them. */
export class BatchBuilder {
  readonly #history: WatchHistory;
  readonly #limits: BatchLimits;
  readonly #clock: Clock;
  readonly #onSliceEnd: () => void;
  /** Spent on batches with previous values since the last slice ended. */
  #readMs = 0;

  /** @param onSliceEnd  should let the event loop run before further batches are made */
  constructor(history: WatchHistory, limits: BatchLimits, clock: Clock, onSliceEnd: () => void) {
    this.#history = history;
    this.#limits = limits;
    this.#clock = clock;
    this.#onSliceEnd = onSliceEnd;
  }

  /**
   * @param maxBytes  see `NumberedWatchers.takePlanned`
   * @returns a batch of whole revisions, from `buffered[start]` on
   */
  build(buffered: readonly SharedEvent[], start: number, prevKv: boolean, maxBytes: number): EventBatch | UnreadBatch {
    // What is compacted exists only here.
    const maxHeldBytes = buffered[start]!.revision < this.#history.compactedRevision ? Infinity : maxBytes;
    if (!prevKv) return this.#collect(buffered, start, false, maxHeldBytes, 0);
    const startedMs = this.#clock.monotonic();
    const batch = this.#collect(buffered, start, true, maxHeldBytes, startedMs + READ_SLICE_MS);
    this.#readMs += this.#clock.monotonic() - startedMs;
    if (this.#readMs >= READ_SLICE_MS) {
      this.#readMs = 0;
      this.#onSliceEnd();
    }
    return batch;
  }

  /** @param deadlineMs  applies only with `prevKv` */
  #collect(
    buffered: readonly SharedEvent[],
    start: number,
    prevKv: boolean,
    maxHeldBytes: number,
    deadlineMs: number,
  ): EventBatch | UnreadBatch {
    if (start === buffered.length - 1 && buffered[start]!.run === undefined && maxHeldBytes === Infinity)
      return buffered[start]!.alone(prevKv, this.#history);
    const { batchMaxRevisions, batchMaxBytes, plannedBytes } = this.#limits;
    const events: Event[] = [];
    let { revision } = buffered[start]!;
    let revisions = 1;
    let bytes = 0;
    let previousBytes = 0;
    /** Where the current revision begins. */
    let first = start;
    let previousBytesBefore = 0;
    for (let i = start; i < buffered.length; i++) {
      const shared = buffered[i]!;
      if (shared.revision !== revision) {
        if (revisions === batchMaxRevisions || bytes >= batchMaxBytes) break;
        if (prevKv && (previousBytes >= batchMaxBytes || this.#clock.monotonic() >= deadlineMs)) break;
        revisions++;
        revision = shared.revision;
        first = i;
        previousBytesBefore = previousBytes;
      }
      bytes += shared.bytes;
      const mayFit =
        shared.run === undefined && previousBytes - previousBytesBefore <= plannedBytes && bytes <= maxHeldBytes;
      const event = mayFit ? shared.event(prevKv, this.#history) : undefined;
      previousBytes += event?.encodedPrevKv?.length ?? 0;
      if (event === undefined || bytes + previousBytes > maxHeldBytes) {
        if (first > start)
          return { kind: 'events', revision: buffered[first - 1]!.revision, events: events.slice(0, first - start) };
        return { kind: 'unread', revision, events: buffered.slice(start, indexOfRevision(buffered, revision + 1)) };
      }
      events.push(event);
    }
    return { kind: 'events', revision, events };
  }
}

/** @returns the index of the first event at or above the revision; events are in order of revision, and there is at least one */
export function indexOfRevision(events: readonly SharedEvent[], revision: number): number {
  if (revision <= events[0]!.revision) return 0;
  let low = 1;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (events[middle]!.revision < revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
