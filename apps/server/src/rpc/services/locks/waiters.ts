import { type Clock, pause } from '@kontiki/std';

/** A stop goes on if no waiter has ended for this time, as without a quorum. */
const MAX_STALL_MS = 1000;
const POLL_MS = 10;

export interface Waiter {
  readonly createRevision: number;
  /** Must end the wait, delete the key, and then call {@link Waiters.delete}. */
  dismiss(): void;
}

/** The calls that wait for a lock or an election at this member, so that a stop leaves none of their keys behind. */
export class Waiters {
  readonly #clock: Clock;
  readonly #all = new Set<Waiter>();
  #areDismissed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether the member stops, and lets no call wait any more. */
  get areDismissed(): boolean {
    return this.#areDismissed;
  }

  add(waiter: Waiter): void {
    this.#all.add(waiter);
    if (this.#areDismissed) waiter.dismiss();
  }

  delete(waiter: Waiter): void {
    this.#all.delete(waiter);
  }

  /**
   * Dismisses the waiters while their connections close, and resolves when both have ended. Raft must still run.
   * @param graceMs  after which `closing` cuts the open calls. Short waits get one half, and the deletes the other
   */
  async stopDuring(closing: Promise<void>, graceMs: number): Promise<void> {
    const timer = this.#clock.after(graceMs / 2, () => this.#dismissAll());
    await closing.finally(() => timer.cancel());
    this.#dismissAll();
    for (let stalledMs = 0; this.#all.size > 0 && stalledMs < MAX_STALL_MS;) {
      const before = this.#all.size;
      await pause(this.#clock, POLL_MS);
      stalledMs = this.#all.size < before ? 0 : stalledMs + POLL_MS;
    }
  }

  #dismissAll(): void {
    if (this.#areDismissed) return;
    this.#areDismissed = true;
    // The newest first, because each delete is repeated if the key ahead of it is gone by then.
    for (const waiter of [...this.#all].sort((a, b) => b.createRevision - a.createRevision)) waiter.dismiss();
  }
}
