import type { DeleteRun, Event, Key, KeyRange } from '../types.js';

/** A change in a plan: a single one, or a run of deletes that begins with `key`. */
export interface PlannedChange {
  readonly key: Key;
  readonly type: Event['type'];
  readonly run: DeleteRun | undefined;
  /** A put of a key that did not exist. */
  readonly isCreation: boolean;
  withoutPrevious(): Event;
}

/** The events of one revision that are too many or too large to be held. `PlanReader.events` reads them; there may be none. */
export interface PlannedEvents {
  readonly kind: 'planned';
  /** As in a `WatchBatch`. */
  readonly revision: number;
  readonly eventRevision: number;
  /** For `PlannedReads.reader`. */
  readonly oldestRevision: number;
  readonly range: KeyRange;
  /** Whether previous values are requested and not compacted. */
  readonly prevKv: boolean;
  readonly changes: readonly PlannedChange[];
}
