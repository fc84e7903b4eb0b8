import { GrpcError } from '../errors.js';
import { compact, MessageReader } from '../messages/message.js';
import type { MessageSource, OutgoingMessage, StreamCall } from '../method.js';
import { StatusCode } from '../status.js';
import type { RequestHead } from './request-headers.js';
import { type CallConnection, ServerStream } from './server-stream.js';

/** A message that the handler has not read yet. */
interface Received {
  readonly message: Uint8Array;
  readonly wireBytes: number;
}

/** Counted for each waiting message, so that empty ones are limited too. */
const RECEIVED_OVERHEAD_BYTES = 128;

/** A call with any number of messages in both directions. */
export class DuplexStream extends ServerStream {
  /** The interface for the handler. */
  readonly call: StreamCall;
  #inbox: Received[] = [];
  #inboxBytes = 0;
  /** Subtracted from the receive window. */
  #inboxWireBytes = 0;
  #resolveRead: ((message: Uint8Array | undefined) => void) | undefined;
  #onMessage: ((message: Uint8Array) => void | Promise<void>) | undefined;
  #onEnd: (() => void) | undefined;
  /** `#onMessage` is running, or its promise is pending. */
  #busy = false;
  #drainWaiters: (() => void)[] = [];

  constructor(link: CallConnection, id: number, head: RequestHead, nowMs: number, sendWindowBytes: number) {
    super(link, id, head, nowMs, sendWindowBytes);
    this.messageSinceMs = Number.POSITIVE_INFINITY;
    this.call = new StreamCallHandle(this);
  }

