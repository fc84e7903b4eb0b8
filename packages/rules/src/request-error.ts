import { AuthError, type AuthErrorCode } from '@kontiki/auth';
import { LeaseError, type LeaseErrorCode } from '@kontiki/lease';
import { MvccError, type MvccErrorCode } from '@kontiki/mvcc';
import { errors } from '@kontiki/proto';
import { messageOf } from '@kontiki/std';

/** The name of an error in the table of `@kontiki/proto`, which has its code and text. */
export type Condition = errors.ErrorName;

/** A rejected request. */
export class RequestError extends Error {
  override readonly name: string = 'Refusal';

  constructor(
    readonly condition: Condition,
    options?: ErrorOptions,
  ) {
    super(condition, options);
  }
}

const MVCC: Partial<Record<MvccErrorCode, Condition>> = {
  COMPACTED: 'Compacted',
  FUTURE_REVISION: 'FutureRev',
  KEY_NOT_FOUND: 'KeyNotFound',
  LEASE_NOT_FOUND: 'LeaseNotFound',
  CLOSED: 'Stopped',
};

const LEASE: Partial<Record<LeaseErrorCode, Condition>> = {
  NOT_FOUND: 'LeaseNotFound',
  INVALID_ID: 'LeaseNotFound',
  EXISTS: 'LeaseExist',
  TTL_TOO_LARGE: 'LeaseTTLTooLarge',
  NOT_PRIMARY: 'NotPrimaryLessor',
};

const AUTH: Readonly<Record<AuthErrorCode, Condition>> = {
  ROOT_USER_MISSING: 'RootUserNotExist',
  ROOT_ROLE_MISSING: 'RootRoleNotExist',
  USER_EXISTS: 'UserAlreadyExist',
  USER_NOT_FOUND: 'UserNotFound',
  USER_EMPTY: 'UserEmpty',
  ROLE_EXISTS: 'RoleAlreadyExist',
  ROLE_NOT_FOUND: 'RoleNotFound',
  ROLE_EMPTY: 'RoleEmpty',
  ROLE_NOT_GRANTED: 'RoleNotGranted',
  PERMISSION_NOT_GRANTED: 'PermissionNotGranted',
  INVALID_MANAGEMENT: 'InvalidAuthMgmt',
  NOT_ENABLED: 'AuthNotEnabled',
  AUTHENTICATION_FAILED: 'AuthFailed',
  INVALID_TOKEN: 'InvalidAuthToken',
  TRY_LATER: 'RequestTooManyRequests',
  ANONYMOUS: 'UserEmpty',
  OLD_REVISION: 'AuthOldRevision',
  DENIED: 'PermissionDenied',
};

/** The gRPC status of an error. Other errors than those of the tables become Unknown with their own text, as in etcd. */
export function statusOf(error: unknown): errors.RpcStatus {
  const condition = conditionOf(error);
  if (condition !== undefined) return errors.rpcError(condition);
  return { code: errors.GrpcCode.Unknown, message: messageOf(error) };
}

function conditionOf(error: unknown): Condition | undefined {
  if (error instanceof RequestError) return error.condition;
  if (error instanceof MvccError) return MVCC[error.code];
  if (error instanceof LeaseError) return LEASE[error.code];
  if (error instanceof AuthError) return AUTH[error.code];
  return undefined;
}
