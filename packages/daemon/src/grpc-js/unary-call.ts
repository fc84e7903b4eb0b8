import {
  DEFAULT_LIMITS,
  type MessageSource,
  type OutgoingMessage,
  type Status,
  StatusCode,
  type UnaryCall,
} from '@kontiki/grpc';
import { type CallConnection, GrpcJsCall, type LibraryCall } from './call.js';

const OK: Status = { code: StatusCode.Ok, details: '' };

export interface UnaryConnection extends CallConnection {
  readonly largeResponses: LargeResponses;
  /** Counts an open call. @returns the status for one that is too many, and is not counted */
  admit(): Status | undefined;
  /** An admitted call is over. */
  dismiss(): void;
}

/**
 * The responses from sources that one connection has in memory. Further ones wait until its client has read those. Streams
 * do not count: a client may leave them unread while it waits for a unary call.
 */
export class LargeResponses {
  /** To their lengths, in the order of arrival. */
  readonly #waiting = new Map<() => void, number>();
  #bytes = 0;

  /** Calls `start` when there is room. @returns a function that gives up the room or the wait; to be called once */
  reserve(bytes: number, start: () => void): () => void {
    this.#waiting.set(start, bytes);
    this.#startNext();
    return () => {
      if (this.#waiting.delete(start)) start();
      else this.#bytes -= bytes;
      this.#startNext();
    };
  }

  #startNext(): void {
    for (const [start, bytes] of this.#waiting) {
      if (this.#bytes > 0 && this.#bytes + bytes > DEFAULT_LIMITS.busyQueuedBytes) return;
      this.#waiting.delete(start);
      this.#bytes += bytes;
      start();
    }
  }
}

/** A call with one request and one response. Its handler runs when the first message is complete. */
export class GrpcJsUnaryCall extends GrpcJsCall implements UnaryCall {
  message: Uint8Array = new Uint8Array(0);
  readonly #connection: UnaryConnection;
  readonly #handle: (call: UnaryCall) => void;
  #isAdmitted = false;
  #unreserve: (() => void) | undefined;

  constructor(path: string, call: LibraryCall, connection: UnaryConnection, handle: (call: UnaryCall) => void) {
    super(path, call, connection);
    this.#connection = connection;
    this.#handle = handle;
  }

  respond(...parts: Uint8Array[]): void {
    this.send(parts);
    this.finish(OK);
  }

  respondWith(message: OutgoingMessage): void {
    this.sendWith(message);
    this.finish(OK);
  }

  async respondFrom(source: MessageSource): Promise<boolean> {
    if (!this.isOpen) return false;
    await new Promise<void>((resolve) => {
      this.#unreserve = this.#connection.largeResponses.reserve(source.byteLength, resolve);
    });
    const isSent = await this.sendFrom(source, 'read it in pages, with a limit');
    this.finish(OK);
    return isSent;
  }

  fail(code: number, details: string, trailers?: Status['trailers']): void {
    this.finish({ code, details, trailers });
  }

  protected async serve(): Promise<void> {
    const message = await this.read();
    if (message === undefined) return this.fail(StatusCode.Unknown, 'EOF');
    if (!this.isOpen) return;
    const refusal = this.#connection.admit();
    if (refusal !== undefined) return this.finish(refusal);
    this.#isAdmitted = true;
    this.message = message;
    await this.#handle(this);
  }

  /** A call counts until its response has left the memory. */
  protected changed(): void {
    if (!this.#isAdmitted || this.isOpen || this.queuedBytes > 0) return;
    this.#isAdmitted = false;
    this.#connection.dismiss();
    this.#unreserve?.();
  }
}
