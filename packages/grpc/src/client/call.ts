import { addAbortListener, findUnknownOption, type OptionNames, removeAbortListener } from '@kontiki/std';
import { ReceiveWindow, SendWindow } from '../frames/flow-control.js';
import type { OutgoingStream } from '../messages/data-sender.js';
import { type MessageOptions, MessageReader } from '../messages/message.js';
import { type Status, StatusCode } from '../status.js';
import type { Deadlines, Expiring } from '../timing/deadlines.js';
import type { Metadata } from './metadata.js';

export interface CallOptions {
  /** Request headers; names in lower case. */
  readonly metadata?: Metadata;
  /** The call fails with DeadlineExceeded after this time. The server gets the same deadline. Default: none. */
  readonly timeoutMs?: number;
  /** Aborting it cancels the call on both ends. */
  readonly signal?: AbortSignal;
}

const OPTION_NAMES: OptionNames<CallOptions> = { metadata: true, timeoutMs: true, signal: true };

/** Runs for every call, so the usual options do not reach the general check. */
function problemOf(options: CallOptions): string | undefined {
  let isUsual = typeof options === 'object';
  for (const name in options) isUsual &&= name === 'metadata' || name === 'timeoutMs' || name === 'signal';
  if (isUsual) return undefined;
  return findUnknownOption('a call', options, OPTION_NAMES);
}

/** The connection of a client call. */
export interface ClientCallConnection {
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  /** Sends one of several messages. */
  send(call: ClientCall, message: Uint8Array): void;
  /** Sends the only message and ends the request. */
  sendOnly(call: ClientCall, message: Uint8Array): void;
  /** Sends what was queued before the call had a connection. */
  sendQueued(call: ClientCall): void;
  /** Ends the request after the queued messages. */
  halfClose(call: ClientCall): void;
  /** Makes the connection call `deliver` after the current socket chunk was processed. */
  scheduleDelivery(call: ClientCall): void;
  /** Allows the server to send `bytes` more for this call. */
  sendWindowUpdate(call: ClientCall, bytes: number): void;
  /** Resets the stream. */
  reset(call: ClientCall): void;
}

/** Shared by all calls of a channel. */
export interface CallHost {
  readonly deadlines: Deadlines;
  /** Removes a call that has ended before it was sent. */
  removeWaiting(call: ClientCall): void;
  /** Why calls wait for a connection, if that is known. */
  connectDelay(): Error | undefined;
}

export const CANCELLED: Status = { code: StatusCode.Cancelled, details: 'context canceled' };
const TRUNCATED: Status = { code: StatusCode.Internal, details: 'unexpected EOF' };
export const EXPIRED: Status = { code: StatusCode.DeadlineExceeded, details: 'context deadline exceeded' };

/**
 * Common part of unary and streaming client calls.
 *
 *     waiting ──(a connection has room)──▶ attached ──▶ closed: response received, failed or cancelled
 *        └────────────────────────────────────────────▶ closed, unsent
 */
export abstract class ClientCall implements OutgoingStream, Expiring {
  readonly path: string;
  readonly metadata: Metadata | undefined;
  readonly signal: AbortSignal | undefined;
  /** Infinity if there is none. */
  readonly deadlineMs: number;
  protected readonly host: CallHost;

  slot = -1;
  previous: Expiring | undefined = undefined;
  next: Expiring | undefined = undefined;

  /** 0 until the call has a connection. */
  id = 0;
  readonly window: SendWindow = new SendWindow(0);
  queue: Uint8Array[] | undefined = undefined;
  queueOffset = 0;
  messageRestBytes = 0;
  queuedBytes = 0;
  unencoded: OutgoingStream['unencoded'] = undefined;
  /** `halfClosed`: nothing more will be queued. `endStreamSent`: everything was written. */
  halfClosed = false;
  endStreamSent = false;

