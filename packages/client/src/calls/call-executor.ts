import { errors } from '@kontiki/proto';
import { addAbortListener, type Clock, type Random, removeAbortListener } from '@kontiki/std';
import { type KindsOf, SIGNAL } from '../arguments.js';
import { canceled, unlessAborted } from '../async/cancellation.js';
import { withTimeout } from '../async/with-timeout.js';
import {
  atDeadline,
  closed,
  type FailedAttempt,
  finalError,
  isFinal,
  isTimeout,
  misconfigured,
  toError,
  toFailure,
  withEarlier,
} from '../call-errors.js';
import { CallMetadata, callOptions, type Metadata } from '../call-metadata.js';
import { ClusterCheck } from '../endpoints/cluster-check.js';
import { EndpointPicker, failedStream } from '../endpoints/endpoint-picker.js';
import type { EndpointPool, PooledEndpoint } from '../endpoints/endpoint-pool.js';
import { HungEndpoints } from '../endpoints/hung-endpoints.js';
import { codeOf } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import { callListener } from '../events/call-listener.js';
import type { CallEnd, Observer } from '../events/observer.js';
import { RetryEvents } from '../events/retry-events.js';
import { History } from '../history/history.js';
import { createProbe, PROBE } from '../history/history-probe.js';
import { ResponseCheck } from '../history/response-check.js';
import { type Backoff, decideRetry, type Failure, outcomeOf, waitMs } from '../policy/retry.js';
import { type Credentials, Token } from '../tokens/token.js';
import { SILENCE_MS, TokenCheck } from '../tokens/token-check.js';
import { DURATION, type Duration, toMs } from '../values/duration.js';
import { CallsInFlight } from './calls-in-flight.js';
import type { OpenStream } from './open-stream.js';

/** Options of every call. */
export interface RequestOptions {
  /** Ends the call with `CANCELED`. A write may have been applied. */
  readonly signal?: AbortSignal | undefined;
  /** For all attempts together. Default: that of the client. */
  readonly timeout?: Duration | undefined;
}

export const REQUEST_OPTIONS: KindsOf<RequestOptions> = { signal: SIGNAL, timeout: DURATION };

/** Properties of an etcd method that decide about retries and metadata. */
export interface Method {
  /** `/etcdserverpb.KV/Range` */
  readonly path: string;
  /** The method is idempotent, so it is retried whatever the failure was. */
  readonly isRepeatable: boolean;
  /** A member without a leader can respond. */
  readonly worksWithoutLeader?: boolean;
  /** For the method that obtains the token. */
  readonly needsNoToken?: boolean;
  /** The response header has a revision. */
  readonly hasRevision?: boolean;
  /** The response reflects every write that ended before the call. */
  readonly isLinearizable?: boolean;
  /** It reads an existing revision. A member that reports it as a future one lags behind, so another one is called. */
  readonly readsExistingRevision?: boolean;
}

/** Shared by all calls of a client. */
export interface CallsOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly timeoutMs: number;
  readonly backoff: Backoff;
  /** Maximum number of attempts per call. */
  readonly attemptsMax: number;
  /** Members without a leader must reject calls. */
  readonly requireLeader: boolean;
  /** No response may be older than an earlier one. */
  readonly isMonotonic: boolean;
  readonly observers: readonly Observer[];
  readonly metadata?: Metadata | (() => Metadata) | undefined;
}

/** Between a call and its observers: what they add, and what is known only at its end. */
interface Trace {
  readonly metadata: Metadata;
  endpoint: string;
  attempts: number;
}

const AUTHENTICATE: Method = { path: '/etcdserverpb.Auth/Authenticate', isRepeatable: true, needsNoToken: true };
const NO_OPTIONS: RequestOptions = {};
/** Resolution of random numbers. */
const RANDOM_STEPS = 1 << 16;
/** Tokens that one call may see rejected without a fault: the one that it began with, and one that is too new. */
const USUAL_RENEWALS = 2;
/** Changes of users that one call without a token may meet. An outdated JWT in `metadata` fails in the same way. */
const MAX_USER_CHANGES = 5;

/**
 * Executes calls: chooses the endpoint, adds the token, limits the time and decides about retries. Reads are retried
 * until they succeed or time out; writes only if they were certainly not applied.
 */
export class CallExecutor {
  readonly options: CallsOptions;
  readonly history: History;
  readonly responses: ResponseCheck;
  readonly inFlight: CallsInFlight = new CallsInFlight();
  readonly retries: RetryEvents = new RetryEvents();
  readonly #endpoints: EndpointPool;
  readonly #picker: EndpointPicker;
  readonly #clusters: ClusterCheck;
  readonly #token: Token | undefined;
  readonly #tokenCheck: TokenCheck | undefined;
  readonly #metadata: CallMetadata;
  /** Why the latest authentication had to be retried, for the calls that wait for it. */
  #authenticationFailure: FailedAttempt | undefined;
  readonly #sleepers: Set<(error?: EtcdError) => void> = new Set();
  #closed = false;

