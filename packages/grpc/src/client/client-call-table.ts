import {
  DEFAULT_MAX_FRAME_BYTES,
  ErrorCode,
  Flag,
  FRAME_HEADER_BYTES,
  FrameType,
  writeFrameHeader,
} from '../frames/frame.js';
import type { FrameWriter } from '../frames/frame-writer.js';
import type { BlockPool } from '../frames/output.js';
import { PeerSettings } from '../frames/peer-settings.js';
import { StreamTable } from '../frames/stream-table.js';
import { Budget } from '../limits/guards.js';
import { DataSender } from '../messages/data-sender.js';
import type { MessageOptions } from '../messages/message.js';
import { type Status, StatusCode } from '../status.js';
import type { ClientCall, ClientCallConnection } from './call.js';
import { RequestEncoder, type RequestEncoderOptions } from './request-encoder.js';
import { type ResponseHead, statusOfHttp } from './response-head.js';

export interface ClientCallTableOptions extends RequestEncoderOptions {
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  readonly maxCalls: number;
  readonly writer: FrameWriter;
  readonly pool: BlockPool;
  onCallClosed(): void;
}

const MAX_UNSENT_BYTES = 1024 * 1024;
const EMPTY: Uint8Array = new Uint8Array(0);

/** The status of a call whose stream was reset. @see gRPC over HTTP/2, "Errors" */
const STATUS_OF_RESET: ReadonlyMap<number, number> = new Map<number, number>([
  [ErrorCode.RefusedStream, StatusCode.Unavailable],
  [ErrorCode.Cancel, StatusCode.Cancelled],
  [ErrorCode.EnhanceYourCalm, StatusCode.ResourceExhausted],
  [ErrorCode.InadequateSecurity, StatusCode.PermissionDenied],
]);

/**
 * The open calls of one client connection.
 *
 * Invariants: ids increase by two; every call that is not closed is in `#open`.
 */
export class ClientCallTable implements ClientCallConnection {
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  readonly settings: PeerSettings = new PeerSettings();
  readonly data: DataSender<ClientCall>;
  readonly #options: ClientCallTableOptions;
  readonly #writer: FrameWriter;
  readonly #encoder: RequestEncoder;
  readonly #open = new StreamTable<ClientCall>();
  /** Calls with messages from the current socket chunk. */
  #toDeliver: ClientCall[] = [];
  #nextId = 1;
  /** Calls from this id were certainly not sent: their bytes are still in the output. */
  #firstUnsentId = 1;

  constructor(options: ClientCallTableOptions) {
    this.#options = options;
    this.messages = options.messages;
    this.streamWindowBytes = options.streamWindowBytes;
    this.#writer = options.writer;
    this.#encoder = new RequestEncoder(options);
    this.data = new DataSender<ClientCall>({
      writer: options.writer,
      pool: options.pool,
      queued: new Budget(Number.POSITIVE_INFINITY),
      maxUnsentBytes: MAX_UNSENT_BYTES,
      beforeData: () => {},
      onQueueEmpty: (call) => {
        if (call.halfClosed && !call.endStreamSent) {
          call.endStreamSent = true;
          this.#writer.frame(FrameType.Data, Flag.EndStream, call.id, EMPTY);
        }
        call.onDrain();
      },
    });
  }

  get size(): number {
    return this.#open.size;
  }

  get hasRoom(): boolean {
    return this.#open.size < this.settings.maxConcurrentStreams && !this.data.congested;
  }

  /** Whether all stream ids are used. */
  get exhausted(): boolean {
    return this.#nextId > this.#options.maxCalls * 2;
  }

  get(id: number): ClientCall | undefined {
    return this.#open.get(id);
  }

  /** Whether no call has had this id yet. */
  isIdle(id: number): boolean {
    return id % 2 === 0 || id >= this.#nextId;
  }

  outputTaken(): void {
    this.#firstUnsentId = this.#nextId;
  }

