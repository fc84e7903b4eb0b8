import { errors } from '@kontiki/proto';
import { codeOf } from './error-table.js';
import { EtcdError, type EtcdErrorCode, isEtcdError } from './errors.js';
import type { Failure } from './policy/retry.js';
import type { TransportFailure } from './transport.js';

/** Whether the error would be the same for every server and at any time. */
export function isFinal(error: EtcdError): boolean {
  return isEtcdError(
    error,
    'CLOSED',
    'INVALID_ARGUMENT',
    'MISCONFIGURED',
    'PERMISSION_DENIED',
    'UNAUTHENTICATED',
    'UNIMPLEMENTED',
  );
}

export function closed(): EtcdError {
  return new EtcdError('CLOSED', 'the client is closed');
}

/** Accepts any value, in case a transport throws something else than a {@link TransportFailure}. */
export function toFailure(error: unknown): Failure & { readonly cause: unknown } {
  const { grpcCode = 14, unsent = false, message = String(error) } = error as Partial<TransportFailure>;
  return { grpcCode, notProcessed: unsent, message, cause: error };
}

/** etcd resets a call at its deadline, which may arrive before the client's own timer fires. */
export function atDeadline(failure: Failure): Failure {
  const { code, message } = errors.etcdErrors.ContextDeadlineExceeded;
  return failure.grpcCode === errors.GrpcCode.Canceled ? { ...failure, grpcCode: code, message } : failure;
}

export function misconfigured(obstacle: string, failure: Failure, endpoint: string, attempts: number): EtcdError {
  return toError({ ...failure, message: obstacle }, 'MISCONFIGURED', endpoint, attempts);
}

export function toError(failure: Failure, code: EtcdErrorCode, endpoint: string, attempts: number): EtcdError {
  const { grpcCode, message } = failure;
  const text = code === 'MAYBE_APPLIED' ? `the write may have been applied, or not: ${message}` : message;
  return new EtcdError(code, text, { grpcCode, endpoint, attempts, cause: (failure as { cause?: unknown }).cause });
}

/** A failed attempt, and where it was made. */
export interface FailedAttempt {
  readonly failure: Failure;
  readonly endpoint: string;
}

/** For a server that was never reached, but has not refused the connection. */
const NEVER_ANSWERED =
  'has never answered: it is starting or hangs, a firewall drops what is sent, or another program has the port';

/** Such a failure says nothing about the cause: the call may have had a millisecond left. */
export function isTimeout({ grpcCode, message }: Failure): boolean {
  return codeOf(grpcCode, message) === 'DEADLINE_EXCEEDED';
}

/**
 * The error of a call that is not tried again.
 *
 * @param last     `isReached`: its server has got a call at some time
 * @param earlier  the latest attempt that failed otherwise than by a timeout
 */
export function finalError(
  last: FailedAttempt & { readonly isReached: boolean },
  earlier: FailedAttempt | undefined,
  code: EtcdErrorCode,
  attempts: number,
): EtcdError {
  const { failure, endpoint } = last;
  if (!isTimeout(failure)) return toError(failure, code, endpoint, attempts);
  if (earlier !== undefined && failure.notProcessed) {
    return toError(
      earlier.failure,
      codeOf(earlier.failure.grpcCode, earlier.failure.message),
      earlier.endpoint,
      attempts,
    );
  }
  const text = failure.notProcessed && !last.isReached ? `${endpoint} ${NEVER_ANSWERED}` : failure.message;
  return toError(
    { ...failure, message: withEarlier(lookupProblem(failure) ?? text, earlier) },
    code,
    endpoint,
    attempts,
  );
}

/** The transport's explanation, if the call timed out while the host name was being resolved. */
function lookupProblem(failure: Failure & { readonly cause?: unknown }): string | undefined {
  const { cause } = (failure.cause ?? {}) as { readonly cause?: Error & { readonly code?: string } };
  return cause?.code === 'EAI_AGAIN' ? `${cause.message}: check the name and the name servers` : undefined;
}

export function withEarlier(message: string, earlier: FailedAttempt | undefined): string {
  return earlier === undefined
    ? message
    : `${message}; before that, at ${earlier.endpoint}: ${earlier.failure.message}`;
}
