/** A key as a latin1 string: character i is byte i, so strings are in the order of the bytes. */
export type Key = string;

/**
 * The keys with `start <= key < end`; `end` is `null` if there is no upper bound. A range with `end <= start` is empty.
 * `single`: it is exactly one key, `[start, start + "\0")`.
 */
export interface KeyRange {
  readonly start: Key;
  readonly end: Key | null;
  readonly single: boolean;
}

/**
 * A version of a key, with the fields of etcd's `mvccpb.KeyValue`. `key` and `value` are views of shared memory and must not be changed.
 */
export interface KeyValue {
  key: Uint8Array;
  /** Main revision of the put that created the key. */
  createRevision: number;
  /** Main revision of the last put; in a delete event, of the delete. */
  modRevision: number;
  /** Number of puts since the key was created, from 1. */
  version: number;
  value: Uint8Array;
  /** ID of the lease, which this package does not interpret; 0n if there is none. Signed, as in protobuf. */
  lease: bigint;
}

/** The revision of a change. */
export interface Revision {
  /** Of the transaction. */
  readonly main: number;
  /** Index of the change in its transaction. */
  readonly sub: number;
}

export type SortOrder = 'none' | 'ascend' | 'descend';
export type SortTarget = 'key' | 'version' | 'create' | 'mod' | 'value';

/** The options of etcd's RangeRequest. Its special cases are described in txn/plan.ts. */
export interface RangeOptions {
  /** Reads the state as of this main revision; absent or <= 0: the current one. */
  readonly revision?: number;
  /** Maximum number of entries; absent or <= 0: no limit. */
  readonly limit?: number;
  readonly sortOrder?: SortOrder;
  readonly sortTarget?: SortTarget;
  /** Entries have no value. */
  readonly keysOnly?: boolean;
  /** The result has only the count. */
  readonly countOnly?: boolean;
  /** Filters, which are applied before `limit`; absent or 0: none. */
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

export interface RangeResult {
  /** The current revision of the store, not the requested one. In a transaction that has changed something, the revision of that. */
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  /** There are more entries than `limit`. */
  readonly more: boolean;
  /** Number of keys in the range at that revision, without limit and filters. */
  readonly count: number;
}

/** A {@link RangeResult} with encoded entries, each a protobuf `mvccpb.KeyValue`. */
export interface EncodedRangeResult {
  readonly revision: number;
  readonly kvs: readonly Uint8Array[];
  readonly more: boolean;
  readonly count: number;
}

/** Several consecutive entries, encoded as the `kvs` fields of etcd's RangeResponse. The bytes must not be changed. */
export interface KvFields {
  readonly fields: Uint8Array;
}

/** An {@link EncodedRangeResult} in which consecutive entries may be packed together. */
export interface PackedRangeResult extends Omit<EncodedRangeResult, 'kvs'> {
  readonly kvs: readonly (Uint8Array | KvFields)[];
}

/** Options of a {@link RangePart}; see {@link RangeOptions}. */
export interface RangePartOptions extends Pick<RangeOptions, 'revision' | 'limit' | 'keysOnly'> {
  /** The part ends with the entry that reaches this size. */
  readonly maxBytes: number;
}

/** One of several ranges that are read together. */
export interface RangeRead extends Omit<RangeOptions, 'revision'> {
  readonly range: KeyRange;
}

/** The first entries of a range, encoded. */
export interface RangePart {
  /** The current revision of the store, not the requested one. */
  readonly revision: number;
  readonly kvs: readonly Uint8Array[];
  /** The range of the other entries; undefined if there are none. */
  readonly rest: KeyRange | undefined;
}

/**
 * Called with a key that exists. Must be fast: the event loop waits for it.
 *
 * @param value  reads the value, which takes longer than finding the key. Valid until this function returns, and must not be changed
 * @returns whether to continue. A key above this one: continues with the first that is not below it
 */
export type VisitKey = (key: Key, value: () => Uint8Array) => boolean | Key;

/**
 * Called by a read that has used a time slice; the read continues when the promise resolves. Default: in the next
 * event-loop iteration.
 * @param waiting  if the read waits for the disk instead: settles when it can continue
 * @param heldBytes  the entries that a range has collected so far
 */
export type PauseRead = (waiting?: Promise<unknown>, heldBytes?: number) => Promise<void>;

export type PinnedPartOptions = Omit<RangePartOptions, 'revision'>;

/** A revision that can be read until it is released, even if it is compacted meanwhile. */
export interface PinnedRevision {
  readonly revision: number;
  /** See `MvccStore.scan.part`. */
  rangePart(range: KeyRange, options: PinnedPartOptions, signal?: AbortSignal, pause?: PauseRead): Promise<RangePart>;
  /** @returns the number of keys in the range at this revision */
  count(range: KeyRange, signal?: AbortSignal, pause?: PauseRead): Promise<number>;
  /** Later reads reject with `COMPACTED` if the revision was compacted. Idempotent. */
  release(): void;
}

/** One change of a transaction, in its stored form. */
export interface StoredChange {
  readonly key: Key;
  readonly type: 'put' | 'delete';
  /** A put: the KeyValue. A delete: a KeyValue with only the key. */
  readonly encoded: Uint8Array;
  readonly revision: Revision;
  /** If this delete stands for many. */
  readonly run?: DeleteRun;
}

/** Consecutive deletes of ascending keys in one revision. The index has them, unless a later revision is compacted. */
export interface DeleteRun {
  lastKey: Key;
  readonly firstOrdinal: number;
  endOrdinal: number;
}

/** A change as watchers receive it. All watchers receive the same object, so it can be used as a key of a cache. */
export interface Event {
  readonly type: 'put' | 'delete';
  /** A delete has only `key` and `modRevision`; the other fields are 0 or empty. */
  readonly kv: KeyValue;
  /** The value before the change. Absent if there was none, it is compacted, or `prevKv` was not requested. */
  readonly prevKv?: KeyValue;
  /** `kv` as a protobuf message. */
  readonly encodedKv: Uint8Array;
  readonly encodedPrevKv?: Uint8Array;
}