  /** To be called after `settings` has changed. @returns false if a window exceeds the maximum of HTTP/2 */
  applySettings(initialWindowBytesBefore: number): boolean {
    this.data.maxFrameBytes = this.settings.maxFrameBytes;
    this.#encoder.setTableLimit(this.settings.headerTableBytes);
    const increment = this.settings.initialWindowBytes - initialWindowBytesBefore;
    if (increment === 0) return true;
    for (const call of this.#open.all()) if (!call.window.grow(increment)) return false;
    this.data.resumeAll();
    return true;
  }

  /** Sends the headers of a call. Requires `hasRoom`. */
  start(call: ClientCall, nowMs: number): void {
    const id = this.#nextId;
    this.#nextId += 2;
    call.id = id;
    call.window.available = this.settings.initialWindowBytes;
    this.#open.add(call);
    const headers = this.#encoder.head(call.path, call.metadata);
    const hasDeadline = call.deadlineMs !== Number.POSITIVE_INFINITY;
    const timeout = hasDeadline ? this.#encoder.timeout(call.deadlineMs - nowMs) : EMPTY;
    const length = headers.length + timeout.length;
    if (length <= DEFAULT_MAX_FRAME_BYTES) {
      const { output } = this.#writer;
      const at = output.reserve(FRAME_HEADER_BYTES + length);
      const from = writeFrameHeader(output.block, at, length, FrameType.Headers, Flag.EndHeaders, id);
      output.block.set(headers, from);
      if (hasDeadline) output.block.set(timeout, from + headers.length);
      output.at = from + length;
      this.#writer.wake();
    } else this.#writer.headers(id, Buffer.concat([headers, timeout]), false);
    call.attach(this);
  }

  // Frames of the server.

  /** Headers, trailers, or both in one block. */
  headers(call: ClientCall, head: ResponseHead, endStream: boolean): void {
    if (endStream) return this.#endReceived(call, head.status ?? statusOfHttp(head));
    if (call.headersReceived)
      return this.fail(call, { code: StatusCode.Internal, details: 'the server sent headers twice' });
    // Informational responses come before the headers.
    if (head.httpStatus < 200) return;
    if (head.httpStatus !== 200 || !head.isGrpc) return this.fail(call, statusOfHttp(head));
    call.headersReceived = true;
    call.encoding = head.encoding;
  }

  /**
   * @param start  DATA payload without padding
   * @param flowBytes  length for flow control, with padding
   */
  dataReceived(
    call: ClientCall,
    bytes: Buffer,
    start: number,
    end: number,
    flowBytes: number,
    endStream: boolean,
  ): void {
    const error = !call.headersReceived
      ? { code: StatusCode.Internal, details: 'the server sent a message before the headers' }
      : call.takeWindow(flowBytes)
        ? call.data(bytes, start, end)
        : { code: StatusCode.Internal, details: 'the server exceeded the flow-control window' };
    if (error !== undefined) return this.fail(call, error);
    if (endStream)
      this.#endReceived(call, { code: StatusCode.Internal, details: 'the server ended the call without a status' });
  }

  resetReceived(call: ClientCall, code: number): void {
    const details = `the server reset the call (HTTP/2 error ${code})`;
    this.#close(
      call,
      { code: STATUS_OF_RESET.get(code) ?? StatusCode.Internal, details },
      code === ErrorCode.RefusedStream,
    );
  }

  /** To be called after each socket chunk: each reader gets all of its messages together. */
  deliver(): void {
    const arrived = this.#toDeliver;
    if (arrived.length === 0) return;
    this.#toDeliver = [];
    for (const call of arrived) call.deliver();
  }

  /** Resets a call because the server violated the protocol. */
  fail(call: ClientCall, status: Status): void {
    this.#writer.numberFrame(FrameType.RstStream, call.id, ErrorCode.Cancel);
    this.#close(call, status);
  }

  /** The server has not processed calls after `lastId`, and accepts no more. */
  failAfter(lastId: number, status: Status): void {
    for (const call of this.#open.all()) if (call.id > lastId) this.#close(call, status, true);
  }

  /** @param lost  whether the remaining output cannot be written */
  endAll(status: Status, lost: boolean): void {
    for (const call of this.#open.all()) this.#close(call, status, lost && call.id >= this.#firstUnsentId);
  }

  // Requests of the calls.

  send(call: ClientCall, message: Uint8Array): void {
    if (this.data.canWrite(call, message.length)) this.data.writeParts(call, [message], message.length);
    else this.data.queueParts(call, [message], message.length);
  }

  sendOnly(call: ClientCall, message: Uint8Array): void {
    call.halfClosed = true;
    if (this.data.canWrite(call, message.length)) {
      call.endStreamSent = true;
      this.data.writeParts(call, [message], message.length, Flag.EndStream);
    } else this.data.queueParts(call, [message], message.length);
  }

  sendQueued(call: ClientCall): void {
    this.data.sendQueued(call);
  }

  halfClose(call: ClientCall): void {
    this.data.finish(call);
  }

  scheduleDelivery(call: ClientCall): void {
    this.#toDeliver.push(call);
  }

  sendWindowUpdate(call: ClientCall, bytes: number): void {
    this.#writer.numberFrame(FrameType.WindowUpdate, call.id, bytes);
  }

  reset(call: ClientCall): void {
    this.#writer.numberFrame(FrameType.RstStream, call.id, ErrorCode.Cancel);
    this.#remove(call);
  }

  /** The server has ended the stream. */
  #endReceived(call: ClientCall, status: Status): void {
    // The rest of the request is no longer needed.
    if (!call.endStreamSent) this.#writer.numberFrame(FrameType.RstStream, call.id, ErrorCode.NoError);
    this.#close(call, status);
  }

  #close(call: ClientCall, status: Status, unsent = false): void {
    this.#remove(call);
    call.finish(status, unsent);
  }

  #remove(call: ClientCall): void {
    this.data.discard(call);
    this.#open.delete(call.id);
    this.#options.onCallClosed();
  }
}
