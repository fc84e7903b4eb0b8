import { Deferred } from '@kontiki/std';
import { type Status, StatusCode } from '../status.js';
import { Deadlines } from '../timing/deadlines.js';
import { CANCELLED, type CallHost, type ClientCall, EXPIRED } from './call.js';
import { GrpcCallError } from './call-error.js';
import type { ClientConnection } from './connection.js';
import type { KeepaliveOptions } from './keepalive.js';
import { metadataError } from './metadata.js';

export interface DispatcherOptions {
  /** Calls that wait for a connection or a free stream; further calls fail. */
  readonly maxWaitingCalls: number;
  readonly keepalive: KeepaliveOptions;
  /** Opens a connection. Must return before the connection calls {@link Dispatcher.availabilityChanged}. */
  connect(keepalive: KeepaliveOptions): ClientConnection;
  /** Why a new connection is not established yet, if that is known. */
  connectDelay?(): Error | undefined;
}

const PATH = /^\/[\x21-\x7e]*$/;

/**
 * Queues the calls of a channel until a connection accepts them. At most one connection accepts calls; older ones only
 * finish their open calls.
 *
 * Invariant: while calls wait, there is a connection that will accept them or fail them.
 */
export class Dispatcher implements CallHost {
  readonly deadlines: Deadlines = new Deadlines();
  readonly #options: DispatcherOptions;
  readonly #waiting = new Set<ClientCall>();
  #keepalive: KeepaliveOptions;
  #connection: ClientConnection | undefined;
  #handshake: Deferred<void> | undefined;
  #closed = false;

  constructor(options: DispatcherOptions) {
    this.#options = options;
    this.#keepalive = options.keepalive;
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  /** Sends or queues a call, or fails it immediately. */
  start(call: ClientCall, nowMs: number): void {
    const rejection = this.#rejection(call, nowMs);
    if (rejection !== undefined) return call.finish(rejection, true);
    if (call.signal !== undefined) call.followSignal();
    if (call.deadlineMs !== Number.POSITIVE_INFINITY) this.deadlines.add(call, nowMs);
    this.#connection?.probeIfSilent(nowMs);
    if (this.#waiting.size === 0 && this.#connection?.hasRoom === true) return this.#connection.start(call, nowMs);
    this.#waiting.add(call);
    if (this.#connection === undefined || this.#connection.goAwayReceived)
      this.#connection = this.#options.connect(this.#keepalive);
  }

  /** Connects without a call. @returns `undefined` if a call would not wait for a handshake */
  prepareConnection(nowMs: number): Promise<void> | undefined {
    if (this.#closed) return undefined;
    if (this.#connection === undefined || this.#connection.goAwayReceived)
      this.#connection = this.#options.connect(this.#keepalive);
    this.#connection.probeIfSilent(nowMs);
    if (this.#connection.isConfirmed) return undefined;
    if (this.#handshake === undefined) {
      this.#handshake = new Deferred();
      // The caller need not wait for the outcome.
      this.#handshake.promise.catch(() => undefined);
    }
    return this.#handshake.promise;
  }

  removeWaiting(call: ClientCall): void {
    this.#waiting.delete(call);
  }

  connectDelay(): Error | undefined {
    return this.#connection?.settingsReceived === false ? this.#options.connectDelay?.() : undefined;
  }

  /** The connection may have room, or accepts no further calls. */
  availabilityChanged(connection: ClientConnection, nowMs: number): void {
    if (connection !== this.#connection) return;
    if (this.#handshake !== undefined && connection.isConfirmed) {
      this.#handshake.resolve();
      this.#handshake = undefined;
    }
    for (const call of this.#waiting) {
      if (!connection.hasRoom) break;
      this.#waiting.delete(call);
      connection.start(call, nowMs);
    }
    if (!connection.goAwayReceived) return;
    this.#connection = undefined;
    // Like other gRPC clients: the next connection pings less often.
    if (connection.pingedTooOften) this.#keepalive = { ...this.#keepalive, timeMs: this.#keepalive.timeMs * 2 };
    // Without a server, a new attempt would fail too. After GOAWAY, another server may have taken over.
    if (!connection.settingsReceived) {
      const { endedReason, endedCause: cause } = connection;
      this.#failWaiting({ code: StatusCode.Unavailable, details: endedReason!, cause });
    }
    if (this.#waiting.size > 0 || this.#handshake !== undefined)
      this.#connection = this.#options.connect(this.#keepalive);
  }

  /** Fails waiting and later calls. */
  close(): void {
    this.#closed = true;
    this.#connection = undefined;
    this.#failWaiting(CANCELLED);
  }

  #rejection(call: ClientCall, nowMs: number): Status | undefined {
    if (this.#closed) return { code: StatusCode.Cancelled, details: 'the channel is closed' };
    if (call.signal?.aborted === true) return CANCELLED;
    if (call.optionsProblem !== undefined) return { code: StatusCode.InvalidArgument, details: call.optionsProblem };
    // A text such as '5s' has made a text of the deadline.
    if (typeof call.deadlineMs !== 'number' || Number.isNaN(call.deadlineMs))
      return { code: StatusCode.InvalidArgument, details: 'timeoutMs is not a number' };
    if (call.signal !== undefined && typeof call.signal.addEventListener !== 'function')
      return { code: StatusCode.InvalidArgument, details: 'signal is not an AbortSignal: pass controller.signal' };
    if (call.deadlineMs <= nowMs) return EXPIRED;
    if (!PATH.test(call.path)) return { code: StatusCode.InvalidArgument, details: `${call.path} is not a valid path` };
    const fault = call.metadata === undefined ? undefined : metadataError(call.metadata);
    if (fault !== undefined) return { code: StatusCode.InvalidArgument, details: fault };
    if (this.#waiting.size < this.#options.maxWaitingCalls) return undefined;
    return { code: StatusCode.ResourceExhausted, details: `${this.#waiting.size} calls wait already` };
  }

  #failWaiting(status: Status): void {
    this.#handshake?.reject(new GrpcCallError(status, true));
    this.#handshake = undefined;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const call of waiting) call.finish(status, true);
  }
}
