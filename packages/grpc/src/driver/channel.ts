import {
  type AsyncClosable,
  CLOCK,
  type Clock,
  checkBytes,
  NAME,
  type OptionNames,
  required,
  type Timer,
} from '@kontiki/std';
import { parseAddress } from '../client/address.js';
import type { CallOptions, ClientCall } from '../client/call.js';
import type { ClientConnection } from '../client/connection.js';
import { Dispatcher } from '../client/dispatcher.js';
import { badOption, type ChannelLimitOptions, channelLimitsOf, checkHeader } from '../client/options.js';
import { type ClientStream, StreamCall } from '../client/stream-call.js';
import { UnaryCall } from '../client/unary-call.js';
import { checker } from '../errors.js';
import { BlockPool } from '../frames/output.js';
import type { Expiring } from '../timing/deadlines.js';
import { ClientSocket, type TlsMaterial } from './client-socket.js';
import { DeadlineTimer } from './deadline-timer.js';
import { lookupDelay } from './dial.js';
import { nodeInflate } from './gunzip.js';

export interface GrpcChannelOptions extends ChannelLimitOptions {
  /** `host:port`, `[IPv6]:port` or `unix:path`. */
  readonly address: string;
  /** Default: without TLS. */
  readonly tls?: TlsMaterial;
  /** Name of the server, sent with each call and checked against its certificate. Default: `address`. */
  readonly authority?: string;
  readonly clock: Clock;
  /** @internal The id of an HTTP/2 setting that is sent before all others, with the value 1. */
  readonly privateSetting?: number | undefined;
}

const OPTION_NAMES: OptionNames<GrpcChannelOptions> = {
  address: required(NAME),
  tls: true,
  authority: true,
  clock: required(CLOCK),
  privateSetting: true,
  connectTimeoutMs: true,
  keepalive: true,
  maxMessageBytes: true,
  streamWindowBytes: true,
  maxWaitingCalls: true,
  userAgent: true,
};

const MAX_FREE_BYTES = 4 * 1024 * 1024;
/** Stream ids are odd and have 31 bits. */
const MAX_CALLS_PER_CONNECTION = 2 ** 30;
const MIN_TICK_MS = 10;
const MAX_TICK_MS = 1000;

/**
 * Calls to one server. Connects with the first call, and reconnects with the next call after a disconnect. Never
 * retries a call. An idle connection does not keep the process alive.
 */
