import { BinaryReader, type BinaryWriter } from '@kontiki/proto';
import { EventTag, WatchCreateRequestTag, WatchRequestTag, WatchResponseTag } from '@kontiki/proto/tags';
import type { Key, WireRange } from '../values/key.js';
import type { KeyValue } from '../values/key-value.js';
import { readRevision } from './header.js';
import { isSkipped, type Reader } from './reader.js';

/** A put. */
export interface PutEvent<V = string, K extends Key = string> {
  readonly type: 'put';
  readonly key: K;
  readonly revision: number;
  readonly kv: KeyValue<V, K>;
  /** The previous key-value, if requested with `prevKv`, existing and not compacted. */
  readonly prev: KeyValue<V, K> | undefined;
}

/** A delete, or the expiry of a lease. */
export interface DeleteEvent<V = string, K extends Key = string> {
  readonly type: 'delete';
  readonly key: K;
  readonly revision: number;
  readonly prev: KeyValue<V, K> | undefined;
}

/** A change of a key. */
export type KeyEvent<V = string, K extends Key = string> = PutEvent<V, K> | DeleteEvent<V, K>;

/** All events of one revision. */
export interface WatchBatch<E = KeyEvent> {
  readonly revision: number;
  /** In order. Empty for a progress notification. */
  readonly events: readonly E[];
}

/** The fields of a WatchResponse without its events. */
export interface WatchHead {
  /** The server's latest revision. Earlier events may follow, unless this response has none. */
  readonly revision: number;
  /** -1 if it concerns all watches, or one that was not created. */
  readonly watchId: number;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: number;
  readonly reason: string;
  readonly hasEvents: boolean;
}

/** `isFragment`: more fragments of the same revision follow. */
export interface ReadHead extends WatchHead {
  readonly isFragment: boolean;
}

export function readWatchHead(message: Uint8Array): ReadHead {
  const reader = new BinaryReader(message);
  let revision = 0;
  let watchId = 0;
  let created = false;
  let canceled = false;
  let compactRevision = 0;
  let reason = '';
  let isFragment = false;
  let hasEvents = false;
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === WatchResponseTag.events) {
      hasEvents = true;
      reader.skip(tag);
    } else if (tag === WatchResponseTag.header) revision = readRevision(reader);
    else if (tag === WatchResponseTag.watchId) watchId = reader.int64Number();
    else if (tag === WatchResponseTag.created) created = reader.bool();
    else if (tag === WatchResponseTag.canceled) canceled = reader.bool();
    else if (tag === WatchResponseTag.compactRevision) compactRevision = reader.int64Number();
    else if (tag === WatchResponseTag.cancelReason) reason = reader.string();
    else if (tag === WatchResponseTag.fragment) isFragment = reader.bool();
    else reader.skip(tag);
  }
  return { revision, watchId, created, canceled, compactRevision, reason, isFragment, hasEvents };
}

/** Appends the events of a WatchResponse. */
export function readEvents<V, K extends Key>(message: Uint8Array, values: Reader<V, K>, into: KeyEvent<V, K>[]): void {
  const reader = new BinaryReader(message);
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === WatchResponseTag.events) into.push(readEvent(reader, reader.length(), values));
    else reader.skip(tag);
  }
}

function readEvent<V, K extends Key>(reader: BinaryReader, length: number, values: Reader<V, K>): KeyEvent<V, K> {
  const outer = reader.enter(length);
  let isDelete = false;
  let kv: KeyValue<V, K> | undefined;
  let prev: KeyValue<V, K> | undefined;
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === EventTag.type) isDelete = reader.int32() === 1;
    else if (tag === EventTag.kv)
      kv = isDelete ? values.deletedKey(reader, reader.length()) : values.keyValue(reader, reader.length());
    else if (tag === EventTag.prevKv) prev = values.keyValue(reader, reader.length());
    else reader.skip(tag);
  }
  reader.leave(outer);
  if (prev !== undefined && isSkipped(prev)) prev = undefined;
  const { key, modRevision: revision } = kv!;
  // A skipped value makes its key appear deleted.
  if (isDelete || isSkipped(kv!)) return { type: 'delete', key, revision, prev };
  return { type: 'put', key, revision, kv: kv!, prev };
}

/** Groups events by revision. */
export function batchesOf<E extends { readonly revision: number }>(events: readonly E[]): WatchBatch<E>[] {
  const first = events[0]?.revision;
  // The common case, without copying.
  if (first !== undefined && first === events.at(-1)?.revision) return [{ revision: first, events }];
  const batches: { revision: number; events: E[] }[] = [];
  for (const event of events) {
    const latest = batches.at(-1);
    if (latest?.revision === event.revision) latest.events.push(event);
    else batches.push({ revision: event.revision, events: [event] });
  }
  return batches;
}

/** The fields of a WatchCreateRequest except the keys. */
export interface WatchFields {
  readonly next: number;
  readonly id: number;
  readonly prevKv: boolean;
  readonly progressNotify: boolean;
  /** Events that are sent. */
  readonly only: 'put' | 'delete' | undefined;
}

/** Writes a WatchRequest that creates a watch, with fragmentation enabled. */
export function writeCreate(writer: BinaryWriter, { key, end }: WireRange, fields: WatchFields): void {
  writer.tag(WatchRequestTag.createRequest).fork().tag(WatchCreateRequestTag.key).bytes(key);
  if (end !== undefined) writer.tag(WatchCreateRequestTag.rangeEnd).bytes(end);
  if (fields.next > 0) writer.tag(WatchCreateRequestTag.startRevision).int64Number(fields.next);
  if (fields.progressNotify) writer.tag(WatchCreateRequestTag.progressNotify).bool(true);
  if (fields.only !== undefined)
    writer.tag(WatchCreateRequestTag.filters).bytes(fields.only === 'put' ? NO_DELETE : NO_PUT);
  if (fields.prevKv) writer.tag(WatchCreateRequestTag.prevKv).bool(true);
  writer
    .tag(WatchCreateRequestTag.watchId)
    .int64Number(fields.id)
    .tag(WatchCreateRequestTag.fragment)
    .bool(true)
    .join();
}

/** Encoded lists of one filter. */
const NO_PUT: Uint8Array = Uint8Array.of(0);
const NO_DELETE: Uint8Array = Uint8Array.of(1);
