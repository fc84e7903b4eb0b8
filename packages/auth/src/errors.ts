/**
 * Management:
 * - `ROOT_USER_MISSING`, `ROOT_ROLE_MISSING`: auth cannot be enabled without an administrator.
 * - `USER_EXISTS`, `USER_NOT_FOUND`, `USER_EMPTY`: the user name is in use, unknown or empty.
 * - `ROLE_EXISTS`, `ROLE_NOT_FOUND`, `ROLE_EMPTY`: the role name is in use, unknown or empty.
 * - `ROLE_NOT_GRANTED`, `PERMISSION_NOT_GRANTED`: there is nothing to revoke.
 * - `INVALID_MANAGEMENT`: the change would lock out root, or the permission contains no key.
 *
 * Authentication:
 * - `NOT_ENABLED`: auth is disabled.
 * - `AUTHENTICATION_FAILED`: unknown user or wrong password; deliberately not distinguished.
 * - `INVALID_TOKEN`: unknown, expired, revoked or forged.
 * - `TRY_LATER`: too many failed or pending attempts.
 *
 * Authorization:
 * - `ANONYMOUS`: the caller is not authenticated.
 * - `OLD_REVISION`: users or roles have changed since the caller was authenticated; it must authenticate again.
 * - `DENIED`: the user does not have the permission.
 */
export type AuthErrorCode =
  | 'ROOT_USER_MISSING'
  | 'ROOT_ROLE_MISSING'
  | 'USER_EXISTS'
  | 'USER_NOT_FOUND'
  | 'USER_EMPTY'
  | 'ROLE_EXISTS'
  | 'ROLE_NOT_FOUND'
  | 'ROLE_EMPTY'
  | 'ROLE_NOT_GRANTED'
  | 'PERMISSION_NOT_GRANTED'
  | 'INVALID_MANAGEMENT'
  | 'NOT_ENABLED'
  | 'AUTHENTICATION_FAILED'
  | 'INVALID_TOKEN'
  | 'TRY_LATER'
  | 'ANONYMOUS'
  | 'OLD_REVISION'
  | 'DENIED';

/** Tells errors with the same code apart, for the server's log. It is not public. */
type AuthErrorReason =
  | 'repeated-password'
  | 'logins-throttled'
  | 'too-many-pending-logins'
  | 'other-signing-key'
  | 'other-sign-method'
  | 'no-private-key';

export class AuthError extends Error {
  override readonly name = 'AuthError';
  /** @internal */
  declare readonly reason?: AuthErrorReason;

  constructor(
    readonly code: AuthErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

export function withReason(reason: AuthErrorReason, error: AuthError): AuthError {
  return Object.defineProperty(error, 'reason', { value: reason });
}
