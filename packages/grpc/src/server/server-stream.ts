import { assert } from '@kontiki/std';
import { GrpcError } from '../errors.js';
import { ReceiveWindow, SendWindow } from '../frames/flow-control.js';
import { DEFAULT_WINDOW_BYTES, LARGEST_WINDOW_BYTES } from '../frames/frame.js';
import type { LongCall } from '../limits/admissions.js';
import type { OutgoingStream } from '../messages/data-sender.js';
import type { MessageOptions, MessageReader } from '../messages/message.js';
import type { CallInfo, MessageSource, OutgoingMessage, RequestCounter } from '../method.js';
import type { PlainHttpResponse } from '../plain-http.js';
import { type Status, StatusCode } from '../status.js';
import type { Expiring } from '../timing/deadlines.js';
import { metadataOf, type RequestHead } from './request-headers.js';
import type { ServerContext } from './server-context.js';

/** The part of `maxReceivedBytesOfAll` in which long requests wait. The rest is for those that are admitted, and for short ones. */
const WAITING_SHARE = 0.75;

/** A complete call whose handler has not run. */
export interface Deferrable {
  handle(): void;
}

/** A unary call whose message is complete. */
export interface Startable {
  /** Has no effect if the call has started or ended. */
  start(): void;
}

/** The connection of a server call. */
export interface CallConnection {
  readonly peer: string;
  readonly identity: string | undefined;
  readonly counter: RequestCounter;
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  readonly shared: Pick<ServerContext, 'admissions' | 'received' | 'overloaded'>;
  /** Sends a complete response with trailers. */
  respond(call: ServerStream, parts: readonly Uint8Array[]): void;
  respondWith(call: ServerStream, message: OutgoingMessage): void;
  /** Sends one of several messages. */
  sendParts(call: ServerStream, parts: readonly Uint8Array[]): void;
  sendMessage(call: ServerStream, message: OutgoingMessage): void;
  sendFramed(call: ServerStream, messages: Uint8Array | OutgoingMessage): void;
  sendFrom(call: ServerStream, source: MessageSource): Promise<boolean>;
  /** Responds to a request that is not gRPC. */
  respondHttp(call: ServerStream, response: PlainHttpResponse): void;
  /** Sends a chunk of a streamed body, after the previous one was written. `finish` ends the body. */
  sendBody(call: ServerStream, chunk: Uint8Array): void;
  /** Ends the call after its queued messages. */
  finish(call: ServerStream, status: Status): void;
  /** Cancels the handler, unless it has finished. The status follows queued messages: none may be truncated. */
  abort(call: ServerStream, status: Status): void;
  /** Like `abort`, when the deadline has passed. With queued messages, the call is reset instead. */
  expire(call: ServerStream): void;
  /** Whether a call with `queuedBytes` should stop writing. */
  isQueueFull(queuedBytes: number): boolean;
  /** Allows the client to send `bytes` more for this call. */
  sendWindowUpdate(call: ServerStream, bytes: number): void;
  /** Counts received bytes that are kept in memory. @returns false if the limit was reached before */
  reserveReceived(bytes: number): boolean;
  releaseReceived(bytes: number): void;
  /** Starts the call when the bytes that arrived with its message are processed. They usually end its request. */
  startAfterInput(call: Startable): void;
  /** Postpones the handler if too much output is queued. @returns whether it did */
  defer(call: Deferrable): boolean;
  /** A handler has thrown, which is a bug of the server. */
  handlerFailed(call: ServerStream, error: unknown): void;
}

/**
 * Common part of all server calls.
 *
 *     open ──(END_STREAM received)──▶ remoteEnded ──┐
 *       │                                           ├──▶ closed: both ended, or either side reset
 *       └──(trailers queued)──▶ status set ─────────┘
 *
 * `cancelled` is set if it closes before the handler has set a status. Only its methods change this state, and each
 * asserts its transition.
 */
export abstract class ServerStream implements CallInfo, OutgoingStream, Expiring, LongCall {
  readonly id: number;
  readonly head: RequestHead;
  readonly deadlineMs: number;
  readonly openedMs: number;
  readonly window: SendWindow;
  protected readonly connection: CallConnection;

  slot = -1;
  previous: Expiring | undefined = undefined;
  next: Expiring | undefined = undefined;

  #endStreamReceived = false;
  #remoteEnded = false;
  #status: Status | undefined = undefined;
  #closed = false;
  #cancelled = false;

  /** Written by the `ResponseSender` only, as is the queue below. */
  headersSent = false;
  /** A message from a source is incomplete. */
  isMidMessage = false;

