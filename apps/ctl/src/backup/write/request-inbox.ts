import { type Clock, type Logger, pause } from '@kontiki/std';
import { parseRequestName } from '../format/file-names.js';
import { listAll, REQUEST_PREFIX, type Storage } from '../storage/storage.js';

const MIN_LOOK_MS = 1_000;
const MAX_LOOK_MS = 10_000;

export interface InboxOptions {
  readonly storage: Storage;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly intervalMs: number;
}

/** Requests that one snapshot is to serve. */
export interface TakenRequests {
  /** The age from which the last full snapshot is too old for one of them. */
  readonly fullEveryMs: number;
  /** Tells those who wait that the backup is up to date. It never rejects. */
  answer(): Promise<void>;
  /** Leaves them for the next snapshot. */
  putBack(): void;
}

/** The requests of `backup run --once` to a running service. Each is an empty file, and its removal is the answer. */
export class RequestInbox {
  readonly #options: InboxOptions;
  #listed: readonly string[] = [];
  readonly #taken = new Set<string>();

  constructor(options: InboxOptions) {
    this.#options = options;
  }

  get hasRequests(): boolean {
    return this.#listed.some((name) => !this.#taken.has(name));
  }

  /** Looks for requests until the signal. It never rejects: the writer reports a storage that fails. */
  async run(signal: AbortSignal): Promise<void> {
    const { storage, clock, intervalMs } = this.#options;
    const look = async (): Promise<void> => {
      await pause(clock, Math.min(Math.max(intervalMs, MIN_LOOK_MS), MAX_LOOK_MS), signal);
      const files = await listAll(storage, { prefix: REQUEST_PREFIX });
      this.#listed = files.map(({ name }) => name).filter((name) => parseRequestName(name) !== undefined);
      for (const name of this.#taken) if (!this.#listed.includes(name)) this.#taken.delete(name);
    };
    while (!signal.aborted) await look().catch(() => undefined);
  }

  take(): TakenRequests {
    const { storage, logger } = this.#options;
    const names = this.#listed.filter((name) => !this.#taken.has(name));
    for (const name of names) this.#taken.add(name);
    return {
      fullEveryMs: Math.min(...names.map((name) => parseRequestName(name)!.fullEveryMs)),
      async answer() {
        for (const name of names) {
          await storage.remove(name).then(
            () => logger.info('served a request for a backup', { file: name }),
            (error: Error) => logger.warn('a request cannot be answered', { error: error.message }),
          );
        }
      },
      putBack: () => {
        for (const name of names) this.#taken.delete(name);
      },
    };
  }
}
