import type * as grpcJs from '@grpc/grpc-js';
import {
  type CallInfo,
  type MessageSource,
  type OutgoingMessage,
  type RequestCounter,
  type Status,
  StatusCode,
} from '@kontiki/grpc';
import type { Clock } from '@kontiki/std';
import { ResponseQueue } from './response-queue.js';

export type GrpcJs = typeof grpcJs;

/** A call as interceptors see it. Unlike the streams of handlers, it has no buffers of its own that count messages. */
export type LibraryCall = grpcJs.ServerInterceptingCallInterface;

/** The connection of a call. */
export interface CallConnection {
  readonly grpc: GrpcJs;
  readonly clock: Clock;
  readonly peer: string;
  readonly identity: string | undefined;
  readonly counter: RequestCounter;
  /** Set until it was called. */
  onFirstCall?: ((call: CallInfo) => void) | undefined;
  readonly maxResponseBytes: number;
  readonly streamHighWaterBytes: number;
  /** Counts responses that are in memory; negative when they have left it. */
  addQueued(bytes: number): void;
  onHandlerError(path: string, error: unknown): void;
}

/** Read from a source at a time, so that other calls get their turns. */
const READ_BYTES = 256 * 1024;

/** grpc-js cuts timeouts to 32 bits, so one of more than 24 days may seem to have ended long before its call began. */
const OVERFLOWED_MS = -60_000;

/** Texts of grpc-js, and those of etcd for the same error. */
const ETCD_TEXTS: readonly (readonly [RegExp, string])[] = [
  [/^Received message larger than max \((\d+) vs (\d+)\)$/, 'grpc: received message larger than max ($1 vs. $2)'],
  [
    /^Received message that decompresses to a size larger than/,
    'grpc: received message after decompression larger than max',
  ],
  [/^Deadline exceeded$/, 'context deadline exceeded'],
];

/** Adapter from a call of grpc-js to one of `@kontiki/grpc`. Base of unary and streaming calls. */
export abstract class GrpcJsCall implements CallInfo {
  readonly path: string;
  readonly deadlineMs: number;
  readonly #call: LibraryCall;
  readonly #connection: CallConnection;
  readonly #sendStatus: LibraryCall['sendStatus'];
  #metadata: grpcJs.Metadata | undefined;
  #state: 'open' | 'ended' | 'cancelled' = 'open';
  #onCancel: (() => void)[] = [];
  #reader: ((message: Uint8Array | undefined) => void) | undefined;
  #isHalfClosed = false;
  readonly #responses: ResponseQueue;

