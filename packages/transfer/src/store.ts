import type { Key } from './bytes.js';

export interface StoredKey {
  readonly key: Key;
  /** One character per byte. */
  readonly value: string;
  readonly modRevision: number;
  /** Hexadecimal; empty without a lease. */
  readonly lease: string;
}

export interface StoredPage {
  readonly kvs: readonly StoredKey[];
  /** Whether the range has further keys. */
  readonly hasMore: boolean;
  /** The current revision of the store. */
  readonly revision: number;
}

/** A put that takes place only if the key has `expected` as its modification revision; 0 if it does not exist. */
export interface Put {
  readonly key: Key;
  readonly value: string;
  readonly expected: number;
}

/** What is `undefined` is not known: etcd's default is assumed, or no limit. */
export interface StoreLimits {
  readonly maxRequestBytes: number | undefined;
  readonly maxTxnOps: number | undefined;
  /** What is left of the quota. */
  readonly freeBytes: number | undefined;
  /** Whether there may be keys that the user cannot write. */
  readonly isRestricted: boolean;
}

/** The cluster. Methods reject with the errors of their transport, which are passed on. */
export interface Store {
  limits(): Promise<StoreLimits>;
  /** Must return the first `limit` keys from `from` to before `end`, in order. Revision 0 is the current one. */
  range(from: Key, end: Key, options: { readonly revision: number; readonly limit: number }): Promise<StoredPage>;
  /** Must return those of the keys that exist, read in one linearizable transaction. */
  read(keys: readonly Key[]): Promise<readonly StoredKey[]>;
  /**
   * Must apply all puts in one transaction, or none if a condition fails. Must keep the lease of an existing key, and
   * must not repeat a request that may have arrived.
   *
   * @returns whether they were applied
   */
  write(puts: readonly Put[]): Promise<boolean>;
}