  read(): Promise<Uint8Array | undefined> {
    if (this.#resolveRead !== undefined || this.#onMessage !== undefined) {
      throw new GrpcError('GRPC_MISUSED', `${this.path} is being read already`);
    }
    const first = this.#inbox.shift();
    if (first !== undefined) {
      this.#consume(first);
      return Promise.resolve(first.message);
    }
    if (this.remoteEnded || this.closed || !this.canRespond) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#resolveRead = resolve;
    });
  }

  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void {
    if (this.#resolveRead !== undefined || this.#onMessage !== undefined) {
      throw new GrpcError('GRPC_MISUSED', `${this.path} is being read already`);
    }
    this.#onMessage = take;
    this.#onEnd = end;
    this.#deliver();
  }

  write(parts: readonly Uint8Array[]): boolean {
    if (!this.canWrite) return true;
    this.connection.sendParts(this, parts);
    return this.closed || !this.connection.isQueueFull(this.queuedBytes);
  }

  writeWith(message: OutgoingMessage): boolean {
    if (!this.canWrite) return true;
    this.connection.sendMessage(this, message);
    return this.closed || !this.connection.isQueueFull(this.queuedBytes);
  }

  writeFramed(messages: Uint8Array | OutgoingMessage): boolean {
    if (!this.canWrite) return true;
    this.connection.sendFramed(this, messages);
    return this.closed || !this.connection.isQueueFull(this.queuedBytes);
  }

  async writeFrom(source: MessageSource): Promise<boolean> {
    return this.canWrite && this.connection.sendFrom(this, source);
  }

  drained(): Promise<void> {
    if (!this.canRespond || this.closed || !this.connection.isQueueFull(this.queuedBytes)) return Promise.resolve();
    return new Promise((resolve) => this.#drainWaiters.push(resolve));
  }

  finish(code: number, details: string): void {
    if (!this.canRespond) return;
    this.connection.finish(this, { code, details });
    this.#discardInbox();
    if (!this.closed) this.detach();
  }

  data(bytes: Buffer, start: number, end: number, nowMs: number): void {
    // The handler has ended the call: further messages are ignored, and bounded by the window.
    if (!this.canRespond) return this.releaseWindow();
    this.reader ??= new MessageReader(this.head.encoding, this.connection.messages);
    const reader = this.reader;
    reader.push(bytes, start, end);
    let beganEarlier = reader.midMessage;
    for (;;) {
      const before = reader.wireBytes;
      const next = reader.next();
      if (next === undefined) break;
      if (!(next instanceof Uint8Array)) return this.connection.abort(this, next);
      beganEarlier = false;
      this.connection.counter.requests++;
      if (this.#onMessage !== undefined && !this.#busy && this.#inbox.length === 0) {
        this.#callHandler(this.#onMessage, next);
        if (!this.canRespond) return this.releaseWindow();
        continue;
      }
      // A waiting message must not keep a whole socket chunk in memory.
      const mustWait = this.#busy || this.#resolveRead === undefined;
      const received = { message: mustWait ? compact(next) : next, wireBytes: reader.wireBytes - before };
      this.#inboxWireBytes += received.wireBytes;
      this.#inbox.push(received);
      this.#inboxBytes += next.length + RECEIVED_OVERHEAD_BYTES;
    }
    this.releaseWindow(this.#inboxWireBytes);
    if (!reader.midMessage) this.messageSinceMs = Number.POSITIVE_INFINITY;
    else if (!beganEarlier) this.messageSinceMs = nowMs;
    this.#deliver();
    if (this.canRespond) this.setHeldBytes(this.#inboxBytes + reader.heldBytes);
  }

  end(): void {
    if (this.reader?.midMessage === true) {
      return this.connection.abort(this, { code: StatusCode.Internal, details: 'unexpected EOF' });
    }
    this.messageSinceMs = Number.POSITIVE_INFINITY;
    this.#deliver();
  }

  onDrain(): void {
    if (this.closed || this.cancelled) this.#discardInbox();
    if (
      this.#drainWaiters.length === 0 ||
      (!this.closed && this.canRespond && this.connection.isQueueFull(this.queuedBytes))
    )
      return;
    for (const resolve of this.#drainWaiters.splice(0)) resolve();
  }

  /** Passes messages to the reader, if there is one. */
  #deliver(): void {
    if (this.#resolveRead !== undefined) {
      const first = this.#inbox.shift();
      if (first === undefined && !this.remoteEnded) return;
      const resolve = this.#resolveRead;
      this.#resolveRead = undefined;
      if (first !== undefined) this.#consume(first);
      resolve(first?.message);
      return;
    }
    while (this.#onMessage !== undefined && !this.#busy && this.canRespond) {
      const first = this.#inbox.shift();
      if (first === undefined) {
        if (!this.remoteEnded) return;
        const atEnd = this.#onEnd;
        this.#onEnd = undefined;
        if (atEnd !== undefined) this.runCallback(atEnd);
        return;
      }
      this.#consume(first);
      this.#callHandler(this.#onMessage, first.message);
    }
  }

  #callHandler(take: (message: Uint8Array) => void | Promise<void>, message: Uint8Array): void {
    this.#busy = true;
    try {
      const taken = take(message);
      if (taken === undefined) this.#busy = false;
      else {
        taken.then(
          () => {
            this.#busy = false;
            this.#deliver();
          },
          (error: unknown) => this.connection.handlerFailed(this, error),
        );
      }
    } catch (error) {
      this.connection.handlerFailed(this, error);
    }
  }

  #consume({ message, wireBytes }: Received): void {
    this.#inboxBytes -= message.length + RECEIVED_OVERHEAD_BYTES;
    this.#inboxWireBytes -= wireBytes;
    this.releaseWindow(this.#inboxWireBytes);
    if (this.canRespond) this.setHeldBytes(this.#inboxBytes + (this.reader?.heldBytes ?? 0));
  }

  #discardInbox(): void {
    this.#inbox = [];
    this.#inboxBytes = this.#inboxWireBytes = 0;
    const resolve = this.#resolveRead;
    this.#resolveRead = undefined;
    resolve?.(undefined);
  }
}

/** A stream as its handler sees it: `end` ends the response. */
class StreamCallHandle implements StreamCall {
  readonly #stream: DuplexStream;

  constructor(stream: DuplexStream) {
    this.#stream = stream;
  }

  get path(): string {
    return this.#stream.path;
  }

  get deadlineMs(): number {
    return this.#stream.deadlineMs;
  }

  get peer(): string {
    return this.#stream.peer;
  }

  get client(): unknown {
    return this.#stream.client;
  }

  get identity(): string | undefined {
    return this.#stream.identity;
  }

  get cancelled(): boolean {
    return this.#stream.cancelled;
  }

  metadata(name: string): string | undefined {
    return this.#stream.metadata(name);
  }

  onCancel(callback: () => void): void {
    this.#stream.onCancel(callback);
  }

  read(): Promise<Uint8Array | undefined> {
    return this.#stream.read();
  }

  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void {
    this.#stream.onMessage(take, end);
  }

  write(...parts: Uint8Array[]): boolean {
    return this.#stream.write(parts);
  }

  writeWith(message: OutgoingMessage): boolean {
    return this.#stream.writeWith(message);
  }

  writeFramed(messages: Uint8Array | OutgoingMessage): boolean {
    return this.#stream.writeFramed(messages);
  }

  writeFrom(source: MessageSource): Promise<boolean> {
    return this.#stream.writeFrom(source);
  }

  drained(): Promise<void> {
    return this.#stream.drained();
  }

  end(code: number = StatusCode.Ok, details = ''): void {
    this.#stream.finish(code, details);
  }
}
