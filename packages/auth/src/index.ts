/**
 * Authentication and authorization on ranges of keys. {@link AuthState} has users, roles and permissions and checks them;
 * {@link Authenticator} verifies passwords. Implementations of passwords and tokens for Node are in `@kontiki/auth/node`.
 *
 * @packageDocumentation
 */

export { WrongPasswords } from './adapters/wrong-passwords.js';
export { AuthState, ROOT } from './auth-state.js';
export type { BackoffOptions } from './backoff.js';
export type { Credential, HashOptions } from './check-arguments.js';
export { Authenticator, type AuthenticatorOptions } from './driver/authenticator.js';
export { AuthError, type AuthErrorCode } from './errors.js';
export type { Passwords } from './passwords.js';
export type { AuthStore } from './store.js';
export type { Tokens } from './tokens.js';
export type { Access, AuthContent, Identity, Key, KeyRange, Permission, Role, User } from './types.js';
