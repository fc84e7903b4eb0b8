import { type Clock, FairQueue } from '@kontiki/std';

/** Time for all range reads of one event-loop iteration. */
const TIME_SLICE_MS = 2;
/** The same while other requests wait. */
const BUSY_TIME_SLICE_MS = 0.2;
/** While other requests wait, they have this many times as much time as range reads. */
const BUSY_REST = 3;
/** The same while a flood is paced. */
const PACED_REST = 15;
/** The time to write a response to the socket, which happens after the read. */
const MS_PER_BYTE = 3e-7;

/** Resolves when a read may use the next time slice. @param waiting  for the disk: other reads go first until it settles */
export type Pause = (waiting?: Promise<unknown>) => Promise<void>;

export interface RangeSchedulerOptions {
  readonly clock: Pick<Clock, 'monotonic' | 'after'>;
  /** Calls back in the next event-loop iteration, after all sockets were read. */
  nextIteration(callback: () => void): void;
  /** Whether other requests wait. Reads then have a small share of the time. Default: no. */
  isBusy?(): boolean;
  /** Whether the main thread should have idle time. Reads then have a smaller share. Default: no. */
  isPacing?(): boolean;
  /** Whether reads of all clients are started in the order of their arrival. */
  readonly keepsArrivalOrder?: boolean;
}

/**
 * Limits the time that range reads use in one event-loop iteration. So other requests are served even if many clients
 * list keys, and new connections are accepted: Node accepts one per iteration. Clients take turns, also during a long
 * read; the next one is that whose reads have taken the least time.
 */
export class RangeScheduler {
  readonly #options: RangeSchedulerOptions;
  readonly #waiting = new FairQueue<unknown, () => void>(TIME_SLICE_MS);
  /** Time used in this event-loop iteration. */
  #usedMs = 0;
  /** Time of the reads that did not wait for the end of the current rest. */
  #overtakenMs = 0;
  /** A read was started that has not used its time slice. */
  #isReading = false;
  /** `#beginIteration` will be called. */
  #isArmed = false;
  /** This iteration is left to other requests. */
  #isSkipping = false;
  /** As long as other requests wait, the iterations until then are left to them. */
  #restsUntilMs = 0;
  readonly #beginIteration = (): void => {
    this.#isArmed = false;
    const nowMs = this.#options.clock.monotonic();
    const isPacing = this.#options.isPacing?.() === true;
    if (this.#usedMs > 0) {
      const pacedMs = isPacing ? PACED_REST * Math.min(this.#usedMs, TIME_SLICE_MS) : 0;
      this.#restsUntilMs = nowMs + Math.max(pacedMs, BUSY_REST * this.#usedMs);
    }
    this.#usedMs = 0;
    this.#isSkipping = nowMs < this.#restsUntilMs && this.#options.isBusy?.() === true;
    if (this.#isSkipping) return this.#arm(isPacing ? this.#restsUntilMs - nowMs : 0);
    this.#overtakenMs = 0;
    this.#isReading = false;
    if (this.#waiting.size > 0) this.#arm();
    this.#startNext();
  };

  constructor(options: RangeSchedulerOptions) {
    this.#options = options;
  }

  /**
   * Runs a read when it is the turn of its client.
   * @param client  equal (`===`) for all reads that share a turn
   * @param read    must call its argument whenever it has used a time slice
   * @throws the error of `read`
   */
  async run<T>(client: unknown, read: (pause: Pause) => Promise<T>): Promise<T> {
    const { clock } = this.#options;
    const key = this.#keyOf(client);
    if (!this.#overtake(key)) await this.#turn(key);
    let startedMs = clock.monotonic();
    const stop = (): void => {
      this.#worked(key, clock.monotonic() - startedMs);
      this.#isReading = false;
      this.#startNext();
    };
    try {
      return await read(async (waiting) => {
        stop();
        // The read handles the error.
        if (waiting !== undefined) await waiting.catch(() => {});
        await this.#turn(key);
        startedMs = clock.monotonic();
      });
    } finally {
      stop();
    }
  }

  /** Counts the response of a read as its work. Must be called during the read. */
  responded(client: unknown, bytes: number): void {
    this.#worked(this.#keyOf(client), bytes * MS_PER_BYTE);
  }

  /** A client that reads much less than others need not wait for the rest that their reads have caused. @returns whether it reads now */
  #overtake(key: unknown): boolean {
    const waiting = this.#waiting;
    if (!this.#isSkipping || this.#isReading || this.#overtakenMs >= TIME_SLICE_MS) return false;
    this.#isReading = waiting.size > 0 && waiting.isFarBehind(key);
    return this.#isReading;
  }

  #turn(key: unknown): Promise<void> {
    this.#arm();
    return new Promise((resolve) => {
      this.#waiting.add(key, resolve);
      this.#startNext();
    });
  }

  #worked(key: unknown, tookMs: number): void {
    if (this.#isSkipping) this.#overtakenMs += tookMs;
    else this.#usedMs += tookMs;
    // More than a time slice was an interruption, such as garbage collection, which is not the fault of this client.
    this.#waiting.charge(key, Math.min(tookMs, TIME_SLICE_MS));
  }

  /** With one key for all, the order is that of arrival. */
  #keyOf(client: unknown): unknown {
    return this.#options.keepsArrivalOrder === true ? undefined : client;
  }

  #startNext(): void {
    if (this.#isReading || this.#isSkipping) return;
    if (this.#usedMs >= (this.#options.isBusy?.() === true ? BUSY_TIME_SLICE_MS : TIME_SLICE_MS)) return;
    const start = this.#waiting.take();
    if (start === undefined) return;
    this.#isReading = true;
    start();
  }

  #arm(delayMs = 0): void {
    if (this.#isArmed) return;
    this.#isArmed = true;
    if (delayMs > 0) this.#options.clock.after(delayMs, this.#beginIteration);
    else this.#options.nextIteration(this.#beginIteration);
  }
}
