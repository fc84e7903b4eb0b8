import type { Clock, Counter, Logger, Timer } from '@kontiki/std';
import type { LeaderTask } from './leader-tasks.js';

export interface HeartbeatMonitorOptions {
  /** Heartbeat interval. */
  readonly everyMs: number;
  readonly late: Counter;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Detects event-loop delays that postpone the heartbeats of the leader. */
export class HeartbeatMonitor implements LeaderTask {
  readonly #options: HeartbeatMonitorOptions;
  #timer: Timer | undefined;
  #checkedMs = 0;

  constructor(options: HeartbeatMonitorOptions) {
    this.#options = options;
  }

  start(): void {
    this.stop();
    const { clock, everyMs } = this.#options;
    this.#checkedMs = clock.monotonic();
    this.#timer = clock.every(everyMs, () => this.#check());
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #check(): void {
    const { clock, everyMs, late, logger } = this.#options;
    const nowMs = clock.monotonic();
    const exceededMs = nowMs - this.#checkedMs - 2 * everyMs;
    this.#checkedMs = nowMs;
    if (exceededMs <= 0) return;
    late.add();
    logger.warn('leader failed to send out heartbeat on time; the event loop is overloaded', {
      'heartbeat-interval-ms': everyMs,
      'exceeded-ms': Math.round(exceededMs),
    });
  }
}
