import { encodeDeleted } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import { isDeletedBetween, ordinalAt } from '../index/key-index.js';
import { allocateInBlock } from '../short-lived-bytes.js';
import { overlapOf } from '../txn/delete-runs.js';
import { INDEX_STRIDE } from '../txn/matches.js';
import type { Cursor, Steps } from '../txn/steps.js';
import { VersionLoader } from '../txn/version-loader.js';
import type { VersionReader } from '../txn/version-reader.js';
import type { DeleteRun, Event, Key, KeyRange } from '../types.js';
import type { PlannedChange, PlannedEvents } from './planned-events.js';

/** Each access to its bytes may read them, and ends the validity of those that were read before. */
export interface EventItem extends Pick<Event, 'type' | 'encodedKv'> {
  readonly encodedPrevKv: Uint8Array | undefined;
  /** The lengths of the two, which need no read. */
  readonly kvBytes: number;
  readonly prevKvBytes: number | undefined;
}

/** A put without its bytes. */
interface StoredPut extends Pick<PlannedChange, 'key' | 'isCreation'> {
  readonly run?: undefined;
  readonly ordinal: number;
  readonly kvBytes: number;
}

const NO_VERSION = -1;
/** A batch of deletes ends when its keys have this length. */
const BATCH_KEY_BYTES = 64 * 1024;

/** The events of a plan, in order. Its `oldestRevision` must stay pinned. */
export class EventCursor implements Cursor<EventItem> {
  readonly #source: VersionReader;
  readonly #planned: Pick<PlannedEvents, 'range' | 'eventRevision' | 'prevKv'>;
  readonly #changes: readonly (PlannedChange | StoredPut)[];
  readonly #loader: VersionLoader;
  /** The index of the next change of the plan. */
  #nextChange = 0;
  /** The run whose keys are being read from the index, and those that are left. */
  #current: { readonly run: DeleteRun; readonly rest: KeyRange } | undefined;
  /** The current batch, and the ordinal of the previous value of each event. A delete of a run is only its key. */
  #events: (Event | StoredPut | Key)[] = [];
  #previous: number[] = [];
  #at = 0;
  /** The current event, if it is a `StoredPut` that was loaded. */
  #loadedPut: EventItem | undefined;

  constructor(source: VersionReader, { changes, range, eventRevision, prevKv }: PlannedEvents) {
    this.#source = source;
    this.#planned = { range, eventRevision, prevKv };
    this.#changes = withStoredPuts(changes, source, eventRevision);
    this.#loader = new VersionLoader(source);
  }

  peek(): EventItem | undefined {
    const event = this.#events[this.#at];
    if (event === undefined) return undefined;
    if (isStored(event)) return this.#loadedPut;
    if (this.#previous[this.#at] === NO_VERSION) return this.#itemOf(event, undefined);
    const encodedPrevKv = this.#loader.peek(this.#previous[this.#at]!);
    return encodedPrevKv && this.#itemOf(event, encodedPrevKv);
  }

  advance(): void {
    this.#at++;
    this.#loadedPut = undefined;
  }

  *fill(): Steps<boolean> {
    while (this.#at === this.#events.length) {
      if (this.#current === undefined && this.#nextChange === this.#changes.length) return false;
      yield;
      this.#events = [];
      this.#previous = [];
      this.#at = 0;
      if (this.#current === undefined) this.#addChanges();
      else this.#addDeletes(this.#current.run, this.#current.rest);
    }
    if (this.peek() !== undefined) return true;
    const event = this.#events[this.#at]!;
    if (isStored(event)) yield* this.#loadPut(event, this.#previous[this.#at]!);
    else {
      const ordinals = this.#previous.slice(this.#at).filter((ordinal) => ordinal !== NO_VERSION);
      yield* this.#loader.load(ordinals, 0);
    }
    return true;
  }

  *#loadPut({ ordinal, kvBytes }: StoredPut, previous: number): Steps<void> {
    const loader = this.#loader;
    const prevKvBytes =
      previous === NO_VERSION ? undefined : (loader.peek(previous) ?? (yield* loader.load([previous], 0))).length;
    if (loader.peek(ordinal) === undefined) yield* loader.load([ordinal], 0);
    this.#loadedPut = {
      type: 'put',
      kvBytes,
      prevKvBytes,
      get encodedKv() {
        return loader.loadAgain(ordinal);
      },
      get encodedPrevKv() {
        return previous === NO_VERSION ? undefined : loader.loadAgain(previous);
      },
    };
  }

  #itemOf(event: Event | Key, encodedPrevKv: Uint8Array | undefined): EventItem {
    const isKey = typeof event === 'string';
    const encodedKv = isKey ? encodeDeleted(event, this.#planned.eventRevision, allocateInBlock) : event.encodedKv;
    const type = isKey ? 'delete' : event.type;
    return { type, encodedKv, encodedPrevKv, kvBytes: encodedKv.length, prevKvBytes: encodedPrevKv?.length };
  }

  /** Adds single changes, up to the next run. */
  #addChanges(): void {
    const { range, eventRevision, prevKv } = this.#planned;
    const changes = this.#changes;
    while (this.#nextChange < changes.length && this.#events.length < INDEX_STRIDE && this.#current === undefined) {
      const change = changes[this.#nextChange++]!;
      const { key, run } = change;
      if (run !== undefined) {
        const rest = overlapOf(range, key, run.lastKey);
        this.#current = rest && { run, rest };
        continue;
      }
      const previous = prevKv && !change.isCreation ? this.#source.index.at(key, eventRevision - 1) : undefined;
      this.#events.push('ordinal' in change ? change : change.withoutPrevious());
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

function isStored(event: Event | StoredPut | Key): event is StoredPut {
  return typeof event !== 'string' && 'ordinal' in event;
}

/** Replaces the puts that the index has: the last change of their key in the revision. */
function withStoredPuts(
  changes: readonly PlannedChange[],
  { index }: VersionReader,
  revision: number,
): readonly (PlannedChange | StoredPut)[] {
  const lastPuts = new Map<Key, PlannedChange>();
  for (const change of changes) if (change.type === 'put') lastPuts.set(change.key, change);
  if (lastPuts.size === 0) return changes;
  return changes.map((change) => {
    const { key } = change;
    const ordinal = lastPuts.get(key) === change ? index.at(key, revision)?.ordinal : undefined;
    if (ordinal === undefined) return change;
    return { key, isCreation: change.isCreation, ordinal, kvBytes: change.withoutPrevious().encodedKv.length };
  });
}
