import { type LogIndex, type RaftDriver, RaftError, type RaftErrorCode } from '@kontiki/raft';
import type { Counter } from '@kontiki/std';
import type { Outcome } from '../apply/state-machine.js';
import { type Condition, ServerError } from '../errors.js';

const CONDITIONS: Partial<Record<RaftErrorCode, Condition>> = {
  NO_LEADER: 'Timeout',
  LEADER_CHANGED: 'LeaderChanged',
  TOO_MANY_WAITING: 'RequestTooManyRequests',
  STOPPED: 'Stopped',
};

/** Counts reads that raft did not confirm, except those that a stopping member aborts. */
export interface ReadBarrierMetrics {
  readonly failed: Counter;
  /** No leader was elected before the request timeout. */
  readonly timedOut: Counter;
}

/** Callbacks of a read that waits. One of them is called, once. Must not throw. */
export interface Reader {
  /** Must read the state synchronously: it includes every write that was acknowledged before the read was requested. */
  read(): void;
  /** @param error ServerError Timeout, LeaderChanged, RequestTooManyRequests, Stopped */
  failed(error: unknown): void;
}

export type ReadDriver = Pick<RaftDriver<Outcome>, 'canReadLocally' | 'readIndex' | 'applied'>;

/**
 * Delays reads until the local state is linearizable: raft returns a read index (dissertation §6.4), and the state
 * machine must have applied it. Reads of one event-loop iteration share a request. A leader without other voters
 * does not need one.
 */
export class ReadBarrier {
  readonly #driver: ReadDriver;
  readonly #metrics: ReadBarrierMetrics;
  readonly #paused: (() => Promise<void> | undefined) | undefined;
  readonly #isFinal: (() => boolean) | undefined;
  /** The latest read index requested from raft, and the reads that wait for it. */
  #readIndex: Promise<LogIndex> | undefined;
  #readers: Reader[] = [];

  /**
   * @param paused  must return a promise while a snapshot is loaded, because the applied state cannot be read then
   * @param isFinal  whether raft has stopped and no other member can accept a write, so that reads need no confirmation
   */
  constructor(
    driver: ReadDriver,
    metrics: ReadBarrierMetrics,
    paused?: () => Promise<void> | undefined,
    isFinal?: () => boolean,
  ) {
    this.#isFinal = isFinal;
    this.#paused = paused;
    this.#driver = driver;
    this.#metrics = metrics;
  }

  /** Calls the reader synchronously if the state is linearizable already. */
  admit(reader: Reader): void {
    if (this.#driver.canReadLocally) return reader.read();
    // Calls that share a request get the same promise.
    const readIndex = this.#driver.readIndex();
    if (readIndex !== this.#readIndex) {
      this.#readIndex = readIndex;
      this.#readers = [];
      void this.#notify(readIndex, this.#readers);
    }
    this.#readers.push(reader);
  }

  /** {@link admit} as a promise. @throws the error of {@link Reader.failed} */
  pass(): Promise<void> {
    return new Promise((resolve, reject) => this.admit({ read: resolve, failed: reject }));
  }

  async #notify(readIndex: Promise<LogIndex>, readers: readonly Reader[]): Promise<void> {
    let failure: { readonly error: unknown } | undefined;
    try {
      await this.#driver.applied.reached(await this.#confirmed(readIndex));
      while (this.#paused?.() !== undefined) await this.#paused();
    } catch (error) {
      if (!this.#isFinal?.()) failure = { error: this.#toServerError(error, readers.length) };
    }
    if (this.#readIndex === readIndex) {
      // No further read can join. Releases the memory of the completed ones.
      this.#readIndex = undefined;
      this.#readers = [];
    }
    for (const reader of readers) {
      if (failure === undefined) reader.read();
      else reader.failed(failure.error);
    }
  }

  /** When the leader changes, the next one confirms the reads, so that clients do not notice an election but by its time. */
  async #confirmed(readIndex: Promise<LogIndex>): Promise<LogIndex> {
    try {
      return await readIndex;
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'LEADER_CHANGED') throw error;
      return await this.#driver.readIndex();
    }
  }

  /** @param readers  number of reads that get this error, for the metrics */
  #toServerError(error: unknown, readers: number): unknown {
    const condition = error instanceof RaftError ? CONDITIONS[error.code] : undefined;
    if (condition === 'Timeout') this.#metrics.timedOut.add(readers);
    else if (condition !== 'Stopped') this.#metrics.failed.add(readers);
    return condition === undefined ? error : new ServerError(condition, { cause: error });
  }
}
