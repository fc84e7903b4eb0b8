/**
 * What programs with `@kontiki/client` observed and what the cluster reports, as plain data: the only input of the
 * checks.
 */
import type { WatchTrace } from '@kontiki/sim';
import type { Attempt, Commit, Entry, Snapshot } from '../check/index.js';
import type { HoldInterval, Stall } from '../locks/check-holds.js';

/** The prefix of the keys of plain writes. */
export const WRITTEN = 'w/';

/** How a write has failed: with a definite error, or with `MAYBE_APPLIED`. */
export type Failure = { readonly kind: 'refused'; readonly code: string } | { readonly kind: 'unknown' };

/** The keys that a read, replica or event showed. */
export interface ObservedKeys {
  readonly by: string;
  readonly prefix: string;
  readonly revision: number;
  /** The minimum revision. */
  readonly atLeast: number;
  readonly entries: ReadonlyMap<string, Entry>;
}

/** A watch that ended because revisions it had not received yet were compacted. */
export interface CompactionGap {
  readonly by: string;
  /** The first revision it had not received. */
  readonly next: number;
  /** The oldest available revision in the error; undefined if it has none. */
  readonly compactRevision: number | undefined;
  /** The latest revision for which a compaction was requested. */
  readonly requestedCompaction: number;
}

/** An increment of a counter; every amount is unique. */
export interface Addition {
  readonly counter: string;
  readonly by: number;
  readonly outcome: { readonly kind: 'acked'; readonly sum: number } | Failure;
}

export interface ClientsEvidence {
  /** All keys before the interval. */
  readonly base: Snapshot;
  /** Every change since, from a watch that does not use the client library. */
  readonly log: readonly Commit[];
  /** When the observing process received a revision. */
  readonly receivedMs: ReadonlyMap<number, number>;
  /** All keys at the end, from a read. */
  readonly end: Snapshot;
  /** The writes of keys that no recipe writes. */
  readonly attempts: readonly Attempt[];
  /** The values that leaders have proclaimed with success. A proclamation may be written more than once. */
  readonly proclamations: readonly { readonly key: string; readonly value: string }[];
  readonly views: readonly ObservedKeys[];
  readonly watches: readonly WatchTrace[];
  readonly gaps: readonly CompactionGap[];
  readonly additions: readonly Addition[];
  readonly holds: readonly HoldInterval[];
  readonly stalls: readonly Stall[];
}
