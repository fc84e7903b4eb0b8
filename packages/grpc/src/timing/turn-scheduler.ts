import { type Clock, FairQueue } from '@kontiki/std';
import { FloodDetector } from './flood-detector.js';

/** Work of an event-loop iteration below which its end does not matter. Saves a callback for each request. */
const UNTIMED_MS = 0.5;
/** Share of `maxIterationMs` while data waits beside quiet clients: the shorter the iterations, the sooner a client with little to do is served. */
const BUSY_SHARE = 0.1;
/** But received data gets at least this part of an iteration, so that it does not pile up beside long work of another kind. */
const MIN_PART = 0.07;
/** Cost that a connection may cause in a row after it was idle. */
const BURST = 0.2;

export interface TurnSchedulerOptions {
  readonly clock: Pick<Clock, 'monotonic' | 'after'>;
  /** Work of one event-loop iteration, after which connections have to wait: less beside quiet clients. 0 serves one in each iteration. */
  readonly maxIterationMs: number;
  /** See `GrpcLimits`. */
  readonly floodPauseMs: number;
  /** See `GrpcServerOptions`. */
  readonly pauseMs?: (() => number) | undefined;
  /** Calls back in the next event-loop iteration, after all sockets were read. */
  nextIteration(callback: () => void): void;
}

/** A connection with received data that was not processed. */
export interface WaitingConnection {
  /** Processes the oldest chunk. Must report the work with {@link TurnScheduler.worked}. */
  receiveNext(): void;
}

interface Turn {
  readonly connection: WaitingConnection;
  readonly sinceMs: number;
}

/**
 * Limits the work of one event-loop iteration, so that the sockets of all clients are read often. Connections whose data
 * arrives later take turns in the following iterations: the next one is that which has caused the least work, so a client
 * that sends little need not wait for those that send as much as they can. While there is time left and none waits, data
 * is processed at once.
 *
 * Order alone does not protect quiet clients from the garbage collection and the disk writes that a flood causes. So a flood
 * can be paced: its turns have pauses between them.
 */
export class TurnScheduler {
  readonly #options: TurnSchedulerOptions;
  readonly #queue = new FairQueue<WaitingConnection, Turn>(BURST);
  readonly #flood = new FloodDetector();
  #isPacing = false;
  /** Work of this iteration, and its limit. */
  #usedMs = 0;
  #limitMs: number;
  #beganMs = Number.NEGATIVE_INFINITY;
  /** `#beginIteration` will be called. */
  #isArmed = false;
  readonly #beginIteration = (): void => {
    this.#isArmed = false;
    this.#usedMs = 0;
    const { clock, maxIterationMs, floodPauseMs } = this.#options;
    const nowMs = clock.monotonic();
    const lastMs = nowMs - this.#beganMs;
    this.#beganMs = nowMs;
    const isContended = this.isBusy && this.#flood.hasQuietClients(nowMs);
    this.#isPacing = isContended && floodPauseMs > 0 && this.#flood.needsPacing(nowMs);
    // Before anything else is scheduled for the next iteration, so that this comes first again.
    if (this.isBusy) this.#arm();
    this.#limitMs = isContended
      ? Math.min(maxIterationMs, Math.max(BUSY_SHARE * maxIterationMs, this.#isPacing ? 0 : MIN_PART * lastMs))
      : maxIterationMs;
    do {
      const turn = this.#queue.take();
      if (turn === undefined) return;
      this.#flood.turnTaken(nowMs, nowMs - turn.sinceMs, this.#queue.size);
      turn.connection.receiveNext();
    } while (this.#isInTime);
  };
  readonly #awaitIteration = (): void => this.#options.nextIteration(this.#beginIteration);

  constructor(options: TurnSchedulerOptions) {
    this.#options = options;
    this.#limitMs = options.maxIterationMs;
  }

  /** Whether data may be processed at once. Otherwise call {@link enqueue}. */
  get isFree(): boolean {
    return this.#queue.size === 0 && this.#isInTime;
  }

  /** Whether received data waits for its turn. */
  get isBusy(): boolean {
    return this.#queue.size > 0;
  }

  /**
   * Whether urgent data may be processed although others wait. Clients that send much of it take turns as well, or they could
   * keep all others waiting.
   */
  get isFreeForUrgent(): boolean {
    return this.#usedMs < 2 * this.#limitMs;
  }

  /**
   * Whether data of a client that was idle may be processed although others wait. The limit is higher: such a client causes
   * little work, and in its next turn it would wait for the rest of this event-loop iteration.
   */
  get isFreeForIdle(): boolean {
    return this.#usedMs < Math.max(8 * this.#limitMs, 2 * this.#options.maxIterationMs);
  }

  /** Whether a connection would have the next turn, because it has caused much less work than others. */
  isNext(connection: WaitingConnection): boolean {
    return this.#queue.isFarBehind(connection);
  }

  /** Whether turns have pauses between them. */
  get isPacing(): boolean {
    return this.#isPacing;
  }

  /** Must be called for requests of clients that were idle. */
  quietRequest(nowMs: number): void {
    this.#flood.quietRequest(nowMs);
  }

  /** Must be called once for every chunk that waits. */
  enqueue(connection: WaitingConnection): void {
    this.#queue.add(connection, { connection, sinceMs: this.#options.clock.monotonic() });
    this.#arm();
  }

  /**
   * Reports work for a connection.
   * @param tookMs  time of the main thread
   * @param cost    estimate of the time that the work takes without interruptions, such as garbage collection: these
   *   must not delay the connection in which they happened
   */
  worked(connection: WaitingConnection, tookMs: number, cost: number): void {
    this.#usedMs += tookMs;
    if (this.#usedMs >= UNTIMED_MS) this.#arm();
    this.#queue.charge(connection, cost);
  }

  get #isInTime(): boolean {
    return this.#usedMs < this.#limitMs;
  }

  #arm(): void {
    if (this.#isArmed) return;
    this.#isArmed = true;
    const pauseMs = Math.max(this.#isPacing ? this.#options.floodPauseMs : 0, this.#options.pauseMs?.() ?? 0);
    if (pauseMs > 0) this.#options.clock.after(pauseMs, this.#awaitIteration);
    else this.#awaitIteration();
  }
}
