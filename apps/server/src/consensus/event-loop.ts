import type { Scheduler } from '@kontiki/raft';

/**
 * Orders the work of an event-loop iteration: first the requests that have waited for their turn, then raft, which takes the
 * proposals of all requests. With `setImmediate` alone, raft would take those of waiting requests one iteration later.
 */
export class EventLoop implements Scheduler {
  readonly #setImmediate: (callback: () => void) => void;
  #callbacks: (() => void)[] = [];
  /** Pending calls of `#run`. */
  #armed = 0;
  readonly #run = (): void => {
    this.#armed--;
    const callbacks = this.#callbacks;
    if (callbacks.length === 0) return;
    this.#callbacks = [];
    for (const callback of callbacks) callback();
  };

  constructor(setImmediate: (callback: () => void) => void) {
    this.#setImmediate = setImmediate;
  }

  /** Calls back in the next event-loop iteration, after all sockets were read, and before what this leads to by {@link soon}. */
  nextIteration(callback: () => void): void {
    this.#setImmediate(callback);
    this.#arm();
  }

  soon(callback: () => void): void {
    this.#callbacks.push(callback);
    if (this.#armed === 0) this.#arm();
  }

  #arm(): void {
    this.#armed++;
    this.#setImmediate(this.#run);
  }
}
