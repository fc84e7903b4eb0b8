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

export function misconfigured(obstacle: string, failure: Failure, endpoint: string, attempts: number): EtcdError {
  return toError({ ...failure, message: obstacle }, 'MISCONFIGURED', endpoint, attempts);
}

export function toError(failure: Failure, code: EtcdErrorCode, endpoint: string, attempts: number): EtcdError {
  const { grpcCode, message } = failure;
  const text = code === 'MAYBE_APPLIED' ? `the write may have been applied, or not: ${message}` : message;
  return new EtcdError(code, text, { grpcCode, endpoint, attempts, cause: (failure as { cause?: unknown }).cause });
}
