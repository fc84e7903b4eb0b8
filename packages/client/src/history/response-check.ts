import { headerOf } from '../wire/header.js';
import type { History, Mark, Probe } from './history.js';
import { keyReadBy } from './history-probe.js';

/** The properties of a method that tell what its response proves. */
interface CheckedMethod {
  readonly path: string;
  readonly isRepeatable: boolean;
  readonly hasRevision?: boolean;
  readonly isLinearizable?: boolean;
}

interface Limits {
  readonly signal?: AbortSignal | undefined;
  readonly timeout?: number;
}

/** Compares responses with what the client has seen before: for the {@link History}, and for monotonic ordering. */
export class ResponseCheck {
  readonly #history: History;
  readonly #isMonotonic: boolean;
  readonly #createProbe: (limits: Limits) => Probe;
  /** Latest revision in the response to any call. Used only for monotonic ordering. */
  #latestRevision = 0;
  #isVerifying = false;

  constructor(history: History, isMonotonic: boolean, createProbe: (limits: Limits) => Probe) {
    this.#history = history;
    this.#isMonotonic = isMonotonic;
    this.#createProbe = createProbe;
    history.onChange(() => {
      this.#latestRevision = 0;
    });
  }

  /**
   * Checks the response to a call.
   *
   * @returns a function that must be awaited before the response is used, if that seems to be of a new history
   * @throws Error if the response to a read is outdated, which counts as a failure of the server
   */
  check(
    method: CheckedMethod,
    mark: Mark,
    request: Uint8Array,
    response: Uint8Array,
  ): ((limits: Limits) => Promise<void>) | undefined {
    const history = this.#history;
    const isRead = method.isRepeatable && method.hasRevision === true;
    if (mark.generation !== history.generation) {
      if (isRead) throw new Error('the history of the cluster has changed during the read');
      return undefined;
    }
    const header = headerOf(response);
    const isSuspect = history.received(mark, header, !method.isLinearizable);
    if (isSuspect && method.isLinearizable) {
      return async (limits) => {
        await history.verify(mark, this.#createProbe(limits), keyReadBy(method.path, request), true);
        if (mark.generation !== history.generation) history.received(history.mark(), header, true);
        this.#latestRevision = Math.max(this.#latestRevision, header.revision);
      };
    }
    if (!this.#isMonotonic || !method.hasRevision) return undefined;
    if (isRead && header.revision < this.#latestRevision) {
      // If no member will ever catch up, the next attempt must not be rejected too.
      if (isSuspect) void this.#verifyOnce(mark, keyReadBy(method.path, request));
      throw new Error(`the server is at revision ${header.revision}, and ${this.#latestRevision} was seen already`);
    }
    this.#latestRevision = Math.max(this.#latestRevision, header.revision);
    return undefined;
  }

  /** Verifies the history for a stream whose server is behind the mark. @returns false if it is worth asking again */
  verify(mark: Mark): Promise<boolean> {
    return this.#history.verify(mark, this.#createProbe({}));
  }

  async #verifyOnce(mark: Mark, key: Uint8Array | undefined): Promise<void> {
    if (this.#isVerifying) return;
    this.#isVerifying = true;
    await this.#history.verify(mark, this.#createProbe({}), key);
    this.#isVerifying = false;
  }
}
