import type { Identity } from './types.js';

/** The port for tokens, which callers send instead of a password. */
export interface Tokens {
  /**
   * Returns the user of a token, and the auth revision at which it was authenticated: the current one if tokens of changed users
   * are revoked. Synchronous if possible.
   * @param connection an object that stands for the caller's connection. The token may be kept as long as this is, to recognize it sooner
   * @throws AuthError INVALID_TOKEN
   */
  identify(token: string, currentRevision: number, connection?: object): Identity | Promise<Identity>;
}
