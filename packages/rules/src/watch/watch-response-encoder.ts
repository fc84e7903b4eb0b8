/**
 * Encoding of watch responses. An event is encoded once for all its watchers, and a header once per revision.
 */

import type { Event } from '@kontiki/mvcc';
import { BinaryWriter, encodeEventField } from '@kontiki/proto';
import { WatchResponseTag } from '@kontiki/proto/tags';
import { concat, EMPTY } from '@kontiki/std';
import { EncodedParts } from '../encoded-parts.js';
import type { HeaderField } from '../header.js';
import type { WatchId } from './watch-id-table.js';

const FRAGMENT: Uint8Array = Uint8Array.of(WatchResponseTag.fragment, 1);
const PUT = 0;
const DELETE = 1;

const eventFields = new WeakMap<Event, Uint8Array>();

function eventField(event: Event): Uint8Array {
  const cached = eventFields.get(event);
  if (cached !== undefined) return cached;
  const field = encodeEventField(event.type === 'put' ? PUT : DELETE, event.encodedKv, event.encodedPrevKv);
  eventFields.set(event, field);
  return field;
}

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

/** Concatenated events by batch; undefined if the batch was encoded only once. */
const joined = new WeakMap<readonly Event[], Uint8Array | undefined>();

/**
 * Encodes the events of a batch as fields. They are concatenated when a second watcher gets the same batch, so that many small
 * events are not assembled for each watcher, and not copied for a single one.
 */
function eventFieldsOf(events: readonly Event[]): readonly Uint8Array[] {
  if (events.length === 1) return [eventField(events[0]!)];
  const cached = joined.get(events);
  if (cached !== undefined) return [cached];
  const fields = events.map(eventField);
  if (!joined.has(events)) {
    joined.set(events, undefined);
    return fields;
  }
  const field = concat(fields);
  joined.set(events, field);
  return [field];
}

export class WatchResponseEncoder {
  readonly #headers: HeaderField;

  constructor(headers: HeaderField) {
    this.#headers = headers;
  }

  /** One response with all the events. */
  whole(watchId: Uint8Array, revision: number, events: readonly Event[]): EncodedParts {
    return new EncodedParts([this.#headers.encode(revision), watchId, ...eventFieldsOf(events)]);
  }

  /**
   * Splits the events into responses below `maxBytes`, unless a single event exceeds it. All but the last are marked as fragments.
   */
  *fragments(
    watchId: Uint8Array,
    revision: number,
    events: readonly Event[],
    maxBytes: number,
  ): Generator<{ readonly response: EncodedParts; readonly events: number }> {
    const header = this.#headers.encode(revision);
    const overhead = header.length + watchId.length;
    const fields = events.map(eventField);
    const bytes = fields.reduce((sum, field) => sum + field.length, overhead);
    if (fields.length < 2 || bytes < maxBytes) {
      yield { response: new EncodedParts([header, watchId].concat(fields)), events: fields.length };
      return;
    }
    let part: Uint8Array[] = [];
    let partBytes = overhead;
    for (const field of fields) {
      if (part.length > 0 && partBytes + field.length >= maxBytes) {
        yield { response: new EncodedParts([header, watchId, FRAGMENT].concat(part)), events: part.length };
        part = [];
        partBytes = overhead;
      }
      part.push(field);
      partBytes += field.length;
    }
    yield { response: new EncodedParts([header, watchId].concat(part)), events: part.length };
  }
}
