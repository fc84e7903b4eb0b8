import { AuthError } from '@kontiki/auth';
import type { Clock, Logger } from '@kontiki/std';

const INTERVAL_MS = 10_000;
const MAX_DENIED_USERS = 8;

/** The message with which `Authenticator` refuses a wrong password that it has seen before. */
export const REPEATED_PASSWORD: RegExp = /^unknown user or wrong password, as before$/;

/** Errors that a setting causes, and the setting. */
const CAUSES: readonly (readonly [error: RegExp, cause: string])[] = [
  [/^etcdserver: request is too large/, 'it exceeds max-request-bytes'],
  [/^etcdserver: too many operations/, 'it exceeds max-txn-ops'],
  [/^etcdserver: too many requests/, 'the member is overloaded, or a rate limit is reached'],
  [REPEATED_PASSWORD, 'the client repeats a wrong user name or password'],
  [/^too many failed attempts/, 'logins from its address are throttled after many different wrong passwords'],
  [/^too many pending (?:attempts|password checks)/, 'too many logins are waiting for a password check'],
  [/^etcdserver: too many learner/, 'it exceeds max-learners'],
  [/^(?:etcdserver: )?prefix quota exceeded/, 'it exceeds a prefix quota'],
  [/^the token is invalid: signature/, 'its token has the signature of another JWT key than that of auth-token'],
  [/^the token is invalid: "alg"/, 'its token has another sign-method than that of auth-token'],
  [/^too_many_pings$/, 'the client pings more often than grpc-keepalive-min-time allows, and is disconnected'],
  [/^issuing tokens requires a private key/, 'auth-token has no priv-key, so this member cannot log users in'],
];

/** Warns of requests that fail because of a setting or a permission, which otherwise only the client would see. */
export class RefusalLog {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #logger: Pick<Logger, 'warn'>;
  /** By cause: when it may be logged again. */
  readonly #nextMs = new Map<string, number>();
  /** The users whose denied requests were logged in the current interval. */
  readonly #deniedUsers = new Set<string | undefined>();
  #deniedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Pick<Clock, 'monotonic'>, logger: Pick<Logger, 'warn'>) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** @param status  the text that the client gets, which does not tell why a token is invalid */
  record(error: unknown, status: string, method: string, remote: string, user?: string): void {
    if (status.startsWith('etcdserver: permission denied')) return this.#recordDenial(method, remote, user);
    const text = error instanceof AuthError ? error.message : status;
    const [, cause] = CAUSES.find(([pattern]) => pattern.test(text)) ?? [];
    if (cause === undefined) return;
    const nowMs = this.#clock.monotonic();
    if (nowMs < (this.#nextMs.get(cause) ?? nowMs)) return;
    this.#nextMs.set(cause, nowMs + INTERVAL_MS);
    this.#logger.warn(`refused a request: ${cause}`, { method, remote });
  }

  #recordDenial(method: string, remote: string, account: string | undefined): void {
    const nowMs = this.#clock.monotonic();
    if (nowMs >= this.#deniedUntilMs) {
      this.#deniedUsers.clear();
      this.#deniedUntilMs = nowMs + INTERVAL_MS;
    }
    if (this.#deniedUsers.has(account) || this.#deniedUsers.size >= MAX_DENIED_USERS) return;
    this.#deniedUsers.add(account);
    this.#logger.warn('denied a request: the user lacks the permission', { account, method, remote });
  }
}
