import type { ObservedHold } from './check-holds.js';

/** The time during which one holder has a lock; all times are milliseconds of one clock. */
export interface Tenure {
  readonly holder: string;
  /** The create revision of the lock's key: it increases from holder to holder. */
  readonly revision: number;
  readonly fromMs: number;
  /** The end of the time for which the holder relies on it: a TTL after it sent the last confirmed renewal. */
  untilMs: number;
  /** When a client was first informed that this key is deleted. */
  goneMs: number;
}

/** Records the holders of one lock over time, as observed by the clients. */
export class Tenures {
  readonly #lock: string;
  #open: Tenure[] = [];
  /** The tenures that have ended. */
  readonly holds: ObservedHold[] = [];
  #onDeleted: (() => void)[] = [];
  /** The number of tenures, and of those that ended involuntarily. */
  count = 0;
  lost = 0;

  constructor(lock: string) {
    this.#lock = lock;
  }

  /** A client was informed that it holds the lock. */
  begin(tenure: Omit<Tenure, 'goneMs'>): Tenure {
    this.count++;
    this.goneBefore(tenure.revision, tenure.fromMs);
    const begun = { ...tenure, goneMs: Number.POSITIVE_INFINITY };
    this.#open.push(begun);
    return begun;
  }

  /** A client was informed that all keys of the lock from before this revision are deleted. */
  goneBefore(revision: number, nowMs: number): void {
    for (const tenure of this.#open) {
      if (tenure.revision < revision) tenure.goneMs = Math.min(tenure.goneMs, nowMs);
    }
    for (const resolve of this.#onDeleted.splice(0)) resolve();
  }

  /** Resolves when a client is next informed that the key is deleted. */
  gone(): Promise<void> {
    return new Promise((resolve) => this.#onDeleted.push(resolve));
  }

  /** The holder stops relying on the lock. @param lost  involuntarily */
  end(tenure: Tenure, lost: boolean): void {
    if (lost) this.lost++;
    this.#open = this.#open.filter((other) => other !== tenure);
    const { holder: by, untilMs: toMs, ...rest } = tenure;
    this.holds.push({ ...rest, by, toMs, key: this.#lock, queue: { name: this.#lock, permits: 1 } });
  }
}
