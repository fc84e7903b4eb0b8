import { rpc } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import { check, type KindsOf, NAME, required, secret, TEXT } from '../arguments.js';
import { EtcdError, isEtcdError } from '../errors.js';

/** Username and password. A password function is called for each authentication, so that the password can change. */
export interface Credentials {
  readonly username: string;
  /** The password, or a function that returns it. */
  readonly password: string | (() => string | Promise<string>);
  /** A token from an earlier authentication, or a JWT. Used until the server rejects it. */
  readonly token?: string | undefined;
}

const PASSWORD = secret({ ...TEXT, description: 'a string, or a function that returns one' });
export const CREDENTIALS: KindsOf<Credentials> = {
  username: required(NAME),
  password: required({ ...PASSWORD, accepts: (value) => TEXT.accepts(value) || typeof value === 'function' }),
  token: secret(TEXT),
};

/** Longest time until a background task tries a rejected password again. */
const MAX_LOGIN_PAUSE_MS = 300_000;

/** The authentication token of a client. Concurrent calls with a stale token cause one renewal. */
export class Token {
  readonly #credentials: Credentials;
  readonly #authenticate: (message: Uint8Array) => Promise<Uint8Array>;
  readonly #clock: Clock;
  /** The password of the latest logins, if the server has rejected it. */
  #rejected: { readonly password: string; readonly firstMs: number; readonly lastMs: number } | undefined;
  #value: string | undefined;
  #renewal: Promise<void> | undefined;

  /** @param authenticate  makes the Authenticate call */
  constructor(credentials: Credentials, clock: Clock, authenticate: (message: Uint8Array) => Promise<Uint8Array>) {
    this.#credentials = credentials;
    this.#clock = clock;
    this.#value = credentials.token;
    this.#authenticate = authenticate;
  }

  /** `undefined` before the first renewal; empty if the server has authentication disabled. */
  get value(): string | undefined {
    return this.#value;
  }

  /** Obtains a new token, unless `stale` has been replaced already. */
  renew(stale: string | undefined): Promise<void> {
    if (this.#value !== stale) return Promise.resolve();
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal;
  }

  /**
   * Whether a background task should try to log in: at once with a new password, and ever more rarely with a rejected
   * one. Failed logins make a member throttle their address, and so the other programs of this machine too.
   */
  async isLoginDue(): Promise<boolean> {
    if (this.#rejected === undefined) return true;
    const { password: rejected, firstMs, lastMs } = this.#rejected;
    if (this.#clock.monotonic() - lastMs >= Math.min((lastMs - firstMs) / 2, MAX_LOGIN_PAUSE_MS)) return true;
    const { password } = this.#credentials;
    // If the function fails, the login reports that.
    return typeof password !== 'string' && (await readPassword(password).catch(() => undefined)) !== rejected;
  }

  async #renew(): Promise<void> {
    const { username, password } = this.#credentials;
    const request = {
      name: username,
      password: typeof password === 'string' ? password : await readPassword(password),
    };
    try {
      this.#value = rpc.AuthenticateResponse.decode(
        await this.#authenticate(rpc.AuthenticateRequest.encode(request).finish()),
      ).token;
    } catch (error) {
      if (isEtcdError(error, 'UNAUTHENTICATED')) {
        const lastMs = this.#clock.monotonic();
        const firstMs = this.#rejected?.password === request.password ? this.#rejected.firstMs : lastMs;
        this.#rejected = { password: request.password, firstMs, lastMs };
      }
      if (!isEtcdError(error, 'AUTH_NOT_ENABLED')) throw error;
      this.#value = '';
    }
    this.#rejected = undefined;
  }
}

/** @throws EtcdError `UNAUTHENTICATED` if the function fails */
async function readPassword(password: () => string | Promise<string>): Promise<string> {
  let value: string;
  try {
    value = await password();
  } catch (cause) {
    const message = `auth.password has failed: ${cause instanceof Error ? cause.message : String(cause)}`;
    throw new EtcdError('UNAUTHENTICATED', message, { cause });
  }
  check('what auth.password returns', value, PASSWORD);
  return value;
}
