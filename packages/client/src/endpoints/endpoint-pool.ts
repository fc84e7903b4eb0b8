import { ConnectionEvents } from '../events/connection-events.js';
import { EndpointBalancer } from '../policy/endpoint-balancer.js';
import type { ConnectingTransport, Transport } from '../transport.js';

/** A server and its transport. */
export interface PooledEndpoint {
  readonly endpoint: string;
  readonly transport: ConnectingTransport;
  /** A call has reached the server, so later connection failures may be temporary. */
  isReached: boolean;
  /** Why no call can reach the server, from the latest attempt. */
  obstacle: string | undefined;
}

/** The endpoints of a cluster. Each is connected with its first call. */
export class EndpointPool {
  readonly events: ConnectionEvents = new ConnectionEvents();
  readonly #connect: (endpoint: string) => Transport;
  readonly #endpoints: Map<string, PooledEndpoint> = new Map();
  readonly #balancer: EndpointBalancer<PooledEndpoint> = new EndpointBalancer();
  readonly #hung: Set<PooledEndpoint> = new Set();

  constructor(endpoints: readonly string[], connect: (endpoint: string) => Transport) {
    this.#connect = connect;
    this.replace(endpoints);
  }

  /** Number of endpoints in the rotation. */
  get size(): number {
    return this.#balancer.size;
  }

  get endpoints(): readonly string[] {
    return this.#balancer.all.map(({ endpoint }) => endpoint);
  }

  /** Endpoints of the rotation that have left a request unanswered, and have answered none since. */
  get hung(): ReadonlySet<PooledEndpoint> {
    return this.#hung;
  }

  /** Replaces the rotation, and closes connections to other endpoints. */
  replace(endpoints: readonly string[]): void {
    this.#balancer.replace(endpoints.map((endpoint) => this.at(endpoint)));
    this.events.setTargets(this.#balancer.all);
    for (const [endpoint, target] of this.#endpoints) {
      if (endpoints.includes(endpoint)) continue;
      this.#endpoints.delete(endpoint);
      this.#hung.delete(target);
      void target.transport.close();
    }
  }

  /** The endpoint for the next call. */
  next(nowMs: number): PooledEndpoint {
    return this.#avoidsHung() ? this.#balancer.pickExcept(nowMs, this.#hung)! : this.#balancer.pick(nowMs);
  }

  /** Like {@link next}. @returns `undefined` if all are excluded */
  nextExcept(nowMs: number, excluded: Pick<ReadonlySet<PooledEndpoint>, 'has'>): PooledEndpoint | undefined {
    if (!this.#avoidsHung()) return this.#balancer.pickExcept(nowMs, excluded);
    return this.#balancer.pickExcept(nowMs, { has: (target) => excluded.has(target) || this.#hung.has(target) });
  }

  /** An endpoint that refuses requests, as during an election, is still better than one that hangs. */
  #avoidsHung(): boolean {
    if (this.#hung.size === 0) return false;
    return this.#balancer.all.some((target) => !this.#hung.has(target) && !this.events.isDisconnected(target));
  }

  /** A specific endpoint, which need not be in the rotation. */
  at(endpoint: string): PooledEndpoint {
    let target = this.#endpoints.get(endpoint);
    if (target === undefined) {
      target = { endpoint, transport: this.#connect(endpoint), isReached: false, obstacle: undefined };
      this.#endpoints.set(endpoint, target);
    }
    return target;
  }

  /** Prefers other endpoints for a while. */
  failed(target: PooledEndpoint, nowMs: number): void {
    this.#balancer.failed(target, nowMs);
  }

  /** Uses the endpoint only if no other one is left, until it answers. */
  markHung(target: PooledEndpoint): void {
    if (this.size > 1 && this.#balancer.all.includes(target)) this.#hung.add(target);
  }

  markAnswering(target: PooledEndpoint): void {
    this.#hung.delete(target);
  }

  succeeded(target: PooledEndpoint): void {
    this.markAnswering(target);
    target.isReached = true;
    this.#balancer.succeeded(target);
    this.events.succeeded(target);
  }

  /**
   * Finds out whether a connection failure is permanent.
   *
   * @param failure  of a call to `target` that was not sent
   * @param others   whether the call may use other endpoints
   * @returns why no endpoint can be reached, and how to fix it; `undefined` if waiting may help
   */
  async obstacle(target: PooledEndpoint, failure: unknown, others: boolean): Promise<string | undefined> {
    if (target.isReached || target.transport.diagnose === undefined) return undefined;
    target.obstacle = await target.transport.diagnose(failure);
    const candidates = others ? this.#balancer.all : [target];
    if (!candidates.every(({ isReached, obstacle }) => !isReached && obstacle !== undefined)) return undefined;
    return candidates.map(({ endpoint, obstacle }) => `${endpoint} cannot be used: ${obstacle}`).join('\n');
  }

  async close(): Promise<void> {
    this.events.close();
    await Promise.all([...this.#endpoints.values()].map(({ transport }) => transport.close()));
  }
}
