import { rpc } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import { toFailure } from '../call-errors.js';
import type { CallMetadata } from '../call-metadata.js';
import { isRepairable, type Outcome } from '../error-table.js';
import type { RetryEvents } from '../events/retry-events.js';
import type { History } from '../history/history.js';
import { PROBE } from '../history/history-probe.js';
import { outcomeOf } from '../policy/retry.js';
import type { Transport } from '../transport.js';
import type { Token } from './token.js';

/** A request without a response for this long is a reason to check its token. */
export const SILENCE_MS = 1_000;
const CHECK_INTERVAL_MS = 5_000;
/** A member that lags behind ignores new tokens too. */
const LOGIN_INTERVAL_MS = 30_000;

interface Context {
  readonly options: { readonly clock: Clock };
  readonly history: History;
  readonly retries: RetryEvents;
}

/**
 * Replaces a token that a server neither accepts nor rejects. etcd holds a request until it has applied the Raft index
 * in its token, which a restored cluster may never reach.
 *
 * Logins are expensive, so a timeout alone causes none: the member must answer a local read without the token, but not
 * with it. Calls use the old token until there is a new one.
 */
export class TokenCheck {
  readonly #token: Token;
  readonly #metadata: CallMetadata;
  readonly #context: Context;
  #nextMs: number = Number.NEGATIVE_INFINITY;

  constructor(token: Token, metadata: CallMetadata, context: Context) {
    this.#token = token;
    this.#metadata = metadata;
    this.#context = context;
  }

  /** Checks the token of an unanswered request in the background. @returns whether it has been replaced already */
  unanswered(transport: Transport, token: string | undefined): boolean {
    if (!token) return false;
    if (token !== this.#token.value) return true;
    if (this.#context.options.clock.monotonic() >= this.#nextMs) void this.#check(transport, token);
    return false;
  }

  async #check(transport: Transport, token: string): Promise<void> {
    const { options, retries } = this.#context;
    const startedMs = options.clock.monotonic();
    this.#nextMs = startedMs + CHECK_INTERVAL_MS;
    const [anonymous, own] = await Promise.all([
      this.#read(transport, undefined, SILENCE_MS),
      this.#read(transport, token, 2 * SILENCE_MS),
    ]);
    const isResponsive = anonymous === 'answered' || anonymous === 'stale-token';
    // At the deadline, etcd may still report the token as invalid.
    const isIgnored = own === 'lost' || own === 'stale-token';
    if (!isResponsive || !isIgnored || !(await this.#token.isLoginDue())) return;
    this.#nextMs = startedMs + LOGIN_INTERVAL_MS;
    await this.#token.renew(token).catch((error: unknown) => {
      if (!isRepairable(error)) return;
      retries.report(error);
      const problem = `cannot replace a token that the server ignores (${error.code}: ${error.message})`;
      retries.warn(`${problem}, and keeps retrying. Check the cluster, the user and the password`);
    });
  }

  async #read(transport: Transport, token: string | undefined, timeoutMs: number): Promise<Outcome> {
    const request = rpc.RangeRequest.create({
      key: this.#context.history.readableKey,
      serializable: true,
      countOnly: true,
    });
    try {
      const metadata = this.#metadata.ofAttempt(this.#metadata.ofCall(), token, false);
      await transport.unary(PROBE.path, rpc.RangeRequest.encode(request).finish(), { metadata, timeoutMs });
      return 'answered';
    } catch (error) {
      return outcomeOf(toFailure(error));
    }
  }
}
