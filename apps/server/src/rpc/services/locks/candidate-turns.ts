import { type Clock, pause, Semaphore } from '@kontiki/std';

/** So many candidates create their keys at a time. They share a write of the log. */
const MAX_ENTERING = 64;
/** While memory is short, so many begin in each pause between two rounds of requests. */
const PER_PAUSE = 8;

/**
 * Lets the candidates and observers of locks and elections in by turns. Each takes about 20 KB, and a burst would have
 * all of that before the member could refuse new keys.
 */
export class CandidateTurns {
  readonly #entering = new Semaphore(MAX_ENTERING);
  readonly #pausing = new Semaphore(1);
  readonly #clock: Clock;
  readonly #pauseMs: () => number;

  /** @param pauseMs  see `Allowance.pauseMs` */
  constructor(clock: Clock, pauseMs: () => number) {
    this.#clock = clock;
    this.#pauseMs = pauseMs;
  }

  /** @param client  clients take turns */
  run<T>(client: unknown, enter: () => Promise<T>): Promise<T> {
    const paced = async (): Promise<T> => {
      if (this.#pauseMs() > 0) await this.#pausing.run(() => pause(this.#clock, this.#pauseMs() / PER_PAUSE));
      return enter();
    };
    return this.#entering.run(paced, { owner: client });
  }
}