  constructor(path: string, call: LibraryCall, connection: CallConnection) {
    this.path = path;
    this.#call = call;
    this.#connection = connection;
    this.#responses = new ResponseQueue({
      send: (message, onSent) => call.sendMessage(message, onSent),
      onChange: (bytes) => {
        connection.addQueued(bytes);
        if (bytes < 0) this.changed();
      },
    });
    const timeoutMs = Number(call.getDeadline()) - Date.now();
    const hasOverflowed = timeoutMs < OVERFLOWED_MS;
    this.deadlineMs = hasOverflowed ? Number.POSITIVE_INFINITY : connection.clock.monotonic() + timeoutMs;
    // grpc-js ends a call by itself after its deadline or a request that is too large. It reports that only when the
    // client has read all responses, and until then the handler would go on.
    const sendStatus = call.sendStatus.bind(call);
    this.#sendStatus = (status) => this.#responses.whenEmpty(() => sendStatus(status));
    call.sendStatus = (status) => {
      if (hasOverflowed && status.code === connection.grpc.status.DEADLINE_EXCEEDED) return;
      const details = ETCD_TEXTS.reduce((text, [theirs, etcds]) => text.replace(theirs, etcds), status.details);
      this.#sendStatus({ ...status, details });
      this.#leave('cancelled');
    };
  }

  /** Runs the handler. */
  protected abstract serve(): Promise<void>;

  /** Called when the call has ended or was cancelled, and when responses have left the memory. */
  protected abstract changed(): void;

  start(): void {
    this.#call.start({
      onReceiveMetadata: (metadata) => {
        this.#metadata = metadata;
        this.#connection.onFirstCall?.(this);
        this.#connection.onFirstCall = undefined;
        this.serve().catch((error: unknown) => this.handlerFailed(error));
      },
      // Not as a Buffer, whose `slice` does not copy.
      onReceiveMessage: ({ buffer, byteOffset, length }: Buffer) => {
        this.#connection.counter.requests++;
        this.#deliver(new Uint8Array(buffer, byteOffset, length));
      },
      onReceiveHalfClose: () => {
        this.#isHalfClosed = true;
        this.#deliver(undefined);
      },
      // Also after a status was sent.
      onCancel: () => {
        this.#leave('cancelled');
        this.#responses.clear();
      },
    });
  }

  metadata(name: string): string | undefined {
    const [value] = this.#metadata?.get(name) ?? [];
    // Node joins the values of a repeated header.
    return typeof value === 'string' ? value.split(', ', 1)[0] : value?.toString('latin1');
  }

  get peer(): string {
    return this.#connection.peer;
  }

  get client(): unknown {
    return this.#connection;
  }

  get identity(): string | undefined {
    return this.#connection.identity;
  }

  get cancelled(): boolean {
    return this.#state === 'cancelled';
  }

  onCancel(callback: () => void): void {
    if (this.cancelled) callback();
    else if (this.isOpen) this.#onCancel.push(callback);
  }

  /** Returns the next request; `undefined` after the last one, or when the call is over. Flow control follows it. */
  read(): Promise<Uint8Array | undefined> {
    if (this.#isHalfClosed || !this.isOpen) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#reader = resolve;
      this.#call.startRead();
    });
  }

  protected get isOpen(): boolean {
    return this.#state === 'open';
  }

  /** The memory of the responses that the socket has not accepted. */
  protected get queuedBytes(): number {
    return this.#responses.bytes;
  }

  protected send(parts: readonly Uint8Array[]): void {
    if (this.isOpen) this.#responses.push(parts.length === 1 ? parts[0]! : Buffer.concat(parts));
  }

  protected sendFramed(messages: Uint8Array | OutgoingMessage): void {
    if (!this.isOpen) return;
    if (messages instanceof Uint8Array) return this.#responses.pushFramed(messages);
    const bytes = Buffer.allocUnsafeSlow(messages.byteLength);
    messages.writeTo(bytes, 0);
    this.#responses.pushFramed(bytes);
  }

  protected sendWith(message: OutgoingMessage): void {
    if (!this.isOpen) return;
    const bytes = Buffer.allocUnsafe(message.byteLength);
    message.writeTo(bytes, 0);
    this.send([bytes]);
  }

  /**
   * Reads a source into memory, because grpc-js sends only whole messages.
   * @returns false if the call has ended before. Rejects with the error of the source.
   */
  protected async sendFrom(source: MessageSource, remedy: string): Promise<boolean> {
    const { byteLength } = source;
    const connection = this.#connection;
    if (!this.isOpen) return false;
    if (byteLength > connection.maxResponseBytes) {
      const cause = `the response has ${byteLength} bytes, and on grpc-js the member's memory budget allows ${connection.maxResponseBytes}`;
      this.finish({ code: StatusCode.ResourceExhausted, details: `${cause}: ${remedy}` }, 'cancelled');
      return false;
    }
    const whole = Buffer.allocUnsafeSlow(byteLength);
    connection.addQueued(byteLength);
    try {
      for (let at = 0; at < byteLength && this.isOpen;) at += await source.read(whole.subarray(at, at + READ_BYTES));
    } finally {
      connection.addQueued(-byteLength);
    }
    const isWanted = this.isOpen;
    this.send([whole]);
    return isWanted;
  }

  /** Sends the status after all responses. @param state  `cancelled` if the handler has not chosen the status */
  protected finish({ code, details, trailers }: Status, state: 'ended' | 'cancelled' = 'ended'): void {
    if (!this.isOpen) return;
    let metadata: grpcJs.Metadata | null = null;
    if (trailers !== undefined) {
      metadata = new this.#connection.grpc.Metadata();
      for (const [name, value] of Object.entries(trailers)) metadata.set(name, value);
    }
    // Half of a surrogate pair would make grpc-js throw, in an event handler.
    this.#sendStatus({ code, details: details && Buffer.from(details).toString(), metadata });
    this.#leave(state);
  }

  protected handlerFailed(error: unknown): void {
    this.#connection.onHandlerError(this.path, error);
    this.finish({ code: StatusCode.Internal, details: 'internal error' }, 'cancelled');
  }

  #deliver(message: Uint8Array | undefined): void {
    const reader = this.#reader;
    this.#reader = undefined;
    reader?.(message);
  }

  #leave(state: 'ended' | 'cancelled'): void {
    if (!this.isOpen) return;
    this.#state = state;
    this.#deliver(undefined);
    this.changed();
    const callbacks = this.#onCancel.splice(0);
    for (const callback of state === 'cancelled' ? callbacks : []) {
      try {
        callback();
      } catch (error) {
        this.#connection.onHandlerError(this.path, error);
      }
    }
  }
}