  constructor(endpointPool: EndpointPool, credentials: Credentials | undefined, options: CallsOptions) {
    this.options = options;
    this.history = new History(options.clock);
    this.#endpoints = endpointPool;
    this.#clusters = new ClusterCheck(endpointPool, (method, message, timeout, only) =>
      this.unary(method, message, { timeout }, only),
    );
    this.#token = credentials && new Token(credentials, options.clock, (message) => this.unary(AUTHENTICATE, message));
    this.#metadata = new CallMetadata(options.metadata, options.requireLeader);
    const hung = new HungEndpoints(endpointPool, this.#metadata, this.history, options.clock);
    this.#picker = new EndpointPicker(endpointPool, options.clock, hung);
    this.#tokenCheck = this.#token && new TokenCheck(this.#token, this.#metadata, this);
    this.responses = new ResponseCheck(this.history, options.isMonotonic, (limits) =>
      createProbe((message) => this.unary(PROBE, message, limits)),
    );
  }

  /**
   * Makes a unary call with encoded messages.
   *
   * @param only  the endpoint to call; default: chosen by the balancer
   * @throws EtcdError
   */
  async unary(
    method: Method,
    message: Uint8Array,
    options: RequestOptions = NO_OPTIONS,
    only?: string,
  ): Promise<Uint8Array> {
    this.inFlight.begin();
    try {
      if (this.options.observers.length === 0) return await this.#call(method, message, options, only);
      return await this.#observed(method, message, options, only);
    } finally {
      this.inFlight.end();
    }
  }