  queue: Uint8Array[] | undefined = undefined;
  queueOffset = 0;
  messageRestBytes = 0;
  queuedBytes = 0;
  unencoded: OutgoingStream['unencoded'] = undefined;

  /** Payload received so far, to be compared with `content-length`. */
  payloadBytes = 0;
  /** When the incomplete message began; Infinity if there is none. */
  messageSinceMs: number;
  /** Whether the client knew the size of the window when it opened the call. */
  knowsSettings = true;
  /** `undefined` unless the request is longer than its window. */
  #admission: 'waiting' | 'admitted' | undefined = undefined;
  protected reader: MessageReader | undefined = undefined;
  protected heldBytes = 0;
  #headerBytes = 0;
  #resumeSource: (() => void) | undefined = undefined;
  #receiveWindow: ReceiveWindow | undefined = undefined;
  #cancelCallbacks: (() => void)[] | undefined = undefined;

  constructor(connection: CallConnection, id: number, head: RequestHead, nowMs: number, sendWindowBytes: number) {
    this.connection = connection;
    this.id = id;
    this.head = head;
    this.openedMs = nowMs;
    this.messageSinceMs = nowMs;
    this.deadlineMs = nowMs + head.timeoutMs;
    this.window = new SendWindow(sendWindowBytes);
  }

  /** END_STREAM was received; the frame may still be processed. */
  get endStreamReceived(): boolean {
    return this.#endStreamReceived;
  }

  /** The whole request was processed. */
  get remoteEnded(): boolean {
    return this.#remoteEnded;
  }

  /** Set once the response has ended, which may still be queued. */
  get status(): Status | undefined {
    return this.#status;
  }

  get closed(): boolean {
    return this.#closed;
  }

  get cancelled(): boolean {
    return this.#cancelled;
  }

  get path(): string {
    return this.head.path;
  }

  get peer(): string {
    return this.connection.peer;
  }

  get client(): unknown {
    return this.connection;
  }

  get identity(): string | undefined {
    return this.connection.identity;
  }

  /** Requests without gRPC end without trailers. */
  get isPlainHttp(): boolean {
    return false;
  }

  metadata(name: string): string | undefined {
    return metadataOf(this.head, name);
  }

