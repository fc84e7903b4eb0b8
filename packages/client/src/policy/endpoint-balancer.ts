/**
 * Chooses endpoints round-robin. An endpoint that failed is skipped for a while, longer after each failure, unless all
 * have failed.
 *
 * Invariant: `#failedCount` is the number of endpoints with failures. If it is 0, a choice takes one step.
 */
export class EndpointBalancer<T> {
  #states: EndpointState<T>[] = [];
  #nextIndex = 0;
  #failedCount = 0;

  get size(): number {
    return this.#states.length;
  }

  /** In the configured order. */
  get all(): readonly T[] {
    return this.#states.map(({ endpoint }) => endpoint);
  }

  /** Replaces the endpoints. Those that stay keep their state. */
  replace(endpoints: readonly T[]): void {
    const existing = new Map(this.#states.map((state) => [state.endpoint, state]));
    this.#states = endpoints.map((endpoint) => existing.get(endpoint) ?? { endpoint, failures: 0, backoffUntilMs: 0 });
    this.#failedCount = this.#states.filter(({ failures }) => failures > 0).length;
  }

  /** The next endpoint without a backoff, or the one whose backoff ends first. Requires at least one endpoint. */
  pick(nowMs: number): T {
    if (this.#nextIndex >= this.#states.length) this.#nextIndex = 0;
    return this.#failedCount === 0 ? this.#states[this.#nextIndex++]!.endpoint : this.pickExcept(nowMs)!;
  }

  /** Like {@link pick}. @returns `undefined` if all are excluded */
  pickExcept(nowMs: number, excluded?: Pick<ReadonlySet<T>, 'has'>): T | undefined {
    const states = this.#states;
    const count = states.length;
    let best: EndpointState<T> | undefined;
    let bestAt = 0;
    for (let step = 0; step < count; step++) {
      const at = (this.#nextIndex + step) % count;
      const state = states[at]!;
      if (excluded?.has(state.endpoint)) continue;
      if (state.backoffUntilMs <= nowMs) {
        this.#nextIndex = at + 1;
        return state.endpoint;
      }
      if (best === undefined || state.backoffUntilMs < best.backoffUntilMs) [best, bestAt] = [state, at];
    }
    if (best !== undefined) this.#nextIndex = bestAt + 1;
    return best?.endpoint;
  }

  /** Skips the endpoint for a while. */
  failed(endpoint: T, nowMs: number): void {
    const state = this.#states.find((each) => each.endpoint === endpoint);
    // The endpoint was removed in the meantime.
    if (state === undefined) return;
    if (state.failures === 0) this.#failedCount++;
    state.backoffUntilMs = nowMs + Math.min(MAX_BACKOFF_MS, BACKOFF_MS * 2 ** state.failures);
    state.failures = Math.min(state.failures + 1, 10);
  }

  /** Ends the backoff. */
  succeeded(endpoint: T): void {
    if (this.#failedCount === 0) return;
    const state = this.#states.find((each) => each.endpoint === endpoint);
    if (state === undefined || state.failures === 0) return;
    state.failures = 0;
    state.backoffUntilMs = 0;
    this.#failedCount--;
  }
}

interface EndpointState<T> {
  readonly endpoint: T;
  /** Consecutive failures. */
  failures: number;
  /** The endpoint is skipped until then. */
  backoffUntilMs: number;
}

const BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 10_000;