  /** Opens a stream without a time limit. @throws EtcdError if no token can be obtained */
  async stream(path: string, signal?: AbortSignal, only?: string): Promise<OpenStream> {
    if (this.#closed) throw closed();
    const suspicion = only === undefined ? this.#clusters.verify() : undefined;
    if (suspicion) await unlessAborted(suspicion, signal);
    await this.#ensureToken(signal);
    const picked = this.#picker.pick(only, this.options.clock.monotonic(), signal);
    const { target, failure: unreachable } = picked instanceof Promise ? await picked : picked;
    const token = this.#token?.value;
    const metadata = this.#metadata.ofAttempt(this.#metadata.ofCall(), token, true);
    const options = signal === undefined ? { metadata } : { metadata, signal };
    const stream = unreachable === undefined ? target.transport.stream(path, options) : failedStream(unreachable);
    return {
      stream,
      unanswered: () => this.#tokenCheck?.unanswered(target.transport, token) ?? false,
      hung: () => this.#picker.hung.add(target),
      succeeded: (message) => {
        this.#endpoints.succeeded(target);
        return this.#clusters.received(target.endpoint, message);
      },
      failed: async (cause) => {
        const failure = toFailure(cause);
        const { endpoint } = target;
        if (this.#closed) return { error: closed(), isFinal: true };
        if (signal?.aborted) return { error: canceled(signal, { endpoint, attempts: 1 }), isFinal: true };
        this.#endpoints.events.failed(target, failure);
        const obstacle = failure.notProcessed
          ? await this.#endpoints.obstacle(target, failure.cause, only === undefined)
          : undefined;
        if (obstacle !== undefined) return { error: misconfigured(obstacle, failure, endpoint, 1), isFinal: true };
        const error = toError(failure, codeOf(failure.grpcCode, failure.message), endpoint, 1);
        if (outcomeOf(failure) !== 'stale-token') {
          this.#endpoints.failed(target, this.options.clock.monotonic());
          return { error, isFinal: isFinal(error) };
        }
        if (token === undefined) return { error, isFinal: true };
        // A new token may solve it.
        const refused = await this.#token!.renew(token).then(
          () => undefined,
          (again: EtcdError) => again,
        );
        return { error: refused ?? error, isFinal: refused !== undefined && isFinal(refused) };
      },
    };
  }

  /** @throws EtcdError if the signal aborts or the client is closed */
  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#closed) return reject(closed());
      const end = (error?: EtcdError): void => {
        timer.cancel();
        this.#sleepers.delete(end);
        removeAbortListener(signal, abort);
        if (error === undefined) resolve();
        else reject(error);
      };
      const abort = (): void => end(canceled(signal!));
      const timer = this.options.clock.after(delayMs, end);
      this.#sleepers.add(end);
      addAbortListener(signal, abort);
    });
  }

  /** See {@link Token.isLoginDue}. */
  async isLoginDue(): Promise<boolean> {
    return this.#token?.isLoginDue() ?? true;
  }

  /** Open calls fail with `CLOSED`. Idempotent. */
  close(): Promise<void> {
    this.#closed = true;
    for (const end of this.#sleepers) end(closed());
    return this.#endpoints.close();
  }

  async #call(
    method: Method,
    message: Uint8Array,
    options: RequestOptions,
    only: string | undefined,
    trace?: Trace,
  ): Promise<Uint8Array> {
    const { signal, timeout } = options;
    const { clock } = this.options;
    if (this.#closed) throw closed();
    if (signal?.aborted) throw canceled(signal);
    const timeoutMs = timeout === undefined ? this.options.timeoutMs : toMs(timeout, 'timeout');
    // A write that is sent without any time could only end with an unknown outcome.
    if (timeoutMs === 0) throw new EtcdError('DEADLINE_EXCEEDED', 'no time was left, so the call was not sent');
    const startedMs = clock.monotonic();
    const metadata = this.#metadata.ofCall(trace?.metadata);
    if (!method.needsNoToken) await this.#ensureToken(signal, timeoutMs);
    const suspicion = only === undefined && !method.needsNoToken ? this.#clusters.verify() : undefined;
    if (suspicion) {
      await withTimeout(clock, timeoutMs - (clock.monotonic() - startedMs), unlessAborted(suspicion, signal), () => {
        throw new EtcdError('DEADLINE_EXCEEDED', 'the endpoints have answered with different cluster ids');
      });
    }
    let renewed = 0;
    /** An earlier failure that says more than that the time of the last attempt ran out. */
    let earlier: FailedAttempt | undefined;
    if (method === AUTHENTICATE) this.#authenticationFailure = undefined;
    for (let attempts = 1; ; attempts++) {
      const nowMs = clock.monotonic();
      const picked = this.#picker.pick(only, nowMs, signal, startedMs + timeoutMs);
      const mustWait = picked instanceof Promise;
      const { target, failure: unreachable } = mustWait ? await picked : picked;
      let leftMs = timeoutMs - ((mustWait ? clock.monotonic() : nowMs) - startedMs);
      const token = method.needsNoToken ? undefined : this.#token?.value;
      const endpoints = only === undefined ? this.#endpoints.size : 1;
      // A server that hangs must not use up the whole time of a read if there are others.
      const attemptTimeoutMs = attempts === 1 && endpoints > 1 && method.isRepeatable ? leftMs / 2 : leftMs;
      let failure: Failure & { readonly cause?: unknown };
      const mark = this.history.mark();
      try {
        if (unreachable !== undefined) throw unreachable;
        const answer = await target.transport.unary(
          method.path,
          message,
          callOptions(this.#metadata.ofAttempt(metadata, token, !method.worksWithoutLeader), attemptTimeoutMs, signal),
        );
        if (method.hasRevision || method.isLinearizable) {
          const doubt = only === undefined ? this.#clusters.received(target.endpoint, answer) : undefined;
          if (doubt) await withTimeout(clock, timeoutMs - (clock.monotonic() - startedMs), doubt, () => undefined);
          const verify = this.responses.check(method, mark, message, answer);
          if (verify) await verify({ signal, timeout: Math.max(1, timeoutMs - (clock.monotonic() - startedMs)) });
        }
        this.#endpoints.succeeded(target);
        if (trace !== undefined) Object.assign(trace, { endpoint: target.endpoint, attempts });
        return answer;
      } catch (error) {
        if (isEtcdError(error, 'MISCONFIGURED')) throw error;
        failure = toFailure(error);
        if (!failure.notProcessed) target.isReached = true;
        if (method.readsExistingRevision && codeOf(failure.grpcCode, failure.message) === 'FUTURE_REVISION') {
          failure = { ...failure, notProcessed: true };
        }
      }
      if (this.#closed) throw closed();
      const wasSilent = clock.monotonic() - nowMs >= Math.min(SILENCE_MS, attemptTimeoutMs / 2);
      if (wasSilent && !failure.notProcessed) this.#tokenCheck?.unanswered(target.transport, token);
      if (wasSilent && only === undefined && outcomeOf(failure) === 'lost') this.#picker.hung.add(target);
      if (signal?.aborted) throw canceled(signal, { endpoint: target.endpoint, attempts });
      leftMs = timeoutMs - (clock.monotonic() - startedMs);
      if (leftMs < 1) failure = atDeadline(failure);
      this.#endpoints.events.failed(target, failure);
      const outcome = outcomeOf(failure);
      if (failure.notProcessed && !target.isReached && leftMs > 0) {
        const obstacle = await this.#obstacle(target, failure, only === undefined, signal, leftMs);
        if (obstacle !== undefined) throw misconfigured(obstacle, failure, target.endpoint, attempts);
      }
      if (outcome === 'lost' || outcome === 'refused') this.#endpoints.failed(target, clock.monotonic());
      const { attemptsMax, backoff, random } = this.options;
      const attempted = {
        isRepeatable: method.isRepeatable,
        attempts: attempts - renewed,
        attemptsMax,
        endpoints,
        leftMs,
      };
      const decision = decideRetry(failure, attempted, backoff, random.int(RANDOM_STEPS) / RANDOM_STEPS);
      const last = { failure, endpoint: target.endpoint, isReached: target.isReached };
      if (decision.kind === 'over') throw finalError(last, earlier, decision.code, attempts);
      // Tokens expire. If the time runs out over that, nothing is wrong with the credentials.
      const hasExpired = decision.kind === 'renew-token' && token !== undefined && renewed < USUAL_RENEWALS;
      const lateCode = hasExpired ? 'DEADLINE_EXCEEDED' : codeOf(failure.grpcCode, failure.message);
      if (!isTimeout(failure) && !hasExpired) earlier = last;
      if (method === AUTHENTICATE) this.#authenticationFailure = earlier;
      if (decision.kind === 'renew-token') {
        // A new token can be rejected too: by a member that does not know it yet, or because it has expired.
        const delayMs = renewed === 0 ? 0 : waitMs(backoff, renewed, random.int(RANDOM_STEPS) / RANDOM_STEPS);
        // A certificate logs in anew with each call, so a write that met a change of users only has to be repeated.
        const haveUsersChanged =
          failure.message === errors.etcdErrors.AuthOldRevision.message && renewed < MAX_USER_CHANGES;
        if ((token === undefined && !haveUsersChanged) || renewed >= attemptsMax || delayMs >= leftMs) {
          const code = hasExpired && renewed < attemptsMax ? lateCode : 'UNAUTHENTICATED';
          throw toError(failure, code, target.endpoint, attempts);
        }
        if (delayMs > 0) await this.sleep(delayMs, signal);
        if (token !== undefined) await this.#renewToken(token, signal, leftMs - delayMs);
        renewed++;
      } else if (decision.delayMs > 0) await this.sleep(decision.delayMs, signal);
      // The process may have been suspended. A write that is sent now could only end with an unknown outcome.
      if (clock.monotonic() - startedMs >= timeoutMs) {
        throw finalError(last, earlier, lateCode, attempts);
      }
    }
  }

  async #observed(
    method: Method,
    message: Uint8Array,
    options: RequestOptions,
    only: string | undefined,
  ): Promise<Uint8Array> {
    const { clock, observers } = this.options;
    const start = { path: method.path, requestBytes: message.length };
    const startedMs = clock.monotonic();
    const metadata: Record<string, string> = {};
    const listeners = observers.map((observer) => callListener(observer, start, metadata));
    const end = (result: Omit<CallEnd, 'durationMs'>): void => {
      const durationMs = clock.monotonic() - startedMs;
      // An `async` observer returns a promise, and is not told of the end.
      for (const listener of listeners)
        if (typeof listener === 'function') callListener(listener, { ...result, durationMs });
    };
    const trace: Trace = { metadata, endpoint: '', attempts: 0 };
    try {
      const answer = await this.#call(method, message, options, only, trace);
      end({ endpoint: trace.endpoint, attempts: trace.attempts, responseBytes: answer.length });
      return answer;
    } catch (cause) {
      const error = cause as EtcdError;
      const { endpoint = '', attempts } = error;
      end({ error, endpoint, attempts, responseBytes: 0 });
      throw error;
    }
  }

  async #ensureToken(signal: AbortSignal | undefined, leftMs?: number): Promise<void> {
    if (this.#token !== undefined && this.#token.value === undefined) await this.#renewToken(undefined, signal, leftMs);
  }

  /** @throws EtcdError also if the renewal takes longer than `leftMs` */
  async #renewToken(stale: string | undefined, signal: AbortSignal | undefined, leftMs?: number): Promise<void> {
    const renewal = unlessAborted(this.#token!.renew(stale), signal);
    if (leftMs === undefined) return renewal;
    const late = (): never => {
      throw new EtcdError('DEADLINE_EXCEEDED', withEarlier('there was no token in time', this.#authenticationFailure));
    };
    await withTimeout(this.options.clock, leftMs, renewal, late);
  }

  /** Why no server can be reached, however long the call waits; `undefined` if that is not found out in time. */
  #obstacle(
    target: PooledEndpoint,
    failure: Failure & { readonly cause?: unknown },
    others: boolean,
    signal: AbortSignal | undefined,
    leftMs: number,
  ): Promise<string | undefined> {
    const diagnosis = unlessAborted(this.#endpoints.obstacle(target, failure.cause, others), signal);
    return withTimeout(this.options.clock, leftMs, diagnosis, () => undefined);
  }
}
