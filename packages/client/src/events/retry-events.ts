import { warnOnce } from '@kontiki/std';
import { needsOperator } from '../error-table.js';
import type { EtcdError } from '../errors.js';
import { callListener } from './call-listener.js';

/** Reports the errors that no caller receives, because a recipe or a stream tries again. */
export class RetryEvents {
  readonly #observers: Set<(error: EtcdError) => void> = new Set();

  on(observer: (error: EtcdError) => void): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  report(error: EtcdError): void {
    for (const observer of this.#observers) callListener(observer, error);
    if (!needsOperator(error)) return;
    this.warn(`keeps retrying a request that fails with ${error.code}: check the cluster's alarms and memory`);
  }

  /** Emits a process warning, unless the program observes the errors itself. */
  warn(problem: string): void {
    if (this.#observers.size > 0) return;
    warnOnce('KONTIKI_RETRYING', `@kontiki/client ${problem}. client.on('retry') has the errors`);
  }
}
