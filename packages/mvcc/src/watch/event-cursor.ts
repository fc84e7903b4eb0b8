import { encodeDeleted } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import { isDeletedBetween, ordinalAt } from '../index/key-index.js';
import { overlapOf } from '../txn/delete-runs.js';
import { INDEX_STRIDE } from '../txn/matches.js';
import type { Cursor, Steps } from '../txn/steps.js';
import { VersionLoader } from '../txn/version-loader.js';
import type { VersionReader } from '../txn/version-reader.js';
import type { DeleteRun, Event, Key, KeyRange } from '../types.js';
import type { PlannedEvents } from './planned-events.js';

export type EventItem = Pick<Event, 'type' | 'encodedKv' | 'encodedPrevKv'>;

const NO_VERSION = -1;
/** A batch of deletes ends when its keys have this length. */
const BATCH_KEY_BYTES = 64 * 1024;

/** The events of a plan, in order. Its `oldestRevision` must stay pinned. */
export class EventCursor implements Cursor<EventItem> {
  readonly #source: VersionReader;
  readonly #planned: PlannedEvents;
  readonly #loader: VersionLoader;
  /** The index of the next change of the plan. */
  #nextChange = 0;
  /** The run whose keys are being read from the index, and those that are left. */
  #current: { readonly run: DeleteRun; readonly rest: KeyRange } | undefined;
  /** The current batch, and the ordinal of the previous value of each event. A delete of a run is only its key. */
  #events: (EventItem | Key)[] = [];
  #previous: number[] = [];
  #at = 0;

  constructor(source: VersionReader, planned: PlannedEvents) {
    this.#source = source;
    this.#planned = planned;
    this.#loader = new VersionLoader(source);
  }

  peek(): EventItem | undefined {
    const event = this.#events[this.#at];
    if (event === undefined) return undefined;
    if (this.#previous[this.#at] === NO_VERSION) return this.#itemOf(event);
    const encodedPrevKv = this.#loader.peek(this.#previous[this.#at]!);
    if (encodedPrevKv === undefined) return undefined;
    const { type, encodedKv } = this.#itemOf(event);
    return { type, encodedKv, encodedPrevKv };
  }

  advance(): void {
    this.#at++;
  }

  *fill(): Steps<boolean> {
    while (this.#at === this.#events.length) {
      if (this.#current === undefined && this.#nextChange === this.#planned.changes.length) return false;
      yield;
      this.#events = [];
      this.#previous = [];
      this.#at = 0;
      if (this.#current === undefined) this.#addChanges();
      else this.#addDeletes(this.#current.run, this.#current.rest);
    }
    if (this.peek() !== undefined) return true;
    yield* this.#loader.load(
      this.#previous.slice(this.#at).filter((ordinal) => ordinal !== NO_VERSION),
      0,
    );
    return true;
  }

  #itemOf(event: EventItem | Key): EventItem {
    if (typeof event !== 'string') return event;
    return { type: 'delete', encodedKv: encodeDeleted(event, this.#planned.eventRevision) };
  }

  /** Adds single changes, up to the next run. */
  #addChanges(): void {
    const { changes, range, eventRevision, prevKv } = this.#planned;
    while (this.#nextChange < changes.length && this.#events.length < INDEX_STRIDE && this.#current === undefined) {
      const change = changes[this.#nextChange++]!;
      const { key, run } = change;
      if (run !== undefined) {
        const rest = overlapOf(range, key, run.lastKey);
        this.#current = rest && { run, rest };
        continue;
      }
      const previous = prevKv && !change.isCreation ? this.#source.index.at(key, eventRevision - 1) : undefined;
      this.#events.push(change.withoutPrevious());
      this.#previous.push(previous?.ordinal ?? NO_VERSION);
    }
  }

  #addDeletes(run: DeleteRun, range: KeyRange): void {
    const { eventRevision, prevKv } = this.#planned;
    let visited = 0;
    let keyBytes = 0;
    /** The key with which the batch ends within a leaf. */
    let lastKey: string | undefined;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      for (let at = from; at < to && leaf.newest >= eventRevision; at++) {
        if (!isDeletedBetween(leaf, at, run.firstOrdinal, run.endOrdinal)) continue;
        const key = leaf.keyAt(at)!;
        this.#events.push(key);
        this.#previous.push(prevKv ? ordinalAt(leaf, at, eventRevision - 1) : NO_VERSION);
        keyBytes += key.length;
        if (keyBytes < BATCH_KEY_BYTES) continue;
        lastKey = key;
        return false;
      }
      visited += to - from;
      return visited < INDEX_STRIDE;
    };
    const rest = this.#source.index.leavesStep(range, eventRevision - 1, visit);
    if (rest === null) this.#current = undefined;
    else this.#current = { run, rest: lastKey === undefined ? rest : { ...rest, start: `${lastKey}\0` } };
  }
}