  onCancel(callback: () => void): void {
    if (this.#cancelled) callback();
    else if (this.#cancelCallbacks === undefined) this.#cancelCallbacks = [callback];
    else this.#cancelCallbacks.push(callback);
  }

  /** Whether the handler has not ended the call yet and it is not cancelled. */
  get canRespond(): boolean {
    return !this.#cancelled && this.#status === undefined;
  }

  /** Whether the handler may begin a message. @throws GrpcError GRPC_MISUSED within another one */
  protected get canWrite(): boolean {
    if (!this.canRespond) return false;
    if (this.isMidMessage) throw new GrpcError('GRPC_MISUSED', `${this.path} is sending a message from a source`);
    return true;
  }

  /** Resolves when all that is queued was written, or the call ends. */
  queueEmptied(): Promise<void> {
    return new Promise((resolve) => {
      this.#resumeSource = resolve;
    });
  }

  resumeSource(): void {
    this.#resumeSource?.();
    this.#resumeSource = undefined;
  }

  /** @returns false if the client has sent more than allowed */
  takeWindow(bytes: number, endStream: boolean): boolean {
    const { streamWindowBytes } = this.connection;
    const toleratedBytes = this.knowsSettings ? 0 : Math.max(0, DEFAULT_WINDOW_BYTES - streamWindowBytes);
    if (this.#receiveWindow === undefined) {
      // Most calls have one frame, and need no window.
      if (endStream) return bytes <= streamWindowBytes + toleratedBytes;
      this.#receiveWindow = new ReceiveWindow(streamWindowBytes);
    }
    return this.#receiveWindow.take(bytes, toleratedBytes);
  }

  /** Whether the client may not send the rest of its request yet. */
  get awaitsAdmission(): boolean {
    return this.#admission === 'waiting';
  }

  /** Allows the client to send more of a request of this length, unless that must wait for its admission. */
  protected releaseWindowFor(requestBytes: number): void {
    if (this.#endStreamReceived) return;
    const { streamWindowBytes, shared } = this.connection;
    if (this.#admission === undefined && requestBytes > streamWindowBytes && shared.admissions && this.canRespond) {
      this.#admission = 'waiting';
      shared.admissions.request(this, requestBytes);
    }
    if (!this.awaitsAdmission) this.releaseWindow();
    else if (shared.received.isAbove(WAITING_SHARE)) this.connection.abort(this, shared.overloaded);
  }

  onAdmitted(requestBytes: number): void {
    this.#admission = 'admitted';
    if (this.reader !== undefined) this.reader.isAdmitted = true;
    if (this.#endStreamReceived || !this.canRespond) return;
    this.connection.sendWindowUpdate(this, this.#receiveWindow!.growTo(Math.min(requestBytes, LARGEST_WINDOW_BYTES)));
  }

  /** The handler keeps nothing of the request: it no longer counts as a long one, or as received bytes. */
  protected releaseReceived(): void {
    if (!this.canRespond) return;
    this.setHeldBytes(0);
    this.#endAdmission();
  }

  #endAdmission(): void {
    if (this.#admission === undefined) return;
    this.#admission = 'admitted';
    this.connection.shared.admissions!.release(this);
  }

  /** Allows the client to send more, except for `kept` bytes. */
  protected releaseWindow(kept = 0): void {
    if (this.#endStreamReceived || this.#closed || this.#receiveWindow === undefined) return;
    const increment = this.#receiveWindow.releaseAllBut(kept);
    if (increment > 0) this.connection.sendWindowUpdate(this, increment);
  }

  /** Counts the headers of an open call as received bytes. @returns false if that aborted the call */
  reserveHeaders(): boolean {
    this.#headerBytes = this.head.listBytes;
    return this.setHeldBytes(0);
  }

  /** Counts the messages in memory as received bytes. @returns false if that aborted the call */
  protected setHeldBytes(bytes: number): boolean {
    const held = bytes + this.#headerBytes;
    const increase = held - this.heldBytes;
    this.heldBytes = held;
    if (increase <= 0) {
      this.connection.releaseReceived(-increase);
      return true;
    }
    if (this.connection.reserveReceived(increase)) return true;
    this.connection.abort(this, {
      code: StatusCode.ResourceExhausted,
      details: 'grpc: too many received bytes wait to be read',
    });
    return false;
  }

  /** Processes the payload of a DATA frame. */
  abstract data(bytes: Buffer, start: number, end: number, nowMs: number): void;
  /** The request is complete. Called once. */
  protected abstract end(): void;

  /** Called by the connection for each frame of the request, before it is processed. */
  receiveFrame(endStream: boolean): void {
    assert(!this.#endStreamReceived, 'no frame of a request is processed after END_STREAM');
    this.#endStreamReceived = endStream;
  }

  /** Called by the sender when nothing follows the messages that it has. */
  setStatus(status: Status): void {
    assert(this.#status === undefined && !this.#closed, 'a call gets one status, before it closes');
    this.#status = status;
    this.#endAdmission();
    this.resumeSource();
  }

  /** Called by the connection when it has processed the frame with END_STREAM. */
  endRemote(): void {
    assert(this.#endStreamReceived && !this.#remoteEnded, 'a request ends once, after END_STREAM');
    this.#remoteEnded = true;
    if (this.awaitsAdmission) this.#endAdmission();
    this.end();
  }

  expire(): void {
    this.connection.expire(this);
  }

  /** The response is no longer needed. The handler is notified by {@link close}. */
  cancel(): void {
    if (this.#status === undefined) this.#cancelled = true;
  }

  /** Called once by the connection when the call has ended. */
  close(): void {
    assert(!this.#closed && !this.canRespond, 'a call closes once, with a status or cancelled');
    this.#closed = true;
    this.queue = undefined;
    this.detach();
    this.onDrain();
    this.resumeSource();
  }

  /** The handler no longer takes part: drops received bytes, and notifies a cancelled handler. */
  detach(): void {
    this.reader = undefined;
    this.#endAdmission();
    this.connection.releaseReceived(this.heldBytes);
    this.heldBytes = this.#headerBytes = 0;
    const callbacks = this.#cancelCallbacks;
    this.#cancelCallbacks = undefined;
    if (this.#cancelled && callbacks !== undefined) for (const each of callbacks) this.runCallback(each);
  }

  /** There may be room in the send queue, or the call is closed. */
  abstract onDrain(): void;

  /**
   * Fails the call if an asynchronous handler rejects. Nobody else would handle that, and Node ends the process.
   * @param result  what the handler has returned
   */
  handleRejection(result: unknown): void {
    if (result instanceof Promise) result.catch((error: unknown) => this.connection.handlerFailed(this, error));
  }

  /** Runs code of the handler. Its exceptions must not reach the connection. */
  protected runCallback(code: () => void): void {
    try {
      this.handleRejection(code());
    } catch (error) {
      this.connection.handlerFailed(this, error);
    }
  }
}
