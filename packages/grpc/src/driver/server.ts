import type { Socket } from 'node:net';
import {
  CALLBACK,
  CLOCK,
  type Clock,
  guardCallbacks,
  type Logger,
  noopLogger,
  OBJECT,
  type OptionNames,
  required,
  type Timer,
} from '@kontiki/std';
import { checker } from '../errors.js';
import { BlockPool } from '../frames/output.js';
import { Admissions } from '../limits/admissions.js';
import { Budget } from '../limits/guards.js';
import { type GrpcLimits, limitsOf } from '../limits/limits.js';
import type { Method } from '../method.js';
import type { ConnectionObserver, ServerContext } from '../server/server-context.js';
import type { ServerStream } from '../server/server-stream.js';
import { checkStatus, type Status, StatusCode } from '../status.js';
import { Deadlines, type Expiring } from '../timing/deadlines.js';
import { TurnScheduler } from '../timing/turn-scheduler.js';
import { DeadlineTimer } from './deadline-timer.js';
import { nodeInflate } from './gunzip.js';
import { type AcceptOptions, ServerSocket, type SocketHost } from './server-socket.js';

export interface GrpcServerOptions {
  /** By exact path: `/package.Service/Method`. */
  readonly methods: ReadonlyMap<string, Method>;
  /** Returns the status for unknown paths. */
  unknownPath(path: string): Status;
  readonly limits?: Partial<GrpcLimits>;
  /** Status of unary calls above `maxUnaryCallsOfAll`. Default: ResourceExhausted. */
  readonly overloaded?: Status;
  readonly clock: Clock;
  readonly logger?: Logger;
  readonly observe?: ConnectionObserver;
  /** Slows clients down: the time to wait after each `maxIterationMs` of work, for example while memory is short. */
  readonly pauseMs?: () => number;
  /** Calls back in the next event-loop iteration, after all sockets were read. Default: `setImmediate`. */
  readonly nextIteration?: (callback: () => void) => void;
}

const OPTION_NAMES: OptionNames<GrpcServerOptions> = {
  methods: required(OBJECT),
  unknownPath: required(CALLBACK),
  limits: true,
  overloaded: true,
  clock: required(CLOCK),
  logger: true,
  observe: true,
  pauseMs: true,
  nextIteration: true,
};

const MIN_TICK_MS = 10;
const MAX_TICK_MS = 1000;
/** How long acknowledgements of PING wait for a response with which they are written. */
const LATE_FLUSH_MS = 5;
/** Output that has not moved for so long is stalled. */
const STALL_MS = 1000;

/** A gRPC server for sockets that the caller accepts. */
export class GrpcServer {
  readonly #shared: ServerContext;
  readonly #clock: Clock;
  readonly #sockets = new Set<ServerSocket>();
  readonly #host: SocketHost;
  readonly #tickMs: number;
  #toFlush: ServerSocket[] = [];
  #toFlushLate: ServerSocket[] = [];
  /** The queued output fits until so much was reserved in all. */
  #queueFitsUntil = 0;
  /** The sockets with stalled output, and when they were found. */
  #stalled: ServerSocket[] = [];
  #stalledAtMs = Number.NEGATIVE_INFINITY;
  #tickTimer: Timer | undefined;
  #draining: Promise<void> | undefined;
  #onEmpty: (() => void) | undefined;
  readonly #flushNow = (): void => this.#flush();

