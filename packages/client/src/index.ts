/**
 * A typed client for etcd v3 and compatible servers.
 *
 * @packageDocumentation
 */

export type { TlsMaterial } from '@kontiki/grpc/client';
export type { Clock, Random } from '@kontiki/std';
/** Cluster administration. */
export type { Access, Auth, AuthStatus, Grant, Roles, Users } from './admin/auth.js';
export type { Cluster, Member } from './admin/cluster.js';
export type { MemberOptions } from './admin/invoke.js';
export type { Alarm, HashKv, Maintenance, MemberStatus } from './admin/maintenance.js';
export type { SnapshotOptions } from './admin/snapshot.js';
export type { Metadata } from './call-metadata.js';
export type { RequestOptions } from './calls/call-executor.js';
/** The client. */
export { Client, type CompactOptions, createClient } from './client.js';
/** For custom transports. */
export type { Endpoint } from './endpoints/endpoint.js';
/** Errors and observers. */
export { EtcdError, type EtcdErrorCode, type EtcdErrorDetails, isEtcdError } from './errors.js';
export type { ConnectionEvent, ConnectionStatus } from './events/connection-events.js';
export type { CallEnd, CallStart, Observer } from './events/observer.js';
export { type TracedSpan, type Tracer, traced } from './events/tracing.js';
export type { List, ListOptions } from './kv/list.js';
export type { Namespace, StoreOptions } from './kv/namespace.js';
export type {
  CreateOptions,
  CreateResult,
  GetOptions,
  Store,
  StorePutOptions,
  TtlOptions,
  UpdateOptions,
  UpdateResult,
} from './kv/store.js';
/** Leases. */
export type { Lease, LeaseOptions, LeaseStatus, StatusOptions as LeaseStatusOptions } from './lease/lease.js';
export type { Leases } from './lease/leases.js';
export type { ClientOptions, KeepaliveOptions, RetryOptions } from './options.js';
export type { Credentials } from './tokens/token.js';
export type { CallOptions, MessageStream, Transport, TransportFailure } from './transport.js';
/** Transactions. */
export type { Comparable, Condition, Conditions } from './txn/condition.js';
export type { DeleteOptions, GetResult, GetStepOptions, Op, Ops, PutOptions, TouchOptions } from './txn/op.js';
export type { Results, Txn, TxnResult } from './txn/txn.js';
/** Value codecs. */
export {
  type BuiltInCodecs,
  bytes,
  type Codec,
  type CodecOrName,
  type Decoded,
  json,
  none,
  text,
} from './typed/codec.js';
export type { JsonForm } from './typed/json-form.js';
export type { StandardIssue, StandardResult, StandardSchema } from './typed/standard-schema.js';
export type { Duration, DurationWithUnit } from './values/duration.js';
export { type LeaseId, type LeaseRef, leaseId, type MemberId, memberId } from './values/ids.js';
/** Keys and values. */
export type { Key, Range, Target } from './values/key.js';
export type { KeyValue } from './values/key-value.js';
export type { ResetEvent } from './watch/feed.js';
/** Watches. */
export type { OnCompacted, WatchOptions } from './watch/options.js';
export type { Indexes, IndexValue, RangeCache, ReplicaOptions } from './watch/range-cache.js';
export type { Watch, WatchStatus } from './watch/watch.js';
export type { ValueAs } from './wire/format.js';
export type { FilterOptions, ReadOptions, Sort, SortBy, SortOrder } from './wire/range-request.js';
export type { DeleteResult, OnInvalid, Page, PutResult, RangeResult } from './wire/reader.js';
export type { DeleteEvent, KeyEvent, PutEvent, WatchBatch } from './wire/watch-response.js';
