import type { Event_EventType } from '../gen/kv.js';
import { WatchResponse } from '../gen/rpc.js';
import { EventTag, WatchResponseTag } from '../gen/tags.js';
import { BinaryWriter } from '../wire/writer.js';
import { bytesFieldBytes, putBytesField } from './fields.js';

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

/** Encodes an mvccpb.Event with encoded mvccpb.KeyValues. */
export function encodeEvent(type: Event_EventType, kv: Uint8Array, prevKv?: Uint8Array): Uint8Array {
  const writer = new BinaryWriter();
  if (type !== 0) writer.tag(EventTag.type).int32(type);
  writer.tag(EventTag.kv).bytes(kv);
  if (prevKv !== undefined) writer.tag(EventTag.prevKv).bytes(prevKv);
  return writer.finish();
}

/** Like {@link encodeEvent}, as a field of a WatchResponse. The result shares no memory, so it can be kept. */
export function encodeEventField(type: Event_EventType, kv: Uint8Array, prevKv?: Uint8Array): Uint8Array {
  const event = encodeEvent(type, kv, prevKv);
  const field = new Uint8Array(bytesFieldBytes(event.length));
  putBytesField(field, 0, WatchResponseTag.events, event);
  return field;
}
