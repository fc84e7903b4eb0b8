/**
 * The protocol of etcd v3.6: all messages and services for clients and members, and the table of errors.
 *
 * @packageDocumentation
 */

/** Errors of etcd: names, gRPC codes, texts. */
export * as errors from './errors.js';
/** Users, roles and permissions as stored (`authpb`). */
export * as auth from './gen/auth.js';
/** The election service (`v3electionpb`). */
export * as election from './gen/election.js';
/** The metadata of a log and requests of the v2 API (`etcdserverpb.Metadata`, `etcdserverpb.Request`). */
export * as etcdserver from './gen/etcdserver.js';
/** `grpc.health.v1`. */
export * as health from './gen/health.js';
/** What only Kontiki serves (`kontikipb`). */
export * as kontiki from './gen/kontiki.js';
/** Key, value, event (`mvccpb`). */
export * as kv from './gen/kv.js';
/** Stored leases, and requests for leases between members (`leasepb`). */
export * as lease from './gen/lease.js';
/** The lock service (`v3lockpb`). */
export * as lock from './gen/lock.js';
/** Membership data in raft entries (`membershippb`). */
export * as membership from './gen/membership.js';
/** Raft messages and entries (`raftpb`). */
export * as raft from './gen/raft.js';
/** The content of normal raft entries (`etcdserverpb.InternalRaftRequest`). */
export * as internal from './gen/raft_internal.js';
/** The services for clients and their messages (`etcdserverpb`). */
export * as rpc from './gen/rpc.js';
/** The snapshot file (`snappb`). */
export * as snap from './gen/snap.js';
/** Records of the write-ahead log (`walpb`). */
export * as wal from './gen/wal.js';

export type { DeepPartial, MessageFns } from './message.js';
export { bytesFieldBytes, numberFieldBytes, putBytesField, putFieldHead, putNumberField } from './preencoded/fields.js';
export {
  PreencodedGetResponse,
  PreencodedRangeResponse,
  type RangeResponseChunks,
  type StoredRange,
} from './preencoded/range-response.js';
export {
  type EncodedWatchResponse,
  encodeEventField,
  encodeWatchResponse,
  eventFieldBytes,
  eventFieldParts,
  putEventField,
} from './preencoded/watch-response.js';
export type { AnyMethodDefinition, MethodDefinition, RequestOf, ResponseOf, ServiceDefinition } from './service.js';
export { ConditionalPutView } from './views/conditional-put-view.js';
export { EntryView } from './views/entry-view.js';
export { GetRequestView } from './views/get-request-view.js';
export { PutRequestView } from './views/put-request-view.js';
export { BinaryReader } from './wire/reader.js';
export { BinaryWriter } from './wire/writer.js';
