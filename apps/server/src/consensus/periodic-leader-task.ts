import type { Clock, Logger, Timer } from '@kontiki/std';
import type { LeaderTask } from './leader-tasks.js';

export interface PeriodicLeaderTaskOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** 0 disables the task. */
  readonly everyMs: number;
  /** Run the first round when this member becomes the leader, not one interval later. */
  readonly atOnce?: boolean;
  /** Completes the log message "failed to …". */
  readonly purpose: string;
  /** One round. Must check `stillLeads` after each `await` and end if it is false. */
  run(stillLeads: () => boolean): Promise<void>;
}

/** Work that the leader repeats at an interval. Rounds do not overlap. */
export class PeriodicLeaderTask implements LeaderTask {
  readonly #options: PeriodicLeaderTaskOptions;
  #timer: Timer | undefined;
  /** Incremented by `start` and `stop`, so that a round that began earlier has no effect. */
  #generation = 0;
  #running = false;

  constructor(options: PeriodicLeaderTaskOptions) {
    this.#options = options;
  }

  start(): void {
    this.stop();
    const { clock, everyMs, atOnce = false } = this.#options;
    if (everyMs === 0) return;
    this.#running = false;
    this.#timer = clock.every(everyMs, () => void this.#round());
    if (atOnce) void this.#round();
  }

  stop(): void {
    this.#generation++;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  async #round(): Promise<void> {
    if (this.#running) return;
    const generation = this.#generation;
    const stillLeads = (): boolean => generation === this.#generation;
    this.#running = true;
    try {
      await this.#options.run(stillLeads);
    } catch (error) {
      const { logger, purpose } = this.#options;
      if (stillLeads()) logger.warn(`failed to ${purpose}`, { error: String(error) });
    } finally {
      if (stillLeads()) this.#running = false;
    }
  }
}
