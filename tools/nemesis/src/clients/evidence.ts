/**
 * What programs with `@kontiki/client` observed and what the cluster reports, as plain data: the only input of the
 * checks.
 */
import type { WatchTrace } from '@kontiki/sim';
import type { Commit, Snapshot } from '../check/index.js';

/**
 * The outcome of a write: acknowledged (with `revision`, if the response has it), refused with a definite error, or
 * `MAYBE_APPLIED`.
 */
export type Outcome =
  | { readonly kind: 'acked'; readonly revision?: number }
  | { readonly kind: 'refused'; readonly code: string }
  | { readonly kind: 'unknown' };

/** A write. Every value is written only once. */
export interface SeenWrite {
  readonly puts: readonly { readonly key: string; readonly value: string }[];
  /** The keys that it deletes: if acknowledged, those that existed. */
  readonly deletes: readonly string[];
  readonly outcome: Outcome;
  /** Whether it is repeated when its outcome is unknown. */
  readonly isRepeated?: boolean;
}

/** The keys that a read, replica or event showed, each with its entry as text. */
export interface ObservedKeys {
  readonly by: string;
  readonly prefix: string;
  readonly revision: number;
  /** The minimum revision. */
  readonly atLeast: number;
  readonly entries: ReadonlyMap<string, string>;
}

/** A watch that ended because revisions it had not received yet were compacted. */
export interface CompactionGap {
  readonly by: string;
  /** The first revision it had not received. */
  readonly next: number;
  /** The oldest available revision in the error; undefined if it has none. */
  readonly compactRevision: number | undefined;
  /** The latest revision for which a compaction was requested. */
  readonly asked: number;
}

/** An increment of a counter; every amount is unique. */
export interface Addition {
  readonly counter: string;
  readonly by: number;
  readonly outcome: { readonly kind: 'acked'; readonly sum: number } | Exclude<Outcome, { kind: 'acked' }>;
}

/** A key on which a client relied because its lease kept it. Times are milliseconds of one clock. */
export interface HoldInterval {
  readonly by: string;
  readonly key: string;
  /** The revision at which the key was created: the fencing token. */
  readonly revision: number;
  /** When the client began to rely on it. */
  readonly fromMs: number;
  /** When its signal aborted or it was released. */
  readonly toMs: number;
  /** The lock, semaphore or election it belongs to; without one it is an ordinary key. */
  readonly line?: LockQueue;
}

/** The keys that wait for a lock, semaphore or election, oldest first. */
export interface LockQueue {
  readonly name: string;
  /** The number of holders at a time. */
  readonly permits: number;
}

/** A time in which the observing process was stalled. */
export interface Stall {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ClientsEvidence {
  /** All keys before the interval. */
  readonly base: Snapshot;
  /** Every change since, from a watch that does not use the client library. */
  readonly log: readonly Commit[];
  /** When the observing process received a revision. */
  readonly heardMs: ReadonlyMap<number, number>;
  /** All keys at the end, from a read. */
  readonly end: Snapshot;
  readonly writes: readonly SeenWrite[];
  readonly views: readonly ObservedKeys[];
  readonly watches: readonly WatchTrace[];
  readonly gaps: readonly CompactionGap[];
  readonly additions: readonly Addition[];
  readonly reliances: readonly HoldInterval[];
  readonly stalls: readonly Stall[];
}
