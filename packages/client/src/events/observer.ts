import type { EtcdError } from '../errors.js';

/** The start of a call. */
export interface CallStart {
  /** `/etcdserverpb.KV/Range` */
  readonly path: string;
  readonly requestBytes: number;
}

/** The end of a call, with all its attempts. */
export interface CallEnd {
  /** Absent after a success. */
  readonly error?: EtcdError;
  /** The last endpoint that was called; empty if there was none. */
  readonly endpoint: string;
  readonly attempts: number;
  readonly durationMs: number;
  readonly responseBytes: number;
}

/**
 * Called for each unary call: for logs, metrics and traces. Must not throw: that is an uncaught exception, and has no effect on the call.
 *
 * @param metadata  headers that the observer adds to the call, such as `traceparent`. The client always passes it.
 * @returns a function to be called at the end, if needed. A promise is not awaited.
 */
export type Observer = (start: CallStart, metadata?: Record<string, string>) => ((end: CallEnd) => void) | undefined;
