import type { Lessor } from '@kontiki/lease';
import { type Clock, type Logger, pause } from '@kontiki/std';
import type { Leadership } from './leadership.js';

/** Work that only the leader does. */
export interface LeaderTask {
  start(): void;
  stop(): void;
}

export interface LeaderTasksOptions {
  readonly node: { readonly lessor: Lessor; readBarrier(): Promise<void> };
  readonly leadership: Leadership;
  readonly duties: readonly LeaderTask[];
  /**
   * Added to the remaining time of every lease when this member becomes the leader: clients could not renew leases
   * without a leader.
   */
  readonly leaseExtensionMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Delay before a leader that failed the read barrier tries again. */
const RETRY_MS = 100;

/**
 * Starts lease expiry and the other leader tasks when this member leads and has applied all entries of earlier terms.
 * Stops them as soon as it does not lead any more.
 */
export class LeaderTasks {
  readonly #options: LeaderTasksOptions;
  readonly #stopListening: () => void;
  /** Incremented when the leader changes, to cancel a start that is in progress. */
  #generation = 0;

  constructor(options: LeaderTasksOptions) {
    this.#options = options;
    this.#stopListening = options.leadership.onChange(({ isLeader }) => {
      this.#stopTasks();
      if (isLeader) void this.#startTasks(this.#generation);
    });
  }

  stop(): void {
    this.#stopListening();
    this.#stopTasks();
  }

  #stopTasks(): void {
    this.#generation++;
    this.#options.node.lessor.demote();
    for (const duty of this.#options.duties) duty.stop();
  }

  async #startTasks(generation: number): Promise<void> {
    const { node, duties, leaseExtensionMs, clock, logger } = this.#options;
    while (generation === this.#generation) {
      try {
        await node.readBarrier();
        if (generation !== this.#generation) return;
        node.lessor.promote(leaseExtensionMs);
        for (const duty of duties) duty.start();
        return;
      } catch (error) {
        if (generation !== this.#generation) return;
        logger.warn('failed to start the leader tasks; trying again', { error: String(error) });
        await pause(clock, RETRY_MS);
      }
    }
  }
}
