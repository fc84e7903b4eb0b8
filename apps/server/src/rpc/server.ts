/**
 * Serves the services over gRPC with `@kontiki/grpc`, or with another engine.
 */
import type { Socket } from 'node:net';
import {
  type CreateGrpcEngine,
  type GrpcEngine,
  type GrpcEngineOptions,
  RpcError,
  unknownPath,
} from '@kontiki/daemon/grpc';
import { type AcceptOptions, type GrpcLimits, GrpcServer, type Method, type Status } from '@kontiki/grpc';
import { type AnyMethodDefinition, errors } from '@kontiki/proto';
import type { Clock, Logger } from '@kontiki/std';
import { rowOf } from '../availability/method-table.js';
import { MAX_OPEN_CALLS } from '../config/client-limits.js';
import { ServerError } from '../errors.js';
import { type MemoryShares, sharesOf } from '../memory/shares.js';
import type { Tracing } from '../tracing/tracing.js';
import { toRpcError } from './calls/errors.js';
import { type StreamingOptions, streaming } from './calls/streaming.js';
import { type UnaryOptions, unary } from './calls/unary.js';
import type { Service, StreamHandler, UnaryHandler } from './service.js';

export interface RpcServerOptions extends UnaryOptions, StreamingOptions {
  readonly services: readonly Service[];
  /** Default: `@kontiki/grpc`. */
  readonly createEngine?: CreateGrpcEngine | undefined;
  /** Limit for a request message. */
  readonly maxReceiveBytes: number;
  readonly maxConcurrentStreams: number;
  /** Default: the largest. */
  readonly shares?: MemoryShares;
  /** Whether requests are served in the order of their arrival. Default: connections take turns. */
  readonly keepsArrivalOrder?: boolean;
  /** See `GrpcLimits`. */
  readonly floodPauseMs?: number | undefined;
  /** Idle time after which a client is pinged, and timeout of its response; `undefined` disables pings. */
  readonly keepalive: { readonly intervalMs: number; readonly timeoutMs: number } | undefined;
  /** Connections of clients that ping more often are closed. */
  readonly minPingIntervalMs: number;
  /** Records calls. Absent if they are not traced. */
  readonly tracing?: Pick<Tracing, 'method'> | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Calls back in the next event-loop iteration, after all sockets were read. Default: `setImmediate`. */
  readonly pauseMs?: () => number;
  readonly nextIteration?: (callback: () => void) => void;
}

export interface RpcServer {
  /** The method handlers by path, for calls from the gateway and between services. They include all checks. */
  readonly methods: ReadonlyMap<string, Method>;
  /** Number of unary calls that wait for their response. */
  readonly openCalls: number;
  /** Responses that clients have not read. */
  readonly queuedBytes: number;
  /** The part of them that clients have stopped reading. */
  readonly stalledBytes: number;
  /** Whether received data waits, because more arrives than can be processed. */
  readonly isBusy: boolean;
  /** Whether a flood is slowed down in favour of quiet clients. */
  readonly isPacing: boolean;
  /** Serves an HTTP/2 connection. Bytes that were read from it must have been put back. */
  accept(socket: Socket, options?: AcceptOptions): void;
  /** See `GrpcServer.closeInactive`. */
  closeInactive(keep: number): number;
  /** Accepts no new calls, and aborts those that have not ended after `graceMs`. */
  drain(graceMs: number): Promise<void>;
}

const MAX_STREAMS = 2 ** 31 - 1;
/** The first windows of so many calls fit into the memory for requests. Above that a request waits for its admission. */
const WINDOWS = 2048;
const MEMORY_LIMITS: ReadonlySet<string> = new Set(['maxQueuedBytes', 'maxQueuedBytesOfAll', 'maxReceivedBytesOfAll']);
const CLOSED_FOR_MEMORY =
  'closed a connection for lack of memory: it held the most unread responses or incomplete requests';

