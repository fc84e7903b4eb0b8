import { namesOf, withDefaults } from '@kontiki/std';
import { checker, GrpcError } from '../errors.js';
import { DEFAULT_WINDOW_BYTES, LARGEST_WINDOW_BYTES } from '../frames/frame.js';

/** All limits of a server and of each connection. `Infinity` disables a timeout or a count. */
export interface GrpcLimits {
  /** Longest request message, before and after decompression. */
  readonly maxReceiveBytes: number;
  /** Open calls per connection. Sent to the client; further calls are rejected. */
  readonly maxConcurrentStreams: number;
  /**
   * Open unary calls of all connections. One connection may have as many as there are left for others: further calls are
   * rejected with the status `overloaded` of the server.
   */
  readonly maxUnaryCallsOfAll: number;
  /** Bytes that a client may send before they are read: per call, and per connection. */
  readonly streamWindowBytes: number;
  readonly connectionWindowBytes: number;
  /**
   * A longer header block, or one with more CONTINUATION frames, ends the connection. A block whose decoded fields
   * exceed the list limits (sent to the client) resets its call.
   */
  readonly maxHeaderBlockBytes: number;
  readonly maxContinuations: number;
  readonly maxHeaderListBytes: number;
  readonly maxHeaderFields: number;
  /** Ratio of decompressed to compressed length, for messages that decompress to more than 256 KiB. */
  readonly maxInflateRatio: number;

  /** Time window of the four counts below. */
  readonly floodWindowMs: number;
  /**
   * Calls that violated the protocol, were rejected, or were reset before any response, within 100 ms and within half of
   * their timeout.
   */
  readonly maxResets: number;
  readonly maxSettings: number;
  /** Without those that follow a response. */
  readonly maxPings: number;
  /** Frames without effect: empty DATA, PRIORITY, unknown types, frames of closed calls beyond three per response. */
  readonly maxIdleFrames: number;

  /**
   * Work of one event-loop iteration after which connections take turns, those first that have caused the least.
   * `Infinity` serves all in the order of arrival.
   */
  readonly maxIterationMs: number;
  /**
   * Time between two rounds of turns while many clients flood the server beside quiet ones. The flood gets fewer responses, and the others get
   * theirs sooner. At most 100; 0 for no pauses.
   */
  readonly floodPauseMs?: number;
  /** Queued output of one connection above which its further unary calls are deferred. */
  readonly busyQueuedBytes: number;
  /**
   * Queued output above which a connection that adds more is closed. The limit for all connections includes bytes that
   * sockets have not accepted, and counts a long part that several calls send once; above it, the connection with the most
   * stalled output is closed, or else that with the most. TLS sockets keep up to a quarter of it as buffers.
   */
  readonly maxQueuedBytes: number;
  readonly maxQueuedBytesOfAll: number;
  /** Output that the socket has not accepted, above which calls are paused and nothing is read from the connection. */
  readonly maxUnsentBytes: number;
  /**
   * Received bytes that no handler has read, with long headers of open calls. Above the limit of one connection, the
   * call that adds more fails; above the limit of all, the connection with the most is closed.
   */
  readonly maxReceivedBytes: number;
  readonly maxReceivedBytesOfAll: number;
  /**
   * Requests longer than `streamWindowBytes` that all connections receive and handle at a time. Further ones wait under flow
   * control, and connections take turns. While those that wait hold three quarters of `maxReceivedBytesOfAll`, further ones
   * get the status `overloaded`. Default: no limit.
   */
  readonly maxLongRequestBytesOfAll?: number;
  /** Queued output of a streaming call above which `write` returns false. None above a quarter of `maxQueuedBytesOfAll`. */
  readonly streamHighWaterBytes: number;
  /** Send buffers that are kept for reuse. Default 16 MiB. */
  readonly maxPooledBytes?: number;

  /** From accepting the socket to the client's first SETTINGS frame. */
  readonly handshakeMs: number;
  /** After this time, a client must keep to the server's SETTINGS even if it has not acknowledged them. */
  readonly settingsAckMs: number;
  /** From the beginning to the end of a frame or header block. */
  readonly frameMs: number;
  /** From the beginning (for unary calls: of the call) to the end of a request message. */
  readonly messageMs: number;
  /** Time without open calls after which the connection is closed with GOAWAY. */
  readonly idleMs: number;
  /** Age after which the connection is closed with GOAWAY. */
  readonly maxAgeMs: number;
  /** Time for open calls after `maxAgeMs`. */
  readonly maxAgeGraceMs: number;
  /** From the end of a connection to closing its socket, so that the client can read the reason. */
  readonly closeGraceMs: number;

