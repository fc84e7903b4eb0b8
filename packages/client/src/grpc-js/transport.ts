import { type Client, Metadata, status } from '@grpc/grpc-js';
import { diagnose } from '../adapters/diagnosis.js';
import type { Endpoint } from '../endpoints/endpoint.js';
import { EtcdError } from '../errors.js';
import type { CallOptions, ConnectingTransport, MessageStream, Transport } from '../transport.js';
import { asBuffer, GrpcJsConnection, type GrpcJsOptions, MAX_DELAY_MS } from './connection.js';
import { failureOfCall, GrpcJsFailure } from './failure.js';
import { GrpcJsStream } from './stream.js';

/** A call before it is handed to grpc-js. */
interface PendingCall {
  /** @returns the function that cancels it */
  start(client: Client, metadata: Metadata, options: { readonly deadline: number }, ended: () => void): () => void;
  /** It will not start. */
  fail(failure: GrpcJsFailure): void;
}

/** gRPC by grpc-js. @throws EtcdError `INVALID_ARGUMENT` */
export function connectGrpcJs(endpoint: Endpoint, options: GrpcJsOptions): Transport {
  if (endpoint.isTls && options.credentials?._isSecure() === false) {
    throw new EtcdError('INVALID_ARGUMENT', `${endpoint.url} needs TLS, which the \`credentials\` lack: say http`);
  }
  return new GrpcJsTransport(endpoint, options);
}

/**
 * grpc-js does not report whether a failed call was sent, which decides whether a write may be repeated. So it gets a
 * call only when the connection is ready: those that fail before are certainly unsent, and all others may not be.
 */
class GrpcJsTransport implements ConnectingTransport {
  readonly #endpoint: Endpoint;
  readonly #options: GrpcJsOptions;
  #connection: GrpcJsConnection | undefined;
  #isConnecting = false;
  /** When the last request was sent that got a response. A response may be read much later, if the process is frozen. */
  #workedMs = 0;
  #handshake: Promise<void> | undefined;
  /** Each takes the result of the connection attempt. */
  readonly #waiting: Set<(failure?: GrpcJsFailure) => void> = new Set();
  /** The functions that cancel the calls, whether they wait or have started. */
  readonly #open: Set<() => void> = new Set();
  /** One listener for all calls with a signal: Node warns of more than ten. */
  readonly #bySignal: Map<AbortSignal, { readonly calls: Set<() => void>; readonly abort: () => void }> = new Map();
  #isClosed = false;

  constructor(endpoint: Endpoint, options: GrpcJsOptions) {
    this.#endpoint = endpoint;
    this.#options = options;
  }

