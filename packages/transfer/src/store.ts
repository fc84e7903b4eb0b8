import type { Key } from './bytes.js';

export interface StoredKey {
  readonly key: Key;
  /** One character per byte. */
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** Hexadecimal; empty without a lease. */
  readonly lease: string;
}

export interface StoredPage {
  readonly kvs: readonly StoredKey[];
  /** Whether the range has further keys. */
  readonly hasMore: boolean;
  /** Of all keys in the range, also those beyond the limit. */
  readonly count: number;
  /** The current revision of the store. */
  readonly revision: number;
}

/** The keys from `from` to before `end`; the end `\0` is behind all keys. */
export interface KeyRange {
  readonly from: Key;
  readonly end: Key;
}

/** Compares the modification revision of a key, which is 0 if the key does not exist. With `end`: of each key of a range. */
export interface Condition {
  readonly key: Key;
  readonly end?: Key;
  readonly result: 'EQUAL' | 'GREATER' | 'LESS';
  readonly revision: number;
}

export type Operation =
  /** `lease` is hexadecimal, or empty for none. `undefined` keeps the lease of a key that exists. */
  | { readonly type: 'put'; readonly key: Key; readonly value: string; readonly lease: string | undefined }
  | { readonly type: 'delete'; readonly key: Key; readonly end?: Key };

export interface Transaction {
  readonly conditions: readonly Condition[];
  readonly operations: readonly Operation[];
}

export interface ReadKeysOptions {
  /** Default, and 0: the current one. */
  readonly revision?: number;
  /** Whether values and leases may be left empty. */
  readonly keysOnly?: boolean;
}

/** The usage and the limits of a prefix. A limit of 0 means that there is none. */
export interface PrefixQuota extends Readonly<Record<'keys' | 'bytes' | 'maxKeys' | 'maxBytes', number>> {
  readonly prefix: Key;
  /** Per second. */
  readonly maxWrites?: number;
  readonly maxWriteBytes?: number;
}

/** What is `undefined` is not known: etcd's default is assumed, or no limit. */
export interface StoreLimits {
  readonly maxRequestBytes: number | undefined;
  readonly maxTxnOps: number | undefined;
  /** What is left of the quota. */
  readonly freeBytes: number | undefined;
  /** Those that the user may see. */
  readonly prefixQuotas?: readonly PrefixQuota[];
  /** Whether there may be keys that the user cannot write. */
  readonly isRestricted: boolean;
  /** False for a key that the user is known to have no permission for. */
  readonly mayRead?: (key: Key) => boolean;
  readonly mayWrite?: (key: Key) => boolean;
  /** All ranges that a restricted user may read. They may overlap. */
  readonly readable?: readonly KeyRange[];
}

/** When a revision was written. */
export interface WrittenTime {
  readonly date: Date;
  /** It was written earlier, and it is not known when. */
  readonly isUpperBound: boolean;
  /** Present if only a period is known. */
  readonly earliest?: Date;
  /** Whether it is the time of the call in the audit log. */
  readonly isExact?: boolean;
}

/** What a revision has done with a key. */
export interface KeyChange {
  readonly key: Key;
  readonly revision: number;
  readonly kind: 'created' | 'changed' | 'deleted';
  /** Of the value, in bytes. */
  readonly size: number;
  /** The first bytes of the value, one character for each. */
  readonly start: string;
  /** When it was made, if its source knows that. */
  readonly time?: WrittenTime;
}

/** A response of a watch, or a part of one. */
export interface Watched {
  readonly changes: readonly KeyChange[];
  /** The revision with which the server has answered a request for progress. */
  readonly progress?: number;
  /** The oldest revision that can be read, if the watch has needed an earlier one. */
  readonly compacted?: number;
}

/** The cluster. All reads must be linearizable. Methods reject with the errors of their transport, which are passed on. */
export interface Store {
  limits(): Promise<StoreLimits>;
  /** Must return the first `limit` keys from `from` to before `end`, in order. */
  range(from: Key, end: Key, options: ReadKeysOptions & { readonly limit: number }): Promise<StoredPage>;
  /** Must return those of the keys that exist, read in one transaction. */
  read(keys: readonly Key[], options?: ReadKeysOptions): Promise<readonly StoredKey[]>;
  /** @param id  hexadecimal */
  hasLease(id: string): Promise<boolean>;
  /**
   * Must apply all operations, or none if a condition fails. Must not repeat a request that may have arrived.
   *
   * @returns the revision after the operations; `undefined` if a condition has failed
   */
  write(transaction: Transaction): Promise<number | undefined>;
  /** Must watch a range from a revision on, and keep requesting progress, until the caller leaves the loop. */
  watch(range: KeyRange, first: number, signal?: AbortSignal): AsyncIterable<Watched>;
  /** Must be false if the server may report progress before it has sent all earlier events. Default: true. */
  hasExactProgress?(): Promise<boolean>;
}
