import type { Event_EventType } from '../gen/kv.js';
import { WatchResponse } from '../gen/rpc.js';
import { EventTag, WatchResponseTag } from '../gen/tags.js';
import {
  bytesFieldBytes,
  fieldHead,
  isWorthSharing,
  numberFieldBytes,
  putBytesField,
  putFieldHead,
  putNumberField,
} from './fields.js';

/** A WatchResponse with encoded events, which can be shared by several watchers. */
export interface EncodedWatchResponse extends Omit<WatchResponse, 'events'> {
  /** Encoded mvccpb.Events. */
  readonly events: readonly Uint8Array[];
}

/** Encodes an etcdserverpb.WatchResponse. */
export function encodeWatchResponse(response: EncodedWatchResponse): Uint8Array {
  const head = WatchResponse.encode({ ...response, events: [] }).finish();
  const { events } = response;
  const bytes = new Uint8Array(events.reduce((sum, event) => sum + bytesFieldBytes(event.length), head.length));
  bytes.set(head);
  // Events have the highest field number, so they are last.
  let at = head.length;
  for (const event of events) at = putBytesField(bytes, at, WatchResponseTag.events, event);
  return bytes;
}

/** Encodes an mvccpb.Event with encoded KeyValues, as a field of a WatchResponse. The result shares no memory, so it can be kept. */
export function encodeEventField(type: Event_EventType, kv: Uint8Array, prevKv?: Uint8Array): Uint8Array {
  const field = new Uint8Array(eventFieldBytes(type, kv, prevKv));
  putEventField(field, 0, type, kv, prevKv);
  return field;
}

/** The length of {@link encodeEventField}. */
export function eventFieldBytes(type: Event_EventType, kv: Uint8Array, prevKv?: Uint8Array): number {
  return bytesFieldBytes(eventBytes(type, kv, prevKv));
}

/** Writes the bytes of {@link encodeEventField}. @returns their end */
export function putEventField(
  into: Uint8Array,
  start: number,
  type: Event_EventType,
  kv: Uint8Array,
  prevKv?: Uint8Array,
): number {
  let at = putFieldHead(into, start, WatchResponseTag.events, eventBytes(type, kv, prevKv));
  at = putNumberField(into, at, EventTag.type, type);
  at = putBytesField(into, at, EventTag.kv, kv);
  return prevKv === undefined ? at : putBytesField(into, at, EventTag.prevKv, prevKv);
}

/** The bytes of {@link encodeEventField} in parts, which refer to long entries; `undefined` if it has none. */
export function eventFieldParts(type: Event_EventType, kv: Uint8Array, prevKv?: Uint8Array): Uint8Array[] | undefined {
  if (!isWorthSharing(kv) && (prevKv === undefined || !isWorthSharing(prevKv))) return undefined;
  const field = (tag: number, bytes: Uint8Array): Uint8Array[] => [
    fieldHead(tag, bytes.length),
    isWorthSharing(bytes) ? bytes : new Uint8Array(bytes),
  ];
  return [
    fieldHead(WatchResponseTag.events, eventBytes(type, kv, prevKv)),
    ...(type === 0 ? [] : [fieldHead(EventTag.type, type)]),
    ...field(EventTag.kv, kv),
    ...(prevKv === undefined ? [] : field(EventTag.prevKv, prevKv)),
  ];
}

function eventBytes(type: Event_EventType, kv: Uint8Array, prevKv: Uint8Array | undefined): number {
  const prevKvBytes = prevKv === undefined ? 0 : bytesFieldBytes(prevKv.length);
  return numberFieldBytes(type) + bytesFieldBytes(kv.length) + prevKvBytes;
}
