import { rpc } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import { toFailure } from '../call-errors.js';
import type { CallMetadata } from '../call-metadata.js';
import type { History } from '../history/history.js';
import { PROBE } from '../history/history-probe.js';
import { outcomeOf } from '../policy/retry.js';
import type { EndpointPool, PooledEndpoint } from './endpoint-pool.js';

const PROBE_TIMEOUT_MS = 2_000;
/** Least time between the starts of two probes of an endpoint. */
const PROBE_INTERVAL_MS = 1_000;

/**
 * Finds out when an endpoint that has hung answers again. No request of the program is used for that: one more
 * unanswered renewal can cost a lease. Requests start the probes, so an idle client sends none.
 */
export class HungEndpoints {
  readonly #pool: EndpointPool;
  readonly #metadata: CallMetadata;
  readonly #history: History;
  readonly #clock: Clock;
  readonly #nextProbeMs: WeakMap<PooledEndpoint, number> = new WeakMap();

  constructor(pool: EndpointPool, metadata: CallMetadata, history: History, clock: Clock) {
    this.#pool = pool;
    this.#metadata = metadata;
    this.#history = history;
    this.#clock = clock;
  }

  /** Avoids the endpoint. It is probed at once, because often only one request was slow. */
  add(target: PooledEndpoint): void {
    this.#pool.markHung(target);
    this.probe();
  }

  /** Starts the probes that are due. */
  probe(): void {
    for (const target of this.#pool.hung) void this.#probe(target);
  }

  async #probe(target: PooledEndpoint): Promise<void> {
    const startedMs = this.#clock.monotonic();
    if (startedMs < (this.#nextProbeMs.get(target) ?? startedMs)) return;
    this.#nextProbeMs.set(target, Number.POSITIVE_INFINITY);
    if (await this.#answers(target)) this.#pool.markAnswering(target);
    this.#nextProbeMs.set(target, startedMs + PROBE_INTERVAL_MS);
  }

  /** A refusal by the server is an answer too, so the probe needs no token. */
  async #answers({ transport }: PooledEndpoint): Promise<boolean> {
    const request = rpc.RangeRequest.create({ key: this.#history.readableKey, countOnly: true });
    try {
      const metadata = this.#metadata.ofAttempt(this.#metadata.ofCall(), undefined, true);
      await transport.unary(PROBE.path, rpc.RangeRequest.encode(request).finish(), {
        metadata,
        timeoutMs: PROBE_TIMEOUT_MS,
      });
      return true;
    } catch (error) {
      const failure = toFailure(error);
      return !failure.notProcessed && outcomeOf(failure) !== 'lost';
    }
  }
}