  headersReceived = false;
  /** Compression of the server's messages. */
  encoding = '';
  closed = false;
  protected connection: ClientCallConnection | undefined = undefined;
  #reader: MessageReader | undefined = undefined;
  #onAbort: (() => void) | undefined;
  #receiveWindow: ReceiveWindow | undefined = undefined;
  #firstFrameBytes = 0;
  /** Why the options are invalid, if one of them would be ignored. */
  readonly optionsProblem: string | undefined;

  constructor(host: CallHost, path: string, options: CallOptions | undefined, nowMs: number) {
    this.host = host;
    this.path = path;
    this.optionsProblem = options === undefined ? undefined : problemOf(options);
    this.metadata = options?.metadata;
    this.signal = options?.signal;
    this.deadlineMs = options?.timeoutMs === undefined ? Number.POSITIVE_INFINITY : nowMs + options.timeoutMs;
  }

  /** Called once the request headers are written. */
  attach(connection: ClientCallConnection): void {
    this.connection = connection;
    this.sendFirst(connection);
  }

  /** Sends the messages that exist already. */
  protected abstract sendFirst(connection: ClientCallConnection): void;

  /** Processes the payload of a DATA frame. @returns the error that ends the call, if any */
  abstract data(bytes: Buffer, start: number, end: number): Status | undefined;

  /** @see ClientCallConnection.scheduleDelivery */
  deliver(): void {}

  /** Ends the call. @param unsent  whether the server has certainly not processed it */
  finish(status: Status, unsent = false): void {
    if (this.closed) return;
    this.closed = true;
    if (this.slot >= 0) this.host.deadlines.remove(this);
    if (this.#onAbort !== undefined) removeAbortListener(this.signal, this.#onAbort);
    this.queue = undefined;
    this.queuedBytes = 0;
    const isTruncated = status.code === StatusCode.Ok && this.midMessage;
    this.#reader = undefined;
    this.settle(isTruncated ? TRUNCATED : status, unsent);
  }

  /** Reports the result to the caller. Called once. */
  protected abstract settle(status: Status, unsent: boolean): void;

  /** Ends the call from this end. */
  cancelWith(status: Status): void {
    if (this.closed) return;
    const { connection } = this;
    if (connection === undefined) this.host.removeWaiting(this);
    else connection.reset(this);
    this.finish(status, connection === undefined);
  }

  /** From now on the signal cancels the call. It must not be aborted yet. */
  followSignal(): void {
    this.#onAbort = () => this.cancelWith(CANCELLED);
    addAbortListener(this.signal, this.#onAbort);
  }

  expire(): void {
    const cause = this.connection === undefined ? this.host.connectDelay() : undefined;
    this.cancelWith(cause === undefined ? EXPIRED : { ...EXPIRED, cause });
  }

  abstract onDrain(): void;

  /** @returns false if the server has sent more than allowed */
  takeWindow(bytes: number): boolean {
    const { streamWindowBytes } = this.connection!;
    if (this.#receiveWindow === undefined) {
      // Most responses have one frame, and need no window.
      if (this.#firstFrameBytes === 0) {
        this.#firstFrameBytes = bytes;
        return bytes <= streamWindowBytes;
      }
      this.#receiveWindow = new ReceiveWindow(streamWindowBytes);
      this.#receiveWindow.take(this.#firstFrameBytes);
    }
    return this.#receiveWindow.take(bytes);
  }

  /** Allows the server to send more, except for `kept` bytes. */
  protected releaseWindow(kept: number): void {
    if (this.closed || this.#receiveWindow === undefined) return;
    const increment = this.#receiveWindow.releaseAllBut(kept);
    if (increment > 0) this.connection!.sendWindowUpdate(this, increment);
  }

  /** Whether a message is incomplete. */
  protected get midMessage(): boolean {
    return this.#reader?.midMessage === true;
  }

  /** For messages that span several frames, or are compressed. */
  protected read(bytes: Buffer, start: number, end: number): MessageReader {
    this.#reader ??= new MessageReader(this.encoding, this.connection!.messages);
    this.#reader.push(bytes, start, end);
    return this.#reader;
  }
}
