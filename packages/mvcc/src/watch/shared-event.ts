import { copy } from '@kontiki/std';
import { decodeKeyValue, encodeDeleted, readFields } from '../codec.js';
import type { DeleteRun, Event, Key, KeyValue, StoredChange } from '../types.js';
import type { PlannedChange } from './planned-events.js';
import type { WatchHistory } from './watch-history.js';

/** The variant of `WatchBatch` with events. */
export interface EventBatch {
  readonly kind: 'events';
  readonly revision: number;
  readonly events: readonly Event[];
}

/** All buffered changes of one revision whose events are too many or too large to be held. */
export interface UnreadBatch {
  readonly kind: 'unread';
  readonly revision: number;
  readonly events: readonly SharedEvent[];
}

/** Estimated memory of an event besides its key and stored bytes. */
const OBJECT_BYTES = 128;
/** Buffers count only the event itself, so it keeps no previous value of more than this many times its own size. */
const MAX_PREVIOUS_FACTOR = 2;

/** Estimated memory of a change, in bytes. */
export function memoryBytes({ key, encoded }: StoredChange): number {
  return encoded.length + key.length + OBJECT_BYTES;
}

/**
 * One change, shared by all watchers that receive it. Its {@link Event}, the variant with `prevKv`, and the batches with only this event
 * are created when first taken, and kept for other watchers.
 */
export class SharedEvent implements PlannedChange {
  readonly key: Key;
  readonly type: Event['type'];
  readonly revision: number;
  readonly run: DeleteRun | undefined;
  /** Estimated memory. */
  readonly bytes: number;
  /** Number of buffers that hold it; written by `EventBufferBudget`. */
  references = 0;
  #encoded: Uint8Array;
  #plain: PlainEvent | undefined;
  #withPrevious: Event | undefined;
  #alone: EventBatch | undefined;
  #aloneWithPrevious: EventBatch | undefined;

  constructor(change: StoredChange) {
    this.key = change.key;
    this.type = change.type;
    this.revision = change.revision.main;
    this.run = change.run;
    this.bytes = memoryBytes(change);
    this.#encoded = change.encoded;
  }

  get isCreation(): boolean {
    return this.type === 'put' && readFields(this.#encoded).createRevision === this.revision;
  }

  withoutPrevious(): Event {
    return this.#event();
  }

  /** @param prevKv  with the previous value, if there is one and it is not compacted */
  event(prevKv: boolean, history: WatchHistory): Event {
    return prevKv && this.#isPreviousAvailable(history) ? this.#previous(history) : this.#event();
  }

  /** @returns a batch with only this event */
  alone(prevKv: boolean, history: WatchHistory): EventBatch {
    const event = this.event(prevKv, history);
    if (event === this.#plain) return (this.#alone ??= batchOf(this.revision, event));
    if (event === this.#withPrevious) return (this.#aloneWithPrevious ??= batchOf(this.revision, event));
    return batchOf(this.revision, event);
  }

  /** Copies the stored bytes, so that an event that is kept longer does not retain the memory block of its neighbours. */
  isolate(): void {
    if (this.#encoded.byteLength === this.#encoded.buffer.byteLength) return;
    this.#encoded = copy(this.#encoded);
    if (this.type === 'put') this.#plain?.replaceBytes(this.#encoded);
  }

  #isPreviousAvailable(history: WatchHistory): boolean {
    return this.revision - 1 >= history.compactedRevision;
  }

  #event(): PlainEvent {
    // A tombstone is stored without its revision; events have it.
    return (this.#plain ??= new PlainEvent(
      this.type,
      this.type === 'put' ? this.#encoded : encodeDeleted(this.key, this.revision),
    ));
  }

  #previous(history: WatchHistory): Event {
    if (this.#withPrevious !== undefined) return this.#withPrevious;
    const event = this.#readPrevious(history);
    if ((event.encodedPrevKv?.length ?? 0) <= MAX_PREVIOUS_FACTOR * this.bytes) this.#withPrevious = event;
    return event;
  }

  /** The value as of the revision before this one, so that a put after a delete in the same write, a creation, has none. */
  #readPrevious(history: WatchHistory): Event {
    const event = this.#event();
    if (this.isCreation) return event;
    const previous = history.at(this.key, this.revision - 1);
    return previous === undefined ? event : new EventWithPrevious(event, previous);
  }
}

export function eventOf(type: Event['type'], encodedKv: Uint8Array, encodedPrevKv: Uint8Array | undefined): Event {
  const event = new PlainEvent(type, encodedKv);
  return encodedPrevKv === undefined ? event : new EventWithPrevious(event, encodedPrevKv);
}

function batchOf(revision: number, event: Event): EventBatch {
  return { kind: 'events', revision, events: [event] };
}

/** Decodes the KeyValue on first access: servers only pass on the bytes. */
class PlainEvent implements Event {
  readonly type: Event['type'];
  #encodedKv: Uint8Array;
  #kv: KeyValue | undefined;

  constructor(type: Event['type'], encodedKv: Uint8Array) {
    this.type = type;
    this.#encodedKv = encodedKv;
  }

  get encodedKv(): Uint8Array {
    return this.#encodedKv;
  }

  get kv(): KeyValue {
    return (this.#kv ??= decodeKeyValue(this.#encodedKv));
  }

  /** @param encodedKv  a copy of the same bytes */
  replaceBytes(encodedKv: Uint8Array): void {
    this.#encodedKv = encodedKv;
    this.#kv = undefined;
  }
}

class EventWithPrevious implements Event {
  readonly type: Event['type'];
  readonly encodedPrevKv: Uint8Array;
  readonly #plain: Event;
  #prevKv: KeyValue | undefined;

  constructor(plain: Event, encodedPrevKv: Uint8Array) {
    this.type = plain.type;
    this.encodedPrevKv = encodedPrevKv;
    this.#plain = plain;
  }

  get encodedKv(): Uint8Array {
    return this.#plain.encodedKv;
  }

  get kv(): KeyValue {
    return this.#plain.kv;
  }

  get prevKv(): KeyValue {
    return (this.#prevKv ??= decodeKeyValue(this.encodedPrevKv));
  }
}
