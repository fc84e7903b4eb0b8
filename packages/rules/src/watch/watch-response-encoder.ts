/**
 * Encoding of watch responses. Events are copied once, from the memory of the store into the send buffer.
 */

import type { Event } from '@kontiki/mvcc';
import { BinaryWriter, encodeEventField, eventFieldBytes, eventFieldParts, putEventField } from '@kontiki/proto';
import { WatchResponseTag } from '@kontiki/proto/tags';
import { EMPTY } from '@kontiki/std';
import { EncodedParts } from '../encoded-parts.js';
import type { HeaderField } from '../header.js';
import type { WatchId } from './watch-id-table.js';

export const FRAGMENT: Uint8Array = Uint8Array.of(WatchResponseTag.fragment, 1);
const PUT = 0;
export const DELETE = 1;

/** From so many events or bytes on, a batch that several watchers get is encoded once for all of them. */
const MIN_SHARED_EVENTS = 4;
export const MIN_SHARED_BYTES: number = 16 * 1024;

/** Cache of encoded ids: most are small and the same on every stream. */
const idFields: Uint8Array[] = [];
const MAX_CACHED_ID = 1024;

/** Encodes the id of a watcher as a field of a response; 0 is omitted. */
export function watchIdField(id: WatchId): Uint8Array {
  if (typeof id === 'bigint' || id < 0 || id >= MAX_CACHED_ID) return encodeId(BigInt(id));
  return (idFields[id] ??= encodeId(BigInt(id)));
}

function encodeId(id: bigint): Uint8Array {
  // A copy, which does not keep the buffer of the writer in memory.
  return id === 0n ? EMPTY : new BinaryWriter().tag(WatchResponseTag.watchId).int64(id).finish().slice();
}

function typeOf({ type }: Event): typeof PUT | typeof DELETE {
  return type === 'put' ? PUT : DELETE;
}

function bytesOf(event: Event): number {
  return eventFieldBytes(typeOf(event), event.encodedKv, event.encodedPrevKv);
}

/** The length of events as fields of a response. */
export function eventsBytes(events: readonly Event[]): number {
  let bytes = 0;
  for (const event of events) bytes += bytesOf(event);
  return bytes;
}

/** Writes events as fields of a response. @returns their end */
export function putEvents(into: Uint8Array, start: number, events: readonly Event[]): number {
  let at = start;
  for (const event of events) at = putEventField(into, at, typeOf(event), event.encodedKv, event.encodedPrevKv);
  return at;
}

/** A response that is not encoded yet. */
export class EventsResponse {
  readonly byteLength: number;
  readonly events: readonly Event[];
  /** The fields before the events. */
  readonly #head: readonly Uint8Array[];

  constructor(head: readonly Uint8Array[], events: readonly Event[]) {
    this.#head = head;
    this.events = events;
    let bytes = 0;
    for (const field of head) bytes += field.length;
    this.byteLength = bytes + eventsBytes(events);
  }

  writeTo(into: Uint8Array, start: number): void {
    let at = start;
    for (const field of this.#head) {
      into.set(field, at);
      at += field.length;
    }
    putEvents(into, at, this.events);
  }

  /** The response without a copy of its long entries, which other watchers get too; `undefined` if its events are short. */
  withoutCopies(): EncodedParts | undefined {
    if (this.byteLength < MIN_SHARED_BYTES * this.events.length) return undefined;
    const fields = this.events.map((event) => eventFieldParts(typeOf(event), event.encodedKv, event.encodedPrevKv));
    if (fields.every((parts) => parts === undefined)) return undefined;
    const all = this.events.flatMap(
      (event, at) => fields[at] ?? encodeEventField(typeOf(event), event.encodedKv, event.encodedPrevKv),
    );
    return new EncodedParts([...this.#head, ...all]);
  }

  encode(): Uint8Array {
    const bytes = new Uint8Array(this.byteLength);
    this.writeTo(bytes, 0);
    return bytes;
  }
}

export class WatchResponseEncoder {
  readonly #headers: HeaderField;
  /** Batches that are worth sharing, and their fields once a second watcher has got them. Weak, because a batch can be very large. */
  readonly #shared = new WeakMap<readonly Event[], Uint8Array | undefined>();

  constructor(headers: HeaderField) {
    this.#headers = headers;
  }

  /** The fields before the events. */
  head(watchId: Uint8Array, revision: number): Uint8Array[] {
    return [this.#headers.encode(revision), watchId];
  }

  /** One response with all the events. */
  whole(watchId: Uint8Array, revision: number, events: readonly Event[]): EventsResponse | EncodedParts {
    const header = this.#headers.encode(revision);
    if (this.#shared.has(events)) {
      const fields = this.#shared.get(events) ?? new EventsResponse([], events).encode();
      this.#shared.set(events, fields);
      return new EncodedParts([header, watchId, fields]);
    }
    const response = new EventsResponse([header, watchId], events);
    const parts = response.withoutCopies();
    if (parts !== undefined) return parts;
    const isWorthSharing = events.length >= MIN_SHARED_EVENTS || response.byteLength >= MIN_SHARED_BYTES;
    if (isWorthSharing) this.#shared.set(events, undefined);
    return response;
  }

  /**
   * Splits the events into responses below `maxBytes`, unless a single event exceeds it. All but the last are marked as fragments.
   */
  *fragments(
    watchId: Uint8Array,
    revision: number,
    events: readonly Event[],
    maxBytes: number,
  ): Generator<EventsResponse> {
    const header = this.#headers.encode(revision);
    const overhead = header.length + watchId.length;
    let start = 0;
    let partBytes = overhead;
    for (const [at, event] of events.entries()) {
      const bytes = bytesOf(event);
      if (at > start && partBytes + bytes >= maxBytes) {
        yield new EventsResponse([header, watchId, FRAGMENT], events.slice(start, at));
        start = at;
        partBytes = overhead;
      }
      partBytes += bytes;
    }
    yield new EventsResponse([header, watchId], events.slice(start));
  }
}
