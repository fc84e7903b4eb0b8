import { addAbortListener, type Clock, removeAbortListener } from '@kontiki/std';
import { toFailure } from '../call-errors.js';
import type { MessageStream } from '../transport.js';
import type { EndpointPool, PooledEndpoint } from './endpoint-pool.js';
import type { HungEndpoints } from './hung-endpoints.js';

/** The endpoint for one attempt of a call. */
export interface Picked {
  readonly target: PooledEndpoint;
  /** Why connecting to it has failed. The attempt fails with this error, without being sent. */
  readonly failure?: unknown;
}

/** How long a call waits for one handshake before it also tries the next endpoint. @see RFC 8305 §5 */
const HEAD_START_MS = 250;
/** For streams, which have no timeout. Transports give up a handshake much earlier. */
const MAX_WAIT_MS = 3_600_000;

/**
 * Gives calls only to endpoints that have completed their handshake, which a joining member delays for minutes. An
 * endpoint that misses its head start is skipped from then on, and connects in the background.
 */
export class EndpointPicker {
  readonly #pool: EndpointPool;
  readonly hung: HungEndpoints;
  readonly #clock: Clock;
  /** The outcomes of the handshakes that transports have returned. */
  readonly #outcomes: WeakMap<Promise<void>, Promise<Picked>> = new WeakMap();
  readonly #slow: WeakSet<PooledEndpoint> = new WeakSet();

  constructor(pool: EndpointPool, clock: Clock, hung: HungEndpoints) {
    this.hung = hung;
    this.#pool = pool;
    this.#clock = clock;
  }

  /**
   * @param only  the endpoint that the caller demands, if any
   * @returns a promise only if the next endpoint is not connected. It never rejects: after the deadline or the signal,
   * it has an endpoint whose transport will report that
   */
  pick(
    only: string | undefined,
    nowMs: number,
    signal?: AbortSignal,
    deadlineMs: number = nowMs + MAX_WAIT_MS,
  ): Picked | Promise<Picked> {
    if (only !== undefined) return { target: this.#pool.at(only) };
    this.hung.probe();
    const target = this.#pool.next(nowMs);
    if (this.#pool.size === 1 || this.#handshake(target) === undefined) return { target };
    return this.#findConnected(target, deadlineMs, signal);
  }

  async #findConnected(first: PooledEndpoint, deadlineMs: number, signal: AbortSignal | undefined): Promise<Picked> {
    const pending = new Map<PooledEndpoint, Promise<Picked>>();
    const leftMs = (): number => deadlineMs - this.#clock.monotonic();
    const next = (): PooledEndpoint | undefined => this.#pool.nextExcept(this.#clock.monotonic(), pending);
    for (let target: PooledEndpoint | undefined = first; target !== undefined; target = next()) {
      const handshake = this.#handshake(target);
      if (handshake === undefined) return { target };
      pending.set(target, handshake);
      if (this.#slow.has(target)) continue;
      const picked = await this.#firstOf(pending.values(), Math.min(HEAD_START_MS, leftMs() / 2), signal);
      if (picked !== undefined) return picked;
      if (signal?.aborted || leftMs() <= 0) return { target };
      this.#slow.add(target);
    }
    return (await this.#firstOf(pending.values(), leftMs(), signal)) ?? { target: first };
  }

  /** Starts a handshake if one is needed. @returns `undefined` if the endpoint takes calls now */
  #handshake(target: PooledEndpoint): Promise<Picked> | undefined {
    const handshake = target.transport.prepareConnection?.();
    if (handshake === undefined) return undefined;
    if (!this.#outcomes.has(handshake)) this.#outcomes.set(handshake, this.#outcomeOf(target, handshake));
    return this.#outcomes.get(handshake);
  }

  async #outcomeOf(target: PooledEndpoint, handshake: Promise<void>): Promise<Picked> {
    const startedMs = this.#clock.monotonic();
    try {
      await handshake;
      this.#slow.delete(target);
      return { target };
    } catch (failure) {
      const nowMs = this.#clock.monotonic();
      if (this.#slow.has(target)) {
        // There may be no call left to report it.
        this.#pool.failed(target, nowMs);
        this.#pool.events.failed(target, toFailure(failure));
      }
      if (nowMs - startedMs < HEAD_START_MS) this.#slow.delete(target);
      return { target, failure };
    }
  }

  /** The timer keeps the process alive, which handshakes do not. @returns `undefined` after the limit or the signal */
  #firstOf(handshakes: Iterable<Promise<Picked>>, limitMs: number, signal?: AbortSignal): Promise<Picked | undefined> {
    return new Promise((resolve) => {
      if (signal?.aborted) return resolve(undefined);
      const end = (picked?: Picked): void => {
        timer.cancel();
        removeAbortListener(signal, giveUp);
        resolve(picked);
      };
      const giveUp = (): void => end();
      const timer = this.#clock.after(Math.max(limitMs, 0), giveUp);
      addAbortListener(signal, giveUp);
      void Promise.race(handshakes).then(end);
    });
  }
}

/** A stream whose connection could not be opened. */
export function failedStream(failure: unknown): MessageStream {
  return { send: () => true, async drained() {}, end() {}, cancel() {}, receive: () => Promise.reject(failure) };
}
