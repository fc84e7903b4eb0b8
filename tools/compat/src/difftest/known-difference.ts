import type { Answer } from './answer.js';
import type { Operation, Revision } from './operation.js';

/** Information for a comparison in addition to the responses. */
export interface Circumstances {
  /** The value of a relative revision when the operation was sent. */
  resolve(revision: Revision): bigint;
  /** Seconds between the last restarts of the servers, from which both restart the TTL of leases. */
  readonly restartsApart: number;
}

/** An operation with the responses of both servers. */
export interface ComparedAnswers extends Circumstances {
  readonly operation: Operation;
  /** Of etcd, the reference server. */
  readonly left: Answer;
  /** Of the server under test. */
  readonly right: Answer;
}

export interface KnownDifference {
  readonly name: string;
  readonly reason: string;
  /** Returns both responses without the permitted difference; undefined if it does not apply. */
  normalize(of: ComparedAnswers): { readonly left: Answer; readonly right: Answer } | undefined;
}
