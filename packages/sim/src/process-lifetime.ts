import type { Timer } from '@kontiki/std';
import type { Timeline } from './timeline.js';

/** Duration of an event-loop iteration of a process; all input within it is processed together. */
const ITERATION_MS = 0.02;

/**
 * The timers of one process: they are delayed while it is paused.
 *
 * Invariant: once `alive` is false, no callback runs.
 */
export class ProcessLifetime {
  readonly timeline: Timeline;
  #alive = true;
  #pausedUntilMs = 0;
  #pendingTimers = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  get alive(): boolean {
    return this.#alive;
  }

  /** Remaining time of a pause; 0 if the process is running. */
  get pausedMs(): number {
    return Math.max(0, this.#pausedUntilMs - this.timeline.nowMs);
  }

  /** Number of callbacks that have neither run nor been cancelled. */
  get pendingTimers(): number {
    return this.#pendingTimers;
  }

  end(): void {
    this.#alive = false;
  }

  /** Delays all callbacks until `untilMs`, in the same order, as SIGSTOP and SIGCONT do. */
  pause(untilMs: number): void {
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, untilMs);
  }

  after(delayMs: number, callback: () => void): Timer {
    const cancel = (): void => {
      if (!event.cancelled) this.#pendingTimers--;
      event.cancelled = true;
    };
    const event = this.timeline.after(delayMs, () => {
      if (!this.#alive) return;
      const { pausedMs } = this;
      if (pausedMs > 0) return this.timeline.again(event, pausedMs);
      cancel();
      callback();
    });
    this.#pendingTimers++;
    return { cancel };
  }

  /** Calls back in the next event-loop iteration, in the order of the calls. */
  soon(callback: () => void): void {
    this.after(ITERATION_MS, callback);
  }
}
