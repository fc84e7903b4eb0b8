import type { Synchronous } from '@kontiki/std';

/** What a handler can read about its call. */
export interface CallInfo {
  /** As sent: `/package.Service/Method`. */
  readonly path: string;
  /** The first value of a header, by lower-case name, as latin1. Values of `-bin` headers are decoded from base64. */
  metadata(name: string): string | undefined;
  /** In the time of the server's monotonic clock; Infinity if there is none. */
  readonly deadlineMs: number;
  /** `ip:port` or the path of a unix socket. */
  readonly peer: string;
  /** Equal (`===`) for all calls of a connection, and for no others. */
  readonly client: unknown;
  /** Authenticated identity of the client, from `AcceptOptions`; `undefined` if there is none. */
  readonly identity: string | undefined;
  /**
   * Whether the response is no longer needed: the client has reset the call or disconnected, the deadline has passed,
   * or the request was rejected.
   */
  readonly cancelled: boolean;
  /** Called once when `cancelled` becomes true, or immediately if it is. Not called after a response. */
  onCancel(callback: () => void): void;
}

/** Counts the requests of a connection: each call or HTTP request, and each message on a streaming call. */
export interface RequestCounter {
  requests: number;
}

/** A message that encodes itself directly into the output buffer. */
export interface OutgoingMessage {
  readonly byteLength: number;
  /** Writes exactly `byteLength` bytes from `at`. Called once, during the method that received the message. */
  writeTo(into: Uint8Array, at: number): Synchronous<void>;
  /**
   * Encodes a long message in chunks, so that it is never in memory as a whole. Called instead of `writeTo`. Chunks are
   * requested as the client reads them, so the source data must not change. Must not throw.
   */
  pieces?(): MessagePieces;
}

/** Encodes a message in order, from its first byte to its last. */
export interface MessagePieces {
  /**
   * Returns the next 1 to `max` bytes if they are in memory already, which must not change afterwards. Otherwise
   * returns how many bytes must be encoded with `writeNext`.
   */
  next(max: number): Uint8Array | number;
  /** Encodes exactly the next `bytes` bytes. */
  writeNext(into: Uint8Array, at: number, bytes: number): Synchronous<void>;
}

/** A message of known length whose bytes are produced as the client reads them, so that it is never in memory. */
export interface MessageSource {
  /** Below 4 GiB. */
  readonly byteLength: number;
  /**
   * Must write the next bytes to the beginning of `into`, which is not longer than the rest, and must not use it afterwards.
   * Called again only after the last call has settled.
   * @returns their number, at least 1
   */
  read(into: Uint8Array): Promise<number>;
}

/** A call with one request and one response. */
export interface UnaryCall extends CallInfo {
  /** Not changed afterwards, so it may be kept. A small message may keep a larger buffer in memory. */
  readonly message: Uint8Array;
  /**
   * Sends the concatenated parts as the response, with status OK. Either this or `fail` must be called once; ignored
   * after a cancellation. Long parts are not copied, so they must not change afterwards.
   */
  respond(...parts: Uint8Array[]): void;
  /** Like {@link respond}. The fastest way for a message with many small fields. */
  respondWith(message: OutgoingMessage): void;
  /**
   * Like {@link respond}. `fail` may be called meanwhile, and must be if this rejects: the client then gets that status
   * after a part of the message. `Unavailable` closes the connection instead, so that every client retries.
   * @returns true when the last bytes are queued; false if the call has ended before. Rejects with the error of `read`.
   */
  respondFrom(source: MessageSource): Promise<boolean>;
  /** @param trailers  sent with the status; names in lower case */
  fail(code: number, details: string, trailers?: Readonly<Record<string, string>>): void;
  /**
   * For a handler that waits long and keeps nothing of the request: `message` becomes empty, and the call no longer
   * counts as a long request or as received bytes. The calls of this package's server have it.
   */
  releaseRequest?(): void;
}

/** A call with any number of messages in both directions. */
export interface StreamCall extends CallInfo {
  /**
   * Returns the next message; `undefined` after the last one, or if the call is cancelled. One reader at a time. Flow
   * control follows the reader.
   *
   * @throws GrpcError GRPC_MISUSED if another reader is active
   */
  read(): Promise<Uint8Array | undefined>;
  /**
   * Calls `take` for each message, after the promise of the previous call is fulfilled, and `end` after the last one.
   */
  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void;
  /**
   * Sends the concatenated parts as one message. They must not change afterwards. Ignored after a cancellation.
   * @returns false if more than `streamHighWaterBytes` are queued; then await {@link drained}
   */
  write(...parts: Uint8Array[]): boolean;
  /** Like {@link write}. */
  writeWith(message: OutgoingMessage): boolean;
  /**
   * Like {@link write} or {@link writeWith}, for any number of whole messages, each after its prefix: a zero byte and
   * its length in four bytes, big-endian. The calls of this package's server have it.
   */
  writeFramed?(messages: Uint8Array | OutgoingMessage): boolean;
  /**
   * Sends one message, as {@link UnaryCall.respondFrom} does. Until that is complete, a write throws `GRPC_MISUSED`, and
   * `end` truncates the message; its status is then not OK.
   */
  writeFrom(source: MessageSource): Promise<boolean>;
  /** Resolves when the queue is short enough, or the call is cancelled. */
  drained(): Promise<void>;
  /** Ends the call after all written messages. The default code is 0 (OK). */
  end(code?: number, details?: string): void;
}

/** How the requests of a method are served beside those of others. */
export interface MethodPriority {
  /**
   * Whether its requests are served before others when more arrives than can be served. For requests that cause little work
   * and must not be late, such as health checks.
   */
  readonly isUrgent?: boolean;
}

export type Method = MethodPriority &
  (
    | { readonly kind: 'unary'; handle(call: UnaryCall): void }
    | { readonly kind: 'stream'; open(call: StreamCall): void }
  );
