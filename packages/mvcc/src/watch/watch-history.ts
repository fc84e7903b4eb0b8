import type { Event, Key, StoredChange } from '../types.js';
import type { PlannedEvents } from './planned-events.js';

/**
 * The history of a store, as the {@link WatchHub} reads it. A store that replaces its whole history by a longer one must call
 * `WatchHub.replaced` in the same synchronous code.
 */
export interface WatchHistory {
  readonly revision: number;
  /** -1 if never compacted. */
  readonly compactedRevision: number;
  /**
   * Every change with `fromRevision <= main revision <= toRevision`, in order.
   * - A chunk must hold whole main revisions, and should not be much larger than 1 MiB unless one revision is: it is kept in memory.
   * - A concurrent compaction may remove changes from it, or make it throw `COMPACTED`: the reader checks the compacted revision.
   * - It should yield to the event loop between chunks. The reader may stop early; the scan must then release its resources.
   */
  scan(fromRevision: number, toRevision: number): AsyncIterable<readonly StoredChange[]>;
  /** Stored bytes of the key as of `revision`; undefined if it did not exist or is compacted. */
  at(key: Key, revision: number): Uint8Array | undefined;
  /** The first revision from `revision` on that changes the key, or Infinity. `revision` is not compacted. Default: unknown. */
  nextChange?(key: Key, revision: number): number;
  /** Reads all events of a plan. Needed only with the option `plannedDeletes` or `plannedBytes`. */
  read?(planned: PlannedEvents): Event[];
}