  /** @throws GrpcError GRPC_BAD_OPTION */
  constructor(options: GrpcServerOptions) {
    checker.options('new GrpcServer', options, OPTION_NAMES);
    const limits = limitsOf(options.limits);
    const { maxLongRequestBytesOfAll: maxLongBytes = Number.POSITIVE_INFINITY } = limits;
    const deadlines = new Deadlines();
    const deadlineTimer = new DeadlineTimer(options.clock, deadlines, expire);
    const logger = options.logger ?? noopLogger;
    const onHandlerError = (path: string, error: unknown): void =>
      logger.error('a gRPC handler threw', { path, error });
    this.#clock = options.clock;
    this.#tickMs = tickIntervalOf(limits);
    this.#shared = {
      methods: options.methods,
      unknownPath: (path) => {
        try {
          const status = options.unknownPath(path);
          checkStatus(status);
          return status;
        } catch (error) {
          onHandlerError(path, error);
          return { code: StatusCode.Internal, details: 'internal error' };
        }
      },
      limits,
      messages: {
        maxReceiveBytes: limits.maxReceiveBytes,
        maxInflateRatio: limits.maxInflateRatio,
        inflate: nodeInflate,
      },
      deadlines,
      pool: new BlockPool(limits.maxPooledBytes),
      queued: new Budget(limits.maxQueuedBytesOfAll),
      reading: new Budget(limits.maxQueuedBytesOfAll / 8),
      received: new Budget(limits.maxReceivedBytesOfAll),
      unaryCalls: new Budget(limits.maxUnaryCallsOfAll),
      admissions: Number.isFinite(maxLongBytes) ? new Admissions(maxLongBytes) : undefined,
      overloaded: options.overloaded ?? { code: StatusCode.ResourceExhausted, details: 'grpc: too many open calls' },
      observer: guardCallbacks(options.observe ?? {}, ['opened', 'closed', 'refusedStream', 'guardTripped'], (error) =>
        logger.error('an observer of the gRPC server threw an exception, which is ignored', { error }),
      ),
      onHandlerError,
    };
    this.#host = {
      shared: this.#shared,
      clock: options.clock,
      turns: new TurnScheduler({
        clock: options.clock,
        maxIterationMs: limits.maxIterationMs,
        pauseMs: options.pauseMs,
        floodPauseMs: limits.floodPauseMs ?? 0,
        nextIteration: options.nextIteration ?? ((callback) => void setImmediate(callback)),
      }),
      tlsBuffers: new Budget(limits.maxQueuedBytesOfAll / 4),
      scheduleFlush: (socket) => this.#scheduleFlush(socket),
      scheduleLateFlush: (socket) => this.#scheduleLateFlush(socket),
      received: () => {
        deadlineTimer.update();
        if (this.#shared.received.exhausted) this.#dropLargest('maxReceivedBytesOfAll');
      },
      closed: (socket) => this.#socketClosed(socket),
    };
  }

  /** Including those that are being closed. */
  get connections(): number {
    return this.#sockets.size;
  }

  /** Unary calls of all connections that wait for their response. */
  get openUnaryCalls(): number {
    return this.#shared.unaryCalls.used;
  }

  /** Output of all connections that waits for their clients: see `maxQueuedBytesOfAll`. */
  get queuedBytes(): number {
    return this.#shared.queued.used;
  }

  /** The part of {@link queuedBytes} that its clients have stopped reading. */
  get stalledBytes(): number {
    return this.#findStalled().reduce((sum, { stalledBytes }) => sum + stalledBytes, 0);
  }

  /**
   * For a server that lacks memory. It closes the connections that have {@link stalledBytes}, those with the most first,
   * and drains idle TLS connections whose buffers have grown. `keep` of each kind stay open.
   * @returns how many it ends
   */
  closeInactive(keep: number): number {
    const nowMs = this.#clock.monotonic();
    const idle = [...this.#sockets].filter((socket) => socket.hasIdleBuffers(nowMs - STALL_MS)).slice(keep);
    for (const { connection } of idle) connection.drain(nowMs);
    const stalled = this.#findStalled().filter(({ stalledBytes }) => stalledBytes > 0);
    const excess = stalled.sort((a, b) => a.stalledBytes - b.stalledBytes).slice(keep);
    for (const socket of excess) socket.destroy();
    return idle.length + excess.length;
  }

  /** Whether received data waits, because more arrives than can be processed. */
  get isBusy(): boolean {
    return this.#host.turns.isBusy;
  }

  /** Whether a flood is slowed down in favour of quiet clients: see `floodPauseMs`. */
  get isPacing(): boolean {
    return this.#host.turns.isPacing;
  }

  /** Takes over an accepted socket. The server closes it. */
  accept(socket: Socket, options: AcceptOptions = {}): void {
    if (this.#draining !== undefined) socket.destroy();
    // Its `close` event was emitted before anything listened to it.
    if (socket.destroyed) return;
    this.#sockets.add(new ServerSocket(socket, this.#host, options));
    this.#tickTimer ??= this.#clock.every(this.#tickMs, () => this.#tick());
  }

  /**
   * Closes all connections with GOAWAY, after their open calls. Resolves when all are closed, at the latest after
   * `graceMs`. Later sockets are closed immediately.
   */
  drain(graceMs: number): Promise<void> {
    this.#draining ??= this.#drain(graceMs);
    return this.#draining;
  }

  async #drain(graceMs: number): Promise<void> {
    if (this.#sockets.size === 0) return;
    const empty = new Promise<void>((resolve) => {
      this.#onEmpty = resolve;
    });
    const nowMs = this.#clock.monotonic();
    for (const { connection } of this.#sockets) connection.drain(nowMs);
    const forceTimer = this.#clock.after(graceMs, () => {
      for (const { connection } of this.#sockets) connection.stop('server stopped');
      this.#flush();
      const destroyTimer = this.#clock.after(this.#shared.limits.closeGraceMs, () => {
        for (const socket of this.#sockets) socket.destroy();
      });
      void empty.then(() => destroyTimer.cancel());
    });
    await empty;
    forceTimer.cancel();
  }

  /** Each connection writes once for all responses that become ready by one event, such as a read or a commit. */
  #scheduleFlush(socket: ServerSocket): void {
    // Runs when the pending promises have settled, but before the next event.
    if (this.#toFlush.push(socket) === 1) queueMicrotask(() => process.nextTick(this.#flushNow));
  }

  #scheduleLateFlush(socket: ServerSocket): void {
    if (this.#toFlushLate.push(socket) > 1) return;
    this.#clock.after(LATE_FLUSH_MS, () => {
      const sockets = this.#toFlushLate;
      this.#toFlushLate = [];
      for (const late of sockets) late.flush();
    });
  }

  #flush(): void {
    const sockets = this.#toFlush;
    this.#toFlush = [];
    for (const socket of sockets) socket.flush();
    if (this.#shared.queued.exhausted) this.#dropLargest('maxQueuedBytesOfAll');
  }

  #findStalled(): readonly ServerSocket[] {
    const nowMs = this.#clock.monotonic();
    if (nowMs < this.#stalledAtMs + STALL_MS) return this.#stalled;
    this.#stalledAtMs = nowMs;
    for (const socket of this.#sockets) socket.findStalled();
    return (this.#stalled = [...this.#sockets].filter(({ stalledBytes }) => stalledBytes > 0));
  }

  /** Closes the connections that use the most memory until the shared budget is kept; those with stalled output first. */
  #dropLargest(limit: 'maxQueuedBytesOfAll' | 'maxReceivedBytesOfAll'): void {
    const isQueued = limit === 'maxQueuedBytesOfAll';
    const budget = isQueued ? this.#shared.queued : this.#shared.received;
    while (budget.exhausted && !(isQueued && this.#queueFits())) {
      const largest = isQueued
        ? (largestOf(this.#findStalled(), 'stalledBytes') ?? largestOf(this.#sockets, 'queuedBytes'))
        : largestOf(this.#sockets, 'receivedBytes');
      if (largest === undefined) return;
      largest.drop(limit);
    }
  }

  /** Whether the queued output is within its limit if a buffer that many connections send counts once. */
  #queueFits(): boolean {
    const { queued, limits } = this.#shared;
    if (queued.reservedInAll < this.#queueFitsUntil) return true;
    const buffers = new Set<ArrayBufferLike>();
    let freeBytes = limits.maxQueuedBytesOfAll - queued.used;
    for (const { connection } of this.#sockets) freeBytes += connection.calls.sender.data.sharedBytes(buffers);
    this.#queueFitsUntil = queued.reservedInAll + freeBytes;
    return freeBytes > 0;
  }

  #tick(): void {
    const nowMs = this.#clock.monotonic();
    for (const socket of this.#sockets) socket.tick(nowMs);
    if (this.queuedBytes > 0 || this.#stalled.length > 0) this.#findStalled();
    this.#shared.admissions?.tick(nowMs, this.isBusy);
  }

  #socketClosed(socket: ServerSocket): void {
    this.#sockets.delete(socket);
    if (this.#sockets.size > 0) return;
    this.#tickTimer?.cancel();
    this.#tickTimer = undefined;
    this.#onEmpty?.();
  }
}

function largestOf(
  sockets: Iterable<ServerSocket>,
  measure: 'stalledBytes' | 'queuedBytes' | 'receivedBytes',
): ServerSocket | undefined {
  let largest: ServerSocket | undefined;
  let largestBytes = 0;
  for (const socket of sockets) {
    const bytes = socket[measure];
    if (bytes > largestBytes) [largest, largestBytes] = [socket, bytes];
  }
  return largest;
}

function expire(item: Expiring): void {
  (item as ServerStream).expire();
}

/** Often enough for the shortest of the times that are looked at. */
function tickIntervalOf(limits: GrpcLimits): number {
  const shortest = Math.min(
    limits.handshakeMs,
    limits.settingsAckMs,
    limits.frameMs,
    limits.messageMs,
    limits.idleMs,
    limits.maxAgeMs,
    limits.closeGraceMs,
    limits.keepaliveIntervalMs,
    limits.keepaliveTimeoutMs,
  );
  return Math.min(Math.max(shortest / 4, MIN_TICK_MS), MAX_TICK_MS);
}