  /** Silence after which the client is pinged, and time for its answer before the connection is closed. */
  readonly keepaliveIntervalMs: number;
  readonly keepaliveTimeoutMs: number;
  /** Minimum interval between pings of a client. The third ping that comes too soon closes the connection. */
  readonly minPingIntervalMs: number;
  /** Whether this interval also applies without open calls; else it is two hours. */
  readonly permitPingWithoutStream: boolean;
}

export const DEFAULT_LIMITS: GrpcLimits = Object.freeze({
  maxReceiveBytes: 4 * 1024 * 1024,
  maxConcurrentStreams: 1000,
  maxUnaryCallsOfAll: 65_536,
  streamWindowBytes: 1024 * 1024,
  connectionWindowBytes: 4 * 1024 * 1024,
  maxHeaderBlockBytes: 4 * 1024 * 1024,
  maxContinuations: 1024,
  maxHeaderListBytes: 2 * 1024 * 1024,
  maxHeaderFields: 65_536,
  maxInflateRatio: Number.POSITIVE_INFINITY,
  floodWindowMs: 10_000,
  maxResets: 10_000,
  maxSettings: 100,
  maxPings: 500,
  maxIdleFrames: 100_000,
  maxIterationMs: 1.5,
  floodPauseMs: 0,
  busyQueuedBytes: 16 * 1024 * 1024,
  maxQueuedBytes: 256 * 1024 * 1024,
  maxQueuedBytesOfAll: 1024 * 1024 * 1024,
  maxUnsentBytes: 1024 * 1024,
  maxReceivedBytes: 64 * 1024 * 1024,
  maxReceivedBytesOfAll: 512 * 1024 * 1024,
  maxLongRequestBytesOfAll: Number.POSITIVE_INFINITY,
  streamHighWaterBytes: 256 * 1024,
  maxPooledBytes: 16 * 1024 * 1024,
  handshakeMs: 10_000,
  settingsAckMs: 30_000,
  frameMs: 30_000,
  messageMs: 120_000,
  idleMs: 3_600_000,
  maxAgeMs: Number.POSITIVE_INFINITY,
  maxAgeGraceMs: 60_000,
  closeGraceMs: 1000,
  keepaliveIntervalMs: 7_200_000,
  keepaliveTimeoutMs: 20_000,
  minPingIntervalMs: 5000,
  permitPingWithoutStream: false,
});

const WITHOUT_DEFAULT = { floodPauseMs: true, maxLongRequestBytesOfAll: true, maxPooledBytes: true } as const;
const MAX_FLOOD_PAUSE_MS = 100;

/** @throws GrpcError GRPC_BAD_OPTION */
export function limitsOf(given: Partial<GrpcLimits> = {}): GrpcLimits {
  checker.options('limits', given, { ...namesOf(DEFAULT_LIMITS), ...WITHOUT_DEFAULT });
  const limits = withDefaults(DEFAULT_LIMITS, given);
  for (const [name, value] of Object.entries(limits)) {
    if (typeof value !== 'boolean' && !(value >= 0)) bad(name, 'is negative or not a number', value);
  }
  for (const name of ['streamWindowBytes', 'connectionWindowBytes'] as const) {
    if (!Number.isInteger(limits[name])) bad(name, 'is not an integer', limits[name]);
    if (limits[name] > LARGEST_WINDOW_BYTES) bad(name, `is more than ${LARGEST_WINDOW_BYTES}`, limits[name]);
  }
  if ((limits.floodPauseMs ?? 0) > MAX_FLOOD_PAUSE_MS)
    bad('floodPauseMs', `is more than ${MAX_FLOOD_PAUSE_MS}`, limits.floodPauseMs);
  if (limits.streamWindowBytes < 1024) bad('streamWindowBytes', 'is less than 1024', limits.streamWindowBytes);
  if (limits.connectionWindowBytes < DEFAULT_WINDOW_BYTES) {
    bad('connectionWindowBytes', `is less than ${DEFAULT_WINDOW_BYTES}`, limits.connectionWindowBytes);
  }
  return limits;
}

function bad(name: string, what: string, value: unknown): never {
  throw new GrpcError('GRPC_BAD_OPTION', `limit ${name} ${what}: ${String(value)}`);
}