export function createRpcServer(options: RpcServerOptions): RpcServer {
  const methods = new Map<string, Method>();
  for (const { definition, handlers, fastPaths } of options.services) {
    for (const [key, method] of Object.entries(definition.methods)) {
      const handler = handlers[key] ?? notImplemented(method);
      const path = `/${definition.fullName}/${method.name}`;
      const served = isStream(method)
        ? streaming(definition, key, handler as StreamHandler<unknown, unknown>, options)
        : unary(definition, key, handler as UnaryHandler<unknown, unknown>, fastPaths[key], options);
      const traced = options.tracing?.method(path, served) ?? served;
      methods.set(path, rowOf(path).isUrgent ? { ...traced, isUrgent: true } : traced);
    }
  }
  const { keepalive } = options;
  const engine: GrpcEngineOptions = {
    methods,
    clock: options.clock,
    logger: options.logger,
    limits: {
      maxReceiveBytes: options.maxReceiveBytes,
      maxUnaryCallsOfAll: MAX_OPEN_CALLS,
      maxConcurrentStreams: Math.min(options.maxConcurrentStreams, MAX_STREAMS),
      keepaliveIntervalMs: keepalive?.intervalMs ?? Number.POSITIVE_INFINITY,
      ...(keepalive !== undefined && { keepaliveTimeoutMs: keepalive.timeoutMs }),
    },
    overloaded: toGrpcStatus(new ServerError('RequestTooManyRequests'), options.errorTrailers),
  };
  const server = options.createEngine?.(engine) ?? createBuiltinEngine(engine, options);
  return {
    methods,
    get openCalls() {
      return server.openUnaryCalls;
    },
    get queuedBytes() {
      return server.queuedBytes;
    },
    get stalledBytes() {
      return server.stalledBytes ?? 0;
    },
    get isPacing() {
      return server.isPacing;
    },
    get isBusy() {
      return server.isBusy;
    },
    accept: (socket, accepted) => server.accept(socket, accepted),
    closeInactive: (keep) => server.closeInactive?.(keep) ?? 0,
    drain: (graceMs) => server.drain(graceMs),
  };
}

function createBuiltinEngine(engine: GrpcEngineOptions, options: RpcServerOptions): GrpcEngine {
  const { shares = sharesOf() } = options;
  return new GrpcServer({
    ...engine,
    unknownPath: (path) => unknownPath(path, engine.methods),
    ...(options.nextIteration && { nextIteration: options.nextIteration }),
    ...(options.pauseMs && { pauseMs: options.pauseMs }),
    observe: {
      guardTripped(remote, limit) {
        if (MEMORY_LIMITS.has(limit)) options.logger.warn(CLOSED_FOR_MEMORY, { remote, limit });
        if (limit === 'minPingIntervalMs') options.refusals?.recordTooManyPings(remote);
      },
    },
    limits: {
      ...engine.limits,
      ...receiveLimitsOf(shares, options.maxReceiveBytes),
      maxQueuedBytesOfAll: shares.responses + 4 * options.maxReceiveBytes,
      maxPooledBytes: shares.freeBuffers,
      floodPauseMs: options.floodPauseMs ?? 0,
      minPingIntervalMs: options.minPingIntervalMs,
      ...(options.keepsArrivalOrder === true && { maxIterationMs: Number.POSITIVE_INFINITY }),
    },
  });
}

/** What an HTTP/2 server may hold of requests. */
export function receiveLimitsOf(
  { requests, longRequests }: MemoryShares,
  maxRequestBytes: number,
): Pick<GrpcLimits, 'streamWindowBytes' | 'maxReceivedBytes' | 'maxReceivedBytesOfAll' | 'maxLongRequestBytesOfAll'> {
  const maxBytes = Math.max(requests, 4 * maxRequestBytes);
  return {
    streamWindowBytes: Math.floor(requests / WINDOWS),
    maxReceivedBytes: maxBytes,
    maxReceivedBytesOfAll: maxBytes,
    maxLongRequestBytesOfAll: longRequests,
  };
}

function toGrpcStatus(error: unknown, trailers: UnaryOptions['errorTrailers']): Status {
  const { code, message } = toRpcError(error);
  return { code, details: message, trailers: trailers?.get(message) };
}

function isStream(method: AnyMethodDefinition): boolean {
  return method.requestStream || method.responseStream;
}

/** Handler of methods without an implementation. The text is that of gRPC for Go. */
function notImplemented(method: AnyMethodDefinition): UnaryHandler<unknown, unknown> & StreamHandler<unknown, unknown> {
  return () => {
    throw new RpcError(errors.GrpcCode.Unimplemented, `method ${method.name} not implemented`);
  };
}
