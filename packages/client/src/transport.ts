/** The port through which the client reaches one server. Endpoint choice and retries are above it. */

/** Calls to one endpoint. Connects with the first call, and after a disconnect. Never repeats a processed call. */
export interface Transport {
  /**
   * Makes a unary call.
   *
   * @param path     as in `/etcdserverpb.KV/Put`
   * @param message  encoded; must not be changed afterwards
   * @returns the encoded response
   * @throws a {@link TransportFailure} for every failure
   */
  unary(path: string, message: Uint8Array, options?: CallOptions): Promise<Uint8Array>;
  /** Opens a bidirectional stream. Never throws: errors are reported by {@link MessageStream.receive}. */
  stream(path: string, options?: CallOptions): MessageStream;
  /**
   * Finds out why no call can reach the server, and how to fix it. Called after a call that was not sent, as long as no
   * call has reached the server. Optional.
   *
   * @returns `undefined` if waiting may help
   */
  diagnose?(failure: unknown): Promise<string | undefined>;
  /** Open calls fail with Canceled. */
  close(): Promise<void>;
}

/** What the built-in gRPC transports add. Other transports count as always connected. */
export interface ConnectingTransport extends Transport {
  /**
   * Connects without a call. Must not keep the process alive, and must give up after some time.
   *
   * @returns `undefined` if it is connected or closed. Otherwise a promise, the same for the whole attempt, that may
   * reject with a {@link TransportFailure}
   */
  prepareConnection?(): Promise<void> | undefined;
}

/** Options of a call. */
export interface CallOptions {
  /** Request headers; names in lower case. */
  readonly metadata?: Readonly<Record<string, string>>;
  /** The call fails with DeadlineExceeded after this time. The server gets the same deadline. Default: none. */
  readonly timeoutMs?: number;
  /** Aborting it cancels the call on both ends. */
  readonly signal?: AbortSignal;
}

/** A bidirectional stream of encoded messages. */
export interface MessageStream {
  /** @returns false if the queue is long; then await {@link drained} before the next message, or memory grows */
  send(message: Uint8Array): boolean;
  /** Resolves when the queue is short enough, or the stream has ended. */
  drained(): Promise<void>;
  /** Ends the requests. Responses are still received. */
  end(): void;
  /** Ends both directions immediately. */
  cancel(): void;
  /**
   * Returns all messages that have arrived, at least one; `undefined` after a successful end. Flow control follows the
   * reader: only a bounded window is read ahead. One call at a time.
   *
   * @throws a {@link TransportFailure}
   */
  receive(): Promise<readonly Uint8Array[] | undefined>;
  /**
   * Like {@link receive}, for messages that are too large to hold: returns their bytes as they arrive, and an empty part
   * at the end of each message. The first call must precede the first response, and replaces `receive` for the stream.
   * The default transport has it; others need not.
   */
  receiveParts?(): Promise<readonly Uint8Array[] | undefined>;
}

/** The error of a failed call. Must be an `Error`. */
export interface TransportFailure extends Error {
  /** The gRPC status code, from the server or the transport. */
  readonly grpcCode: number;
  /** True if the server has certainly not processed the call: never sent, refused stream, or excluded by GOAWAY. */
  readonly unsent: boolean;
}
