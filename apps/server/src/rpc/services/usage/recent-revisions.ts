import type { MvccStore } from '@kontiki/mvcc';
import type { Clock, Timer } from '@kontiki/std';

const INTERVAL_MS = 5000;
/** The last five minutes. */
const MAX_MARKS = 60;
/** A rate over less time says little. */
const MIN_WINDOW_MS = 1000;

/** The writes after a revision, and the time that they took. */
export interface WriteWindow {
  readonly sinceRevision: number;
  readonly durationMs: number;
}

/** Notes the revision every few seconds. The history then tells the rate of writes, and no write has to be counted. */
export class RecentRevisions {
  readonly #store: Pick<MvccStore, 'revision' | 'compactedRevision'>;
  readonly #clock: Clock;
  readonly #marks: { readonly revision: number; readonly atMs: number }[] = [];
  readonly #timer: Timer;

  constructor(store: Pick<MvccStore, 'revision' | 'compactedRevision'>, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    // None at the start: a member first applies what it has missed, which is not the rate of the cluster.
    this.#timer = clock.every(INTERVAL_MS, () => {
      if (this.#marks.push({ revision: store.revision, atMs: clock.monotonic() }) > MAX_MARKS) this.#marks.shift();
    });
  }

  /** The longest time until now of which no write is compacted; `undefined` if there is none. */
  get window(): WriteWindow | undefined {
    const mark = this.#marks.find(({ revision }) => revision >= this.#store.compactedRevision);
    if (mark === undefined) return undefined;
    const durationMs = Math.round(this.#clock.monotonic() - mark.atMs);
    return durationMs < MIN_WINDOW_MS ? undefined : { sinceRevision: mark.revision, durationMs };
  }

  close(): void {
    this.#timer.cancel();
  }
}
