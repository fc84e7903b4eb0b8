import { type Clock, Semaphore } from '@kontiki/std';

/** Shorter values are read at once. */
const LONG_BYTES = 64 * 1024;
/** Of the long values that are read at a time. */
const MAX_BYTES = 4 * 2 ** 20;
/** While many responses wait for their clients, a read still counts after its end, at most for so many checks. */
const QUEUE_CHECKS = { count: 25, everyMs: 10 };

/** Has gets of long values wait before they read the files, so that a burst of them is read as its responses leave. */
export class LongReads {
  readonly #reading = new Semaphore(MAX_BYTES);
  readonly #clock: Clock;
  readonly #isQueueLong: () => boolean;

  constructor(clock: Clock, isQueueLong: () => boolean) {
    this.#clock = clock;
    this.#isQueueLong = isQueueLong;
  }

  /** @param read  reads so many bytes and responds; must not reject */
  run(client: unknown, bytes: number, read: () => Promise<void>): void {
    if (bytes < LONG_BYTES) return void read();
    const readAndWait = async (): Promise<void> => {
      await read();
      for (let checks = 0; checks < QUEUE_CHECKS.count && this.#isQueueLong(); checks++) {
        await new Promise<void>((resolve) => this.#clock.after(QUEUE_CHECKS.everyMs, resolve));
      }
    };
    void this.#reading.run(readAndWait, { weight: bytes, owner: client });
  }
}
