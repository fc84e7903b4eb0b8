import { checkBytes, EMPTY } from '@kontiki/std';
import { GrpcError } from '../errors.js';
import { isWholeMessage, PREFIX_BYTES } from '../messages/message.js';
import { queueMessage } from '../messages/send-queue.js';
import { type Status, StatusCode } from '../status.js';
import { CANCELLED, ClientCall, type ClientCallConnection } from './call.js';
import { GrpcCallError } from './call-error.js';
import { Inbox } from './inbox.js';

/** A call with messages in both directions. */
export interface ClientStream {
  /**
   * Sends a message, which must not be changed afterwards. Ignored after the end of the stream.
   * @returns false if the queue is long; then await {@link drained} before the next message, or memory grows
   */
  send(message: Uint8Array): boolean;
  /** Resolves when the queue is short enough, or the stream has ended. */
  drained(): Promise<void>;
  /** Ends the request. Messages are still received. */
  end(): void;
  /** Ends both directions immediately. */
  cancel(): void;
  /**
   * Returns all messages that have arrived, at least one; `undefined` after a successful end. Flow control follows the
   * reader: only a bounded window is read ahead. One call at a time.
   *
   * @throws GrpcCallError after the messages that arrived before the error
   */
  receive(): Promise<readonly Uint8Array[] | undefined>;
  /**
   * Like {@link receive}, for messages that are too large to hold: returns their bytes as they arrive, and an empty part
   * at the end of each message. The first call must precede the first response, and replaces `receive` for the stream.
   * Every stream of a `GrpcChannel` has it.
   */
  receiveParts?(): Promise<readonly Uint8Array[] | undefined>;
}

const HIGH_WATER_BYTES = 256 * 1024;

export class StreamCall extends ClientCall implements ClientStream {
  readonly #inbox = new Inbox();
  /** Subtracted from the receive window. */
  #inboxWireBytes = 0;
  #deliveryScheduled = false;
  #inParts = false;
  #resolve: ((messages: readonly Uint8Array[] | undefined) => void) | undefined;
  #reject: ((error: GrpcCallError) => void) | undefined;
  #failure: GrpcCallError | undefined;
  #drainWaiters: (() => void)[] = [];

  send(message: Uint8Array): boolean {
    checkBytes(message, 'a message');
    if (this.closed || this.halfClosed) return true;
    if (this.connection === undefined) queueMessage(this, [message], message.length);
    else this.connection.send(this, message);
    return this.queuedBytes <= HIGH_WATER_BYTES;
  }

  drained(): Promise<void> {
    if (this.queuedBytes <= HIGH_WATER_BYTES) return Promise.resolve();
    return new Promise((resolve) => this.#drainWaiters.push(resolve));
  }

  end(): void {
    if (this.closed || this.halfClosed) return;
    this.halfClosed = true;
    this.connection?.halfClose(this);
  }

  cancel(): void {
    this.#inbox.clear();
    this.cancelWith(CANCELLED);
  }

  receive(): Promise<readonly Uint8Array[] | undefined> {
    if (this.#resolve !== undefined) {
      return Promise.reject(new GrpcError('GRPC_MISUSED', `${this.path} is being received from already`));
    }
    if (!this.#inbox.isEmpty) return Promise.resolve(this.#takeInbox());
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    if (this.closed) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  receiveParts(): Promise<readonly Uint8Array[] | undefined> {
    if (!this.#inParts && (this.midMessage || !this.#inbox.isEmpty)) {
      return Promise.reject(new GrpcError('GRPC_MISUSED', `${this.path} has received whole messages already`));
    }
    this.#inParts = true;
    return this.receive();
  }

  data(bytes: Buffer, start: number, end: number): Status | undefined {
    if (!this.#deliveryScheduled) {
      this.#deliveryScheduled = true;
      this.connection!.scheduleDelivery(this);
    }
    const inParts = this.#inParts;
    if (!inParts && !this.midMessage && isWholeMessage(bytes, start, end, this.connection!.messages.maxReceiveBytes)) {
      this.#inbox.push(
        new Uint8Array(bytes.buffer, bytes.byteOffset + start + PREFIX_BYTES, end - start - PREFIX_BYTES),
      );
      this.#inboxWireBytes += end - start;
      return undefined;
    }
    const reader = this.read(bytes, start, end);
    const before = reader.wireBytes;
    for (let next = reader.next(inParts); next !== undefined; next = reader.next(inParts)) {
      if (!(next instanceof Uint8Array)) return next;
      if (!inParts || next.length > 0) this.#inbox.push(next);
      if (inParts && !reader.midMessage) this.#inbox.push(EMPTY);
    }
    this.#inboxWireBytes += reader.wireBytes - before;
    this.releaseWindow(this.#inboxWireBytes);
    return undefined;
  }

  override deliver(): void {
    this.#deliveryScheduled = false;
    if (this.#inbox.isEmpty) return;
    const resolve = this.#resolve;
    if (resolve !== undefined) {
      this.#resolve = this.#reject = undefined;
      return resolve(this.#takeInbox());
    }
    this.#inbox.compact();
  }

  onDrain(): void {
    if (this.#drainWaiters.length === 0 || this.queuedBytes > HIGH_WATER_BYTES) return;
    for (const resolve of this.#drainWaiters.splice(0)) resolve();
  }

  protected sendFirst(carrier: ClientCallConnection): void {
    carrier.sendQueued(this);
  }

  protected settle(status: Status, unsent: boolean): void {
    if (status.code !== StatusCode.Ok) this.#failure = new GrpcCallError(status, unsent);
    this.onDrain();
    // Messages that arrived before the end are received first.
    this.deliver();
    const [resolve, reject] = [this.#resolve, this.#reject];
    this.#resolve = this.#reject = undefined;
    if (this.#failure === undefined) resolve?.(undefined);
    else reject?.(this.#failure);
  }

  #takeInbox(): readonly Uint8Array[] {
    const messages = this.#inbox.take();
    this.#inboxWireBytes = 0;
    this.releaseWindow(0);
    return messages;
  }
}
