import { errors } from '@kontiki/proto';
import { classify, codeOf, type Outcome } from '../error-table.js';
import type { EtcdErrorCode } from '../errors.js';

/** A failed attempt. */
export interface Failure {
  readonly grpcCode: number;
  /** The server's text, which identifies etcd's errors. */
  readonly message: string;
  /** The call was never sent, or the server reported that it did not process it. */
  readonly notProcessed: boolean;
}

export function outcomeOf({ grpcCode, message, notProcessed }: Failure): Outcome {
  const { outcome = 'answered' } = classify(grpcCode, message);
  return notProcessed && outcome !== 'stale-token' ? 'refused' : outcome;
}

/** Delays between attempts. */
export interface Backoff {
  /** Maximum of the first delay. Doubles with each further one. */
  readonly baseMs: number;
  readonly maxMs: number;
}

/**
 * A random delay up to an exponentially growing maximum, so that clients do not retry simultaneously.
 *
 * @param failures  so far, at least one
 * @param chance    0 ≤ chance < 1
 */
export function waitMs({ baseMs, maxMs }: Backoff, failures: number, chance: number): number {
  return Math.min(maxMs, baseMs * 2 ** Math.min(failures - 1, 30)) * chance;
}

/** State of a call after a failed attempt. */
export interface FailedCall {
  /** The method is idempotent. */
  readonly isRepeatable: boolean;
  /** Attempts so far. */
  readonly attempts: number;
  readonly attemptsMax: number;
  /** Number of endpoints that may be used. */
  readonly endpoints: number;
  /** Remaining time. */
  readonly leftMs: number;
}

/** Retry after a delay, renew the token and retry, or fail with a code. */
export type Decision =
  | { readonly kind: 'again'; readonly delayMs: number }
  | { readonly kind: 'renew-token' }
  | { readonly kind: 'over'; readonly code: EtcdErrorCode };

/** Never retries a write that may have been applied. */
export function decideRetry(failure: Failure, call: FailedCall, backoff: Backoff, chance: number): Decision {
  const outcome = outcomeOf(failure);
  if (outcome === 'stale-token') return { kind: 'renew-token' };
  if (outcome === 'lost' && !call.isRepeatable) return { kind: 'over', code: 'MAYBE_APPLIED' };
  // Each endpoint is tried once before there is a delay.
  const rounds = Math.floor(call.attempts / call.endpoints);
  const delayMs = call.attempts % call.endpoints === 0 ? waitMs(backoff, rounds, chance) : 0;
  const hasOnlyLearner = call.endpoints === 1 && failure.message === errors.etcdErrors.NotSupportedForLearner.message;
  if (outcome === 'answered' || hasOnlyLearner || call.attempts >= call.attemptsMax || delayMs >= call.leftMs) {
    return { kind: 'over', code: codeOf(failure.grpcCode, failure.message) };
  }
  return { kind: 'again', delayMs };
}