  unary(path: string, message: Uint8Array, options: CallOptions = {}): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#call(options, {
        start: (client, metadata, limits, ended) => {
          const sentMs = this.#options.clock.monotonic();
          const call = client.makeUnaryRequest(
            path,
            asBuffer,
            asBytes,
            message,
            metadata,
            limits,
            (error, response) => {
              ended();
              if (error) return reject(failureOfCall(error));
              this.#workedMs = Math.max(this.#workedMs, sentMs);
              resolve(response!);
            },
          );
          return () => call.cancel();
        },
        fail: reject,
      });
    });
  }

  stream(path: string, options: CallOptions = {}): MessageStream {
    const stream = new GrpcJsStream(() => cancel());
    const cancel = this.#call(options, {
      start(client, metadata, limits, ended) {
        const call = client.makeBidiStreamRequest(path, asBuffer, asBytes, metadata, limits);
        stream.attach(call.on('status', ended));
        return () => call.cancel();
      },
      fail: (failure) => stream.fail(failure),
    });
    return stream;
  }

  prepareConnection(): Promise<void> | undefined {
    if (this.#isClosed || this.#takesCalls) return undefined;
    this.#handshake ??= new Promise((resolve, reject) => {
      const settle = (failure?: GrpcJsFailure): void => {
        this.#waiting.delete(settle);
        this.#handshake = undefined;
        if (failure === undefined) resolve();
        else reject(failure);
      };
      this.#waiting.add(settle);
    });
    if (!this.#isConnecting) void this.#connect();
    return this.#handshake;
  }

  diagnose(failure: unknown): Promise<string | undefined> {
    return diagnose(this.#endpoint, failure);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const cancel of this.#open) cancel();
    for (const settle of this.#waiting) settle(unsent(status.CANCELLED, 'context canceled'));
    this.#connection?.close();
  }

  /** Pings would have noticed a lost connection by now, but none is sent without calls, or while the process is frozen. */
  get #takesCalls(): boolean {
    const { clock, keepalive } = this.#options;
    if (this.#isConnecting || !this.#connection?.isReady) return false;
    return clock.monotonic() - this.#workedMs < keepalive.timeMs + keepalive.timeoutMs;
  }

  /** Starts a call as soon as there is a connection. @returns the function that cancels it */
  #call({ metadata = {}, timeoutMs = Number.POSITIVE_INFINITY, signal }: CallOptions, call: PendingCall): () => void {
    const deadlineMs = performance.now() + timeoutMs;
    let isCanceled = this.#isClosed || signal?.aborted === true;
    let interrupt: (() => void) | undefined;
    const cancel = (): void => {
      isCanceled = true;
      interrupt?.();
    };
    const ended = this.#register(cancel, signal);
    const run = async (): Promise<void> => {
      // Interceptors and instrumentation need the asynchronous context of the caller, which `await` keeps.
      if (!isCanceled && !this.#takesCalls) {
        const attempt = this.#awaitConnection(deadlineMs - performance.now());
        interrupt = attempt.leave;
        const failure = await attempt.result;
        if (failure !== undefined) throw failure;
        if (!this.#connection?.isReady && !isCanceled) throw unsent(status.UNAVAILABLE, 'the connection was closed');
      }
      if (isCanceled) throw unsent(status.CANCELLED, 'context canceled');
      const deadline = Date.now() + Math.ceil(deadlineMs - performance.now());
      interrupt = call.start(this.#connection!.client, metadataOf(metadata), { deadline }, ended);
    };
    run().catch((error: unknown) => {
      ended();
      call.fail(error instanceof GrpcJsFailure ? error : failureOfCall(error));
    });
    return cancel;
  }

  /** @returns the failure of the connection attempt, if any, and the function that ends the wait without one */
  #awaitConnection(timeoutMs: number): { readonly result: Promise<GrpcJsFailure | undefined>; leave(): void } {
    let settle: (failure?: GrpcJsFailure) => void;
    const result = new Promise<GrpcJsFailure | undefined>((resolve) => {
      const late = (): void => settle(unsent(status.DEADLINE_EXCEEDED, 'context deadline exceeded'));
      // It also keeps the process alive, which a connection attempt of grpc-js does not.
      const timer = setTimeout(late, Math.min(timeoutMs, MAX_DELAY_MS));
      settle = (failure) => {
        clearTimeout(timer);
        this.#waiting.delete(settle);
        resolve(failure);
      };
      this.#waiting.add(settle);
    });
    if (!this.#isConnecting) void this.#connect();
    return { result, leave: () => settle() };
  }

  /** Keeps the connection if it still answers. */
  async #connect(): Promise<void> {
    this.#isConnecting = true;
    const { clock, keepalive } = this.#options;
    const isKept = this.#connection?.isReady && (await this.#connection.answers(keepalive.timeoutMs));
    const failure = isKept ? undefined : await this.#reconnect();
    this.#workedMs = clock.monotonic();
    this.#isConnecting = false;
    for (const settle of this.#waiting) settle(failure);
  }

  async #reconnect(): Promise<GrpcJsFailure | undefined> {
    this.#connection?.close();
    this.#connection = undefined;
    try {
      const { tls = {}, credentials } = this.#options;
      const needsTls = this.#endpoint.isTls && credentials === undefined;
      const material = needsTls ? await (typeof tls === 'function' ? tls() : tls) : undefined;
      if (!this.#isClosed) {
        this.#connection = new GrpcJsConnection(this.#endpoint, this.#options, material);
        await this.#connection.connect();
      }
      return undefined;
    } catch (cause) {
      return cause instanceof GrpcJsFailure ? cause : unsent(status.UNAVAILABLE, (cause as Error).message, cause);
    }
  }

  /** Has a call canceled by `close` and by its signal. @returns the function to call at its end */
  #register(cancel: () => void, signal: AbortSignal | undefined): () => void {
    this.#open.add(cancel);
    if (signal === undefined) return () => void this.#open.delete(cancel);
    if (!this.#bySignal.has(signal)) {
      const calls = new Set<() => void>();
      const abort = (): void => {
        for (const each of calls) each();
      };
      this.#bySignal.set(signal, { calls, abort });
      signal.addEventListener('abort', abort);
    }
    const { calls, abort } = this.#bySignal.get(signal)!;
    calls.add(cancel);
    return () => {
      this.#open.delete(cancel);
      if (!calls.delete(cancel) || calls.size > 0) return;
      this.#bySignal.delete(signal);
      signal.removeEventListener('abort', abort);
    };
  }
}

function unsent(code: status, message: string, cause?: unknown): GrpcJsFailure {
  return new GrpcJsFailure(code, message, { unsent: true, cause });
}

/** Not a `Buffer`, so that values are of the same class on both transports. */
function asBytes({ buffer, byteOffset, length }: Buffer): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}

function metadataOf(fields: Readonly<Record<string, string>>): Metadata {
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(fields)) {
    metadata.set(name, name.endsWith('-bin') ? Buffer.from(value, 'latin1') : value);
  }
  return metadata;
}
