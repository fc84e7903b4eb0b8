import type { EtcdError } from '../errors.js';
import type { Key } from '../values/key.js';
import type { Page } from '../wire/reader.js';
import type { StateRead, StateReads, StateSource } from './state-reads.js';

export interface RetriedReadCallbacks {
  onPage(page: Page<unknown, Key>): void;
  /** Resolves when the next attempt is due, and rejects to give up. */
  beforeRetry(error: unknown): Promise<void>;
  onFailure(error: EtcdError): void;
}

/**
 * A read of a watch's range that starts at once and is repeated until it succeeds. It has callbacks, because promises
 * for thousands of watches would be a large part of the cost of a reconnect.
 */
export class RetriedRead implements StateRead {
  readonly source: StateSource;
  readonly signal: AbortSignal;
  readonly #reads: StateReads;
  /** `undefined` after {@link cancel}. */
  #callbacks: RetriedReadCallbacks | undefined;

  constructor(reads: StateReads, source: StateSource, signal: AbortSignal, callbacks: RetriedReadCallbacks) {
    this.source = source;
    this.signal = signal;
    this.#reads = reads;
    this.#callbacks = callbacks;
    reads.add(this);
  }

  /** No callback is called afterwards. */
  cancel(): void {
    this.#callbacks = undefined;
  }

  resolve(page: Page<unknown, Key>): void {
    this.#callbacks?.onPage(page);
    this.cancel();
  }

  reject(error: unknown): void {
    this.#callbacks?.beforeRetry(error).then(
      () => this.#callbacks && this.#reads.add(this),
      (failure: EtcdError) => this.#callbacks?.onFailure(failure),
    );
  }
}
