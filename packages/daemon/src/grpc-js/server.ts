import type { Socket } from 'node:net';
import type { ConnectionInjector, ServerOptions } from '@grpc/grpc-js';
import { DEFAULT_LIMITS, type RequestCounter, StatusCode } from '@kontiki/grpc';
import { remoteAddressOf } from '../address/remote-address.js';
import type { GrpcEngine, GrpcEngineOptions } from '../grpc/engine.js';
import type { GrpcJs, LibraryCall } from './call.js';
import { createInjector } from './http2-limits.js';
import { GrpcJsStreamCall } from './stream-call.js';
import { GrpcJsUnaryCall, LargeResponses, type UnaryConnection } from './unary-call.js';

/** The longest delay of a timer. For grpc-js it means "never". */
const NEVER_MS = 2 ** 31 - 1;
/** The longest message that clients in Go and Java accept. A much longer one does not fit into a Buffer. */
const MAX_MESSAGE_BYTES = 2 ** 31 - 1;
const TOO_MANY_CALLS = { code: StatusCode.ResourceExhausted, details: 'grpc: too many open calls' };

/**
 * Serves methods with grpc-js, on sockets that the caller accepts and secures. Only Node's `http2` reads their bytes.
 *
 * Each connection has its own `Server` of grpc-js. A call does not tell its connection, and addresses cannot stand in for
 * that: clients of a unix socket have none, and would get each other's identities.
 */
export class GrpcJsServer implements GrpcEngine {
  readonly isBusy = false;
  readonly isPacing = false;
  readonly #grpc: GrpcJs;
  readonly #options: GrpcEngineOptions;
  readonly #serverOptions: ServerOptions;
  readonly #maxResponseBytes: number;
  readonly #connections = new Map<Socket, ConnectionInjector>();
  #openUnaryCalls = 0;
  #queuedBytes = 0;
  #draining: Promise<void> | undefined;

  /** @param maxResponseBytes  calls with a longer response from a source fail */
  constructor(grpc: GrpcJs, options: GrpcEngineOptions, maxResponseBytes: number) {
    const limits = { ...DEFAULT_LIMITS, ...options.limits };
    this.#grpc = grpc;
    this.#options = options;
    this.#maxResponseBytes = Math.min(maxResponseBytes, MAX_MESSAGE_BYTES);
    this.#serverOptions = {
      'grpc.enable_channelz': 0,
      'grpc.max_receive_message_length': limits.maxReceiveBytes,
      'grpc.max_concurrent_streams': limits.maxConcurrentStreams,
      'grpc.max_connection_idle_ms': limits.idleMs,
      'grpc.keepalive_time_ms': Math.min(limits.keepaliveIntervalMs, NEVER_MS),
      'grpc.keepalive_timeout_ms': Math.min(limits.keepaliveTimeoutMs, NEVER_MS),
    };
  }

  get openUnaryCalls(): number {
    return this.#openUnaryCalls;
  }

  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  accept(
    socket: Socket,
    { identity, onGreeted, onFirstCall, counter = { requests: 0 } }: Parameters<GrpcEngine['accept']>[1] = {},
  ): void {
    if (this.#draining !== undefined) socket.destroy();
    if (socket.destroyed) return;
    const { Server, ServerCredentials, ServerInterceptingCall } = this.#grpc;
    const connection = this.#createConnection(socket, identity, counter);
    connection.onFirstCall = onFirstCall;
    let isGoingAway = false;
    const server = new Server({
      ...this.#serverOptions,
      // The interceptor serves the call, and never passes it on to a handler.
      interceptors: [
        ({ path }, call) =>
          new ServerInterceptingCall(call, { start: () => isGoingAway || this.#serve(path, call, connection) }),
      ],
    });
    for (const path of this.#options.methods.keys()) server.register(path, unreachable, asIs, asIs, 'bidi');
    const { clock, methods } = this.#options;
    const injector = createInjector(server, ServerCredentials.createInsecure(), {
      ...DEFAULT_LIMITS,
      clock,
      isStreaming: (path) => methods.get(path)?.kind === 'stream',
      onGoAway: () => {
        isGoingAway = true;
      },
    });
    this.#connections.set(socket, injector);
    socket.once('close', () => this.#connections.delete(socket));
    injector.injectConnection(socket);
    // `http2` waits for this event if a TLS socket has not come from a `tls.Server`. The handshake is complete.
    if ('encrypted' in socket) socket.emit('secureConnect');
    // grpc-js does not report the client's SETTINGS, and a client may wait long before its first call.
    onGreeted?.();
  }

  drain(graceMs: number): Promise<void> {
    this.#draining ??= this.#drain(graceMs);
    return this.#draining;
  }

  async #drain(graceMs: number): Promise<void> {
    const sockets = [...this.#connections.keys()];
    const closed = sockets.map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    // Sends GOAWAY, and closes the connection after its open calls.
    for (const injector of this.#connections.values()) injector.destroy();
    const timer = this.#options.clock.after(graceMs, () => {
      for (const socket of sockets) socket.destroy();
    });
    await Promise.all(closed);
    timer.cancel();
  }

  #serve(path: string, call: LibraryCall, connection: UnaryConnection): void {
    const method = this.#options.methods.get(path)!;
    // A unary call is counted by its message.
    if (method.kind === 'stream') connection.counter.requests++;
    if (method.kind === 'unary') new GrpcJsUnaryCall(path, call, connection, (each) => method.handle(each)).start();
    else new GrpcJsStreamCall(path, call, connection, (each) => method.open(each)).start();
  }

  #createConnection(socket: Socket, identity: string | undefined, counter: RequestCounter): UnaryConnection {
    const { clock, logger, overloaded = TOO_MANY_CALLS, limits } = this.#options;
    const { maxUnaryCallsOfAll = DEFAULT_LIMITS.maxUnaryCallsOfAll } = limits;
    let openCalls = 0;
    return {
      grpc: this.#grpc,
      clock,
      peer: remoteAddressOf(socket),
      identity,
      counter,
      maxResponseBytes: this.#maxResponseBytes,
      streamHighWaterBytes: limits.streamHighWaterBytes ?? DEFAULT_LIMITS.streamHighWaterBytes,
      largeResponses: new LargeResponses(),
      addQueued: (bytes) => {
        this.#queuedBytes += bytes;
      },
      admit: () => {
        // One connection may have as many as there are left for others.
        if (openCalls >= maxUnaryCallsOfAll - this.#openUnaryCalls) return overloaded;
        openCalls++;
        this.#openUnaryCalls++;
        return undefined;
      },
      dismiss: () => {
        openCalls--;
        this.#openUnaryCalls--;
      },
      onHandlerError: (path, error) => logger?.error('a gRPC handler threw', { path, error }),
    };
  }
}

function asIs(message: Buffer): Buffer {
  return message;
}

function unreachable(): never {
  throw new Error('the interceptor serves every call');
}
