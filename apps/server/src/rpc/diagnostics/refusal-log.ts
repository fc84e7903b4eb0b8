import { AuthError } from '@kontiki/auth';
import { errors } from '@kontiki/proto';
import { RequestError } from '@kontiki/rules';
import type { Clock, Logger } from '@kontiki/std';
import { type Condition, PrefixQuotaError } from '../../errors.js';

const INTERVAL_MS = 10_000;
const MAX_DENIED_USERS = 8;

type Reason = Condition | NonNullable<AuthError['reason']> | 'prefix-quota' | 'too-many-pings';

/** The reasons that a setting causes, and the setting. */
const CAUSES: Readonly<Partial<Record<Reason, string>>> = {
  RequestTooLarge: 'it exceeds max-request-bytes',
  TooManyOps: 'it exceeds max-txn-ops',
  RequestTooManyRequests: 'the member is overloaded, or a rate limit is reached',
  TooManyLearners: 'it exceeds max-learners',
  'repeated-password': 'the client repeats a wrong user name or password',
  'logins-throttled': 'logins from its address are throttled after many different wrong passwords',
  'too-many-pending-logins': 'too many logins are waiting for a password check',
  'other-signing-key': 'its token has the signature of another JWT key than that of auth-token',
  'other-sign-method': 'its token has another sign-method than that of auth-token',
  'no-private-key': 'auth-token has no priv-key, so this member cannot log users in',
  'prefix-quota': 'it exceeds a prefix quota',
  'too-many-pings': 'the client pings more often than grpc-keepalive-min-time allows, and is disconnected',
};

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

  record(error: unknown, method: string, remote: string, user?: string): void {
    const reason = reasonOf(error);
    if (reason === 'PermissionDenied') this.#recordDenial(method, remote, user);
    else if (reason !== undefined) this.#recordRefusal(reason, method, remote);
  }

  recordTooManyPings(remote: string): void {
    this.#recordRefusal('too-many-pings', 'PING', remote);
  }

  #recordRefusal(reason: Reason, method: string, remote: string): void {
    const cause = CAUSES[reason];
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

function reasonOf(error: unknown): Reason | undefined {
  if (error instanceof AuthError) return error.code === 'DENIED' ? 'PermissionDenied' : error.reason;
  if (error instanceof RequestError) return error.condition;
  if (error instanceof PrefixQuotaError) return 'prefix-quota';
  // An error that is passed on from another member has only etcd's text.
  return error instanceof Error ? errors.rpcErrorOf(error.message)?.name : undefined;
}
