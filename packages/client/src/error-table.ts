import { errors } from '@kontiki/proto';
import { type EtcdError, type EtcdErrorCode, isEtcdError } from './errors.js';

/**
 * What a failure means for the call:
 * - `refused`: it had no effect, and may succeed soon on this or another server
 * - `stale-token`: it had no effect, because the token is invalid
 * - `lost`: its effect is unknown
 * - `answered`: an immediate retry would fail in the same way
 */
export type Outcome = 'refused' | 'stale-token' | 'lost' | 'answered';

/** Failures that are handled alike. They are matched by name, then by text, then by gRPC status. */
export interface ErrorClass {
  readonly code: EtcdErrorCode;
  /** Default: `answered`. */
  readonly outcome?: Outcome;
  /** It can end without a change to the program, so recipes wait for that. */
  readonly isTransient?: true;
  readonly names?: readonly errors.ErrorName[];
  /** Beginnings of messages that etcd does not define. */
  readonly texts?: readonly string[];
  readonly statuses?: readonly errors.GrpcCodeName[];
}

const REFUSED = { outcome: 'refused', isTransient: true } as const;
const LOST = { outcome: 'lost', isTransient: true } as const;
const UNKNOWN: ErrorClass = { code: 'INTERNAL', statuses: ['Unknown'] };

/** Classifies every failure of a call or stream. */
export const ERROR_TABLE: readonly ErrorClass[] = [
  { code: 'NO_LEADER', ...REFUSED, names: ['NoLeader'] },
  { code: 'TOO_MANY_REQUESTS', ...REFUSED, names: ['RequestTooManyRequests'], texts: ['grpc: too many'] },
  {
    code: 'UNAVAILABLE',
    ...REFUSED,
    names: ['ProposalDropped'],
    texts: ['etcdserver: this member does not serve clients yet'],
  },
  { code: 'FAILED_PRECONDITION', ...REFUSED, names: ['NotCapable', 'NotSupportedForLearner'] },
  { code: 'UNAUTHENTICATED', outcome: 'stale-token', names: ['InvalidAuthToken', 'AuthOldRevision', 'UserEmpty'] },
  // `CANCELED` is reserved for the caller's signal. Servers and proxies cancel calls when they stop.
  {
    code: 'UNAVAILABLE',
    ...LOST,
    names: ['RequestCancelled', 'NotPrimaryLessor'],
    statuses: ['Unavailable', 'Canceled'],
  },
  // ENHANCE_YOUR_CALM, as the built-in transport and grpc-js report it.
  { code: 'UNAVAILABLE', ...LOST, texts: ['the server reset the call (HTTP/2 error 11)', 'Bandwidth exhausted'] },
  { code: 'DEADLINE_EXCEEDED', ...LOST, statuses: ['DeadlineExceeded'] },
  { code: 'INTERNAL', ...LOST, statuses: ['Internal'] },
  // Only administrative methods return it, before they do anything.
  { code: 'UNAVAILABLE', isTransient: true, names: ['Unhealthy'] },
  { code: 'NO_SPACE', isTransient: true, names: ['NoSpace'] },
  { code: 'TOO_LARGE', isTransient: true, texts: ['the member is at its memory budget:'] },
  { code: 'FAILED_PRECONDITION', isTransient: true, texts: ['prefix quota exceeded:', 'too many leases or watches:'] },
  { code: 'CORRUPT', isTransient: true, statuses: ['DataLoss'] },
  { code: 'ALREADY_EXISTS', names: ['LeaseExist', 'MemberExist', 'PeerURLExist'], statuses: ['AlreadyExists'] },
  { code: 'ALREADY_EXISTS', names: ['UserAlreadyExist', 'RoleAlreadyExist'] },
  { code: 'AUTH_NOT_ENABLED', names: ['AuthNotEnabled'] },
  { code: 'COMPACTED', names: ['Compacted'] },
  { code: 'FAILED_PRECONDITION', names: ['MemberNotEnoughStarted'], statuses: ['FailedPrecondition', 'Aborted'] },
  { code: 'FUTURE_REVISION', names: ['FutureRev'] },
  { code: 'INVALID_ARGUMENT', names: ['PasswordTooLong'], statuses: ['InvalidArgument', 'OutOfRange'] },
  { code: 'KEY_NOT_FOUND', names: ['KeyNotFound'] },
  { code: 'LEASE_NOT_FOUND', names: ['LeaseNotFound'] },
  {
    code: 'NOT_FOUND',
    names: ['UserNotFound', 'RoleNotFound', 'RoleNotGranted', 'PermissionNotGranted'],
    statuses: ['NotFound'],
  },
  { code: 'PERMISSION_DENIED', statuses: ['PermissionDenied'] },
  { code: 'TOO_LARGE', names: ['RequestTooLarge'], statuses: ['ResourceExhausted'] },
  { code: 'UNAUTHENTICATED', names: ['AuthFailed', 'NoPasswordUser'], statuses: ['Unauthenticated'] },
  { code: 'UNIMPLEMENTED', statuses: ['Unimplemented'] },
  UNKNOWN,
];

/** The text of an etcd error overrides its status, because etcd's gRPC proxy sends all of them as Unknown. */
export function classify(grpcCode: number, message: string): ErrorClass {
  const known = errors.rpcErrorOf(message);
  const status = errors.codeName(known?.code ?? grpcCode) as errors.GrpcCodeName;
  return (
    (known && ERROR_TABLE.find(({ names }) => names?.includes(known.name))) ??
    ERROR_TABLE.find(({ texts }) => texts?.some((text) => message.startsWith(text))) ??
    ERROR_TABLE.find(({ statuses }) => statuses?.includes(status)) ??
    UNKNOWN
  );
}

export function codeOf(grpcCode: number, message: string): EtcdErrorCode {
  return classify(grpcCode, message).code;
}

/** Whether an idempotent call that has failed in this way is worth repeating later. */
export function isTransient(error: unknown): error is EtcdError {
  if (!isEtcdError(error)) return false;
  return error.retryable || error.code === 'MAYBE_APPLIED' || classOf(error)?.isTransient === true;
}

/** Whether time or an operator may end the error. That holds for all but those that the program has asked for. */
export function isRepairable(error: unknown): error is EtcdError {
  return isEtcdError(error) && error.code !== 'CLOSED' && error.code !== 'CANCELED';
}

/** Whether a transient error may last until an operator acts: an alarm, or a member without memory. */
export function needsOperator(error: EtcdError): boolean {
  const found = classOf(error);
  return found?.isTransient === true && found.outcome === undefined && !error.retryable;
}

/** Whether a write may have had its effect. etcd applies the write that raises the alarm NOSPACE. */
export function mayBeApplied({ code }: EtcdError): boolean {
  return code === 'MAYBE_APPLIED' || code === 'NO_SPACE';
}

/** `undefined` for errors that the client itself has raised. */
function classOf({ code, grpcCode, message }: EtcdError): ErrorClass | undefined {
  const found = grpcCode === undefined ? undefined : classify(grpcCode, message);
  return found?.code === code ? found : undefined;
}