export class GrpcChannel implements AsyncClosable {
  readonly #clock: Clock;
  readonly #dispatcher: Dispatcher;
  readonly #deadlineTimer: DeadlineTimer;
  readonly #sockets = new Set<ClientSocket>();
  readonly #tickMs: number;
  #tickTimer: Timer | undefined;
  #closed: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  /** @throws GrpcError GRPC_BAD_OPTION */
  constructor(options: GrpcChannelOptions) {
    checker.options('new GrpcChannel', options, OPTION_NAMES);
    const { address: target, tls, authority, clock, privateSetting, ...limitOptions } = options;
    const limits = channelLimitsOf(limitOptions);
    const address = parseAddress(target);
    if (address === undefined) badOption('address', target, 'is not host:port, [IPv6]:port or unix:path');
    if (authority !== undefined) checkHeader('authority', authority);
    this.#clock = clock;
    this.#tickMs = Math.min(
      Math.max(Math.min(limits.keepalive.timeMs, limits.keepalive.timeoutMs) / 4, MIN_TICK_MS),
      MAX_TICK_MS,
    );
    const common = {
      address,
      target,
      tls,
      privateSetting,
      serverName: authority,
      authority: authority ?? ('path' in address ? 'localhost' : target),
      scheme: tls === undefined ? 'http' : 'https',
      userAgent: limits.userAgent,
      messages: {
        maxReceiveBytes: limits.maxMessageBytes,
        maxInflateRatio: Number.POSITIVE_INFINITY,
        trustsLengths: true,
        inflate: nodeInflate,
      },
      streamWindowBytes: limits.streamWindowBytes,
      maxCalls: MAX_CALLS_PER_CONNECTION,
      connectTimeoutMs: limits.connectTimeoutMs,
      pool: new BlockPool(MAX_FREE_BYTES),
      clock,
      onAvailabilityChange: (connection: ClientConnection) => this.#availabilityChanged(connection),
      hasWaitingCalls: () => this.#dispatcher.waiting > 0,
      onClosed: (socket: ClientSocket) => this.#socketClosed(socket),
    } as const;
    this.#dispatcher = new Dispatcher({
      maxWaitingCalls: limits.maxWaitingCalls,
      keepalive: limits.keepalive,
      connectDelay: () => lookupDelay(common.address),
      connect: (keepalive) => {
        const socket = new ClientSocket({ ...common, keepalive });
        this.#sockets.add(socket);
        // After pending socket events: if this process was blocked, a response may have arrived in the meantime.
        this.#tickTimer ??= clock.every(this.#tickMs, () => void setImmediate(() => this.#tick()));
        return socket.connection;
      },
    });
    this.#deadlineTimer = new DeadlineTimer(clock, this.#dispatcher.deadlines, expire);
  }

  /**
   * Makes a call with one request and one response.
   *
   * @param path     `/package.Service/Method`
   * @param message  must not be changed afterwards
   * @returns memory that is not changed afterwards, so it may be kept; a small response may keep a larger buffer in
   * memory
   * @throws GrpcCallError
   */
  unary(path: string, message: Uint8Array, options?: CallOptions): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      checkBytes(message, 'a message');
      const nowMs = this.#clock.monotonic();
      this.#start(new UnaryCall(this.#dispatcher, path, message, options, nowMs, resolve, reject), nowMs);
    });
  }

  /**
   * Opens a call with messages in both directions. Never throws: errors are reported by {@link ClientStream.receive}.
   */
  stream(path: string, options?: CallOptions): ClientStream {
    const nowMs = this.#clock.monotonic();
    const call = new StreamCall(this.#dispatcher, path, options, nowMs);
    this.#start(call, nowMs);
    return call;
  }

  /**
   * Connects without a call, for callers that choose among servers. The handshake does not keep the process alive.
   *
   * @returns `undefined` if the channel is connected or closed. Otherwise a promise, the same for the whole attempt,
   * that resolves with the server's SETTINGS frame or rejects with a GrpcCallError. A connection that has been silent for
   * long counts as connected once it has answered again
   */
  prepareConnection(): Promise<void> | undefined {
    return this.#dispatcher.prepareConnection(this.#clock.monotonic());
  }

  /** Cancels all open calls. Resolves when all sockets are closed. */
  close(): Promise<void> {
    this.#closing ??= new Promise((resolve) => {
      this.#closed = resolve;
      this.#dispatcher.close();
      for (const { connection } of this.#sockets) connection.close();
      if (this.#sockets.size === 0) resolve();
    });
    return this.#closing;
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #start(call: ClientCall, nowMs: number): void {
    this.#dispatcher.start(call, nowMs);
    if (this.#dispatcher.waiting > 0) for (const socket of this.#sockets) socket.updateRef();
    this.#deadlineTimer.update();
  }

  #availabilityChanged(connection: ClientConnection): void {
    this.#dispatcher.availabilityChanged(connection, this.#clock.monotonic());
  }

  #tick(): void {
    const nowMs = this.#clock.monotonic();
    for (const socket of this.#sockets) socket.tick(nowMs);
  }

  #socketClosed(socket: ClientSocket): void {
    this.#sockets.delete(socket);
    if (this.#sockets.size > 0) return;
    this.#tickTimer?.cancel();
    this.#tickTimer = undefined;
    this.#closed?.();
  }
}

function expire(item: Expiring): void {
  (item as ClientCall).expire();
}
