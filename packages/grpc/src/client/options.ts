import { namesOf, withDefaults } from '@kontiki/std';
import { checker, GrpcError } from '../errors.js';
import { LARGEST_WINDOW_BYTES } from '../frames/frame.js';
import type { KeepaliveOptions } from './keepalive.js';

/** Timeouts and limits of a channel. */
export interface ChannelLimits {
  /** Until the server's SETTINGS frame arrives. Default 10 s. */
  readonly connectTimeoutMs: number;
  /**
   * Default 10 s, 3 s, false. etcd closes connections that ping more often than every 5 s or without open calls; the
   * next connection then doubles `timeMs`.
   */
  readonly keepalive: KeepaliveOptions;
  /** Longer responses fail their call, before or after decompression. Default 4 MiB. */
  readonly maxMessageBytes: number;
  /** Bytes per stream that a server may send before they are read. Default 1 MiB. */
  readonly streamWindowBytes: number;
  /** Calls that wait for the connection or for a free stream; further calls fail. Default 10,000. */
  readonly maxWaitingCalls: number;
  readonly userAgent: string;
}

export type ChannelLimitOptions = Partial<Omit<ChannelLimits, 'keepalive'>> & {
  readonly keepalive?: Partial<KeepaliveOptions>;
};

const DEFAULTS: ChannelLimits = {
  connectTimeoutMs: 10_000,
  keepalive: { timeMs: 10_000, timeoutMs: 3000, withoutCalls: false },
  maxMessageBytes: 4 * 1024 * 1024,
  streamWindowBytes: 1024 * 1024,
  maxWaitingCalls: 10_000,
  userAgent: 'grpc-kontiki',
};

/** @throws GrpcError GRPC_BAD_OPTION */
export function channelLimitsOf(given: ChannelLimitOptions): ChannelLimits {
  checker.options('keepalive', given.keepalive, namesOf(DEFAULTS.keepalive));
  const keepalive = withDefaults(DEFAULTS.keepalive, given.keepalive);
  const limits = withDefaults(DEFAULTS, { ...given, keepalive });
  const { connectTimeoutMs, maxMessageBytes, streamWindowBytes, maxWaitingCalls, userAgent } = limits;
  const positive = {
    connectTimeoutMs,
    'keepalive.timeMs': keepalive.timeMs,
    'keepalive.timeoutMs': keepalive.timeoutMs,
    maxMessageBytes,
    maxWaitingCalls,
  };
  for (const [name, value] of Object.entries(positive))
    if (!(value > 0)) badOption(name, value, 'is not a number above 0');
  if (!Number.isInteger(streamWindowBytes) || streamWindowBytes < 1024 || streamWindowBytes > LARGEST_WINDOW_BYTES) {
    badOption('streamWindowBytes', streamWindowBytes, `is not an integer from 1024 to ${LARGEST_WINDOW_BYTES}`);
  }
  checkHeader('userAgent', userAgent);
  return { connectTimeoutMs, keepalive, maxMessageBytes, streamWindowBytes, maxWaitingCalls, userAgent };
}

/** @throws GrpcError GRPC_BAD_OPTION */
export function checkHeader(name: string, value: string): void {
  if (!/^[\x21-\x7e](?:[\x20-\x7e]*[\x21-\x7e])?$/.test(value)) badOption(name, value, 'cannot be sent as a header');
}

export function badOption(name: string, value: unknown, what: string): never {
  throw new GrpcError('GRPC_BAD_OPTION', `${name} ${what}: ${JSON.stringify(value) ?? String(value)}`);
}
