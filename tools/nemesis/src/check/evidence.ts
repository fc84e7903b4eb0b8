/** What a run observed, as plain data. It is the only input of the checks, so tests can write it by hand. */
import type { WatchTrace } from '@kontiki/sim';
import type { Change, Entry, Write } from './store.js';

/**
 * A write and what is known about it. Times are of one clock, in any unit; `returnedAt` of an unknown outcome is
 * infinite, because the write may still happen.
 */
export interface Attempt {
  readonly write: Write;
  readonly calledAt: number;
  readonly returnedAt: number;
  /**
   * `acked`: acknowledged with that header revision; `changed` says whether it made that revision, if the response
   * tells (a revocation's does not). `unknown`: there was no response. `refused`: a definite error; the write must not
   * have happened.
   */
  readonly outcome:
    | { readonly kind: 'acked'; readonly revision: number; readonly changed?: boolean }
    | { readonly kind: 'unknown' }
    | { readonly kind: 'refused' };
}

/** A linearizable read of one key or of a prefix. */
export interface Read {
  /** Who has read, for messages. */
  readonly by?: string;
  readonly calledAt: number;
  readonly returnedAt: number;
  /** The header revision. */
  readonly revision: number;
  readonly prefix: string;
  readonly single: boolean;
  readonly entries: ReadonlyMap<string, Entry>;
}

/** All keys as of a past revision, read afterwards. */
export interface Snapshot {
  readonly revision: number;
  readonly entries: ReadonlyMap<string, Entry>;
}

/** All changes of one revision, in order. */
export interface Commit {
  readonly revision: number;
  readonly changes: readonly Change[];
}

export interface HashReading {
  readonly revision: number;
  readonly compactRevision: number;
  readonly hash: number;
}

/** A granted lease and the server's response about it after a restart. */
export interface LeaseReading {
  readonly id: bigint;
  readonly grantedTtl: number;
  /** -1: the lease does not exist. */
  readonly ttl: number;
  /** The attached keys, sorted; read at `revision`. */
  readonly keys: readonly string[];
  readonly revision: number;
  readonly expectedTtl: number;
  /** `acked`: must exist; `revoked`: must not exist; `maybe`: the outcome of the last grant or revoke is unknown. */
  readonly status: 'acked' | 'revoked' | 'maybe';
}

/** The first response after a restart. */
export interface Restart {
  readonly revision: number;
  /** The highest revision observed before. */
  readonly highestSeen: number;
}

/** The calls of clients, and the history that must explain their results. */
export interface HistoryEvidence {
  readonly attempts: readonly Attempt[];
  readonly reads: readonly Read[];
  /** Serializable reads: each must be the state at its revision, which may be old. */
  readonly serializable?: readonly Omit<Read, 'calledAt' | 'returnedAt'>[];
  /** All keys before the history begins, and their revision; default: none, at revision 1. */
  readonly base?: Snapshot;
  /** The history as the server reports it at the end, from the revision after `base` on. */
  readonly log: readonly Commit[];
  readonly snapshots: readonly Snapshot[];
}

/** What a single server has shown over its restarts. */
export interface Evidence extends HistoryEvidence {
  readonly watchers: readonly WatchTrace[];
  readonly hashes: readonly HashReading[];
  readonly leases: readonly LeaseReading[];
  readonly restarts: readonly Restart[];
}

/** A guarantee that was not kept. */
export interface Violation {
  readonly rule: string;
  readonly text: string;
}
