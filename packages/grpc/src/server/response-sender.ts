import { checkBytes, synchronous } from '@kontiki/std';
import {
  DEFAULT_MAX_FRAME_BYTES,
  ErrorCode,
  Flag,
  FRAME_HEADER_BYTES,
  FrameType,
  writeFrameHeader,
} from '../frames/frame.js';
import { FrameWriter } from '../frames/frame-writer.js';
import type { BlockPool } from '../frames/output.js';
import { PeerSettings } from '../frames/peer-settings.js';
import { contentTypeOf, MAX_FIXED_BLOCK_BYTES, ResponseEncoder } from '../hpack/encoder.js';
import type { Field } from '../hpack/static-table.js';
import type { Budget } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import { DataSender } from '../messages/data-sender.js';
import { PREFIX_BYTES, writeMessageHead } from '../messages/message.js';
import type { OutgoingMessage } from '../method.js';
import type { PlainHttpResponse } from '../plain-http.js';
import { encodeMessage, type Status, StatusCode } from '../status.js';
import type { ServerStream } from './server-stream.js';
import { SourceSender } from './source-sender.js';

/** Largest size of a response without its message: frame headers, headers, trailers and prefix. */
const RESPONSE_OVERHEAD_BYTES = 3 * FRAME_HEADER_BYTES + 2 * MAX_FIXED_BLOCK_BYTES + PREFIX_BYTES;
/** Longer status texts are truncated, because clients limit their headers. */
const MAX_STATUS_CHARS = 8192;
const MAX_REJECTION_CHARS = 1024;

export interface ResponseSenderOptions {
  readonly limits: GrpcLimits;
  readonly pool: BlockPool;
  readonly queued: Budget;
  readonly reading: Budget;
  /** There is output. Called once until it is taken. */
  wake(): void;
  /** There is output that can wait a few milliseconds for other output. */
  wakeLater(): void;
  /**
   * Writes the output to the socket immediately. @returns whether the socket has accepted everything, and accepts more
   */
  flushNow(): boolean;
  /** The last frame of a call was written. */
  onCallSent(call: ServerStream): void;
  /** Headers or data were written, so the client may ping to measure the round-trip time. */
  onDataSent(): void;
}

/** Sends the responses of a connection: headers, messages and trailers. */
export class ResponseSender {
  readonly writer: FrameWriter;
  readonly data: DataSender<ServerStream>;
  readonly sources: SourceSender;
  readonly settings: PeerSettings = new PeerSettings({ skipsUnusable: true });
  readonly #options: ResponseSenderOptions;
  readonly #encoder = new ResponseEncoder();

  constructor(options: ResponseSenderOptions) {
    this.#options = options;
    this.writer = new FrameWriter(
      options.pool,
      () => options.wake(),
      () => options.wakeLater(),
    );
    this.data = new DataSender<ServerStream>({
      writer: this.writer,
      pool: options.pool,
      queued: options.queued,
      maxUnsentBytes: options.limits.maxUnsentBytes,
      flushNow: () => options.flushNow(),
      beforeData: (call) => {
        if (!call.headersSent) this.#writeHeaders(call);
        options.onDataSent();
      },
      onQueueEmpty: (call) => {
        if (call.status !== undefined) this.#writeTrailers(call, call.status, 200);
        else call.onDrain();
        call.resumeSource();
      },
    });
    this.sources = new SourceSender(this.data, options.pool, options.reading);
  }

  /** To be called after `settings` has changed. */
  applySettings(): void {
    this.data.maxFrameBytes = this.settings.maxFrameBytes;
    this.#encoder.setTableLimit(this.settings.headerTableBytes);
  }

  /** Sends a complete response: headers, one message, status OK. */
  respond(call: ServerStream, parts: readonly Uint8Array[]): void {
    const length = lengthOf(parts);
    if (!this.data.canWrite(call, length)) {
      call.setStatus(OK);
      return this.data.queueParts(call, parts, length);
    }
    let at = this.#beginResponse(call, length);
    for (const part of parts) {
      this.writer.output.block.set(part, at);
      at += part.length;
    }
    this.#endResponse(call, length, at);
  }

  /** If encoding the message throws, the call can still be aborted. */
  respondWith(call: ServerStream, message: OutgoingMessage): void {
    const length = message.byteLength;
    if (this.data.canWrite(call, length)) {
      const at = this.#beginResponse(call, length);
      synchronous(message.writeTo(this.writer.output.block, at), 'writeTo');
      return this.#endResponse(call, length, at + length);
    }
    const pieces = message.pieces?.();
    if (pieces !== undefined && this.data.canStream(call)) {
      call.setStatus(OK);
      return this.data.streamPieces(call, pieces, length);
    }
    if (pieces !== undefined) {
      call.setStatus(OK);
      return this.data.queuePieces(call, pieces, length);
    }
    const written = this.data.encode(message);
    call.setStatus(OK);
    this.data.queueParts(call, [written], length);
  }

  /** Sends one of several messages. */
  sendParts(call: ServerStream, parts: readonly Uint8Array[]): void {
    const length = lengthOf(parts);
    if (!this.data.canWrite(call, length)) return this.data.queueParts(call, parts, length);
    if (!call.headersSent) this.#writeHeaders(call);
    this.data.writeParts(call, parts, length);
    this.#options.onDataSent();
  }

  sendMessage(call: ServerStream, message: OutgoingMessage): void {
    const length = message.byteLength;
    // It has to be encoded in any case.
    if (!this.data.canWrite(call, length, DEFAULT_MAX_FRAME_BYTES)) {
      return this.data.queueParts(call, [this.data.encode(message)], length);
    }
    if (!call.headersSent) this.#writeHeaders(call);
    this.data.writeMessage(call, message);
    this.#options.onDataSent();
  }

  /** Sends a response without gRPC: headers and body, no trailers. Of a streamed body, only the headers. */
  respondHttp(call: ServerStream, { status, headers, body }: PlainHttpResponse): void {
    const fields = Object.entries(headers).map(([name, value]) => ({ name, value }));
    this.#writeFields(call.id, [{ name: ':status', value: String(status) }, ...fields], false);
    call.headersSent = true;
    if (!(body instanceof Uint8Array)) return;
    call.setStatus(OK);
    this.sendBody(call, body);
  }

  /** Asks for the body of a request without gRPC. @see RFC 9110 §10.1.1 */
  sendContinue(call: ServerStream): void {
    this.#writeFields(call.id, [{ name: ':status', value: '100' }], false);
  }

  /** Sends body bytes of a call that has nothing queued. */
  sendBody(call: ServerStream, bytes: Uint8Array): void {
    if (bytes.length > 0) {
      call.queue = [bytes];
      call.queuedBytes = call.messageRestBytes = bytes.length;
    }
    this.data.sendQueued(call);
  }

  /** Ends the call after its queued messages. */
  finish(call: ServerStream, status: Status): void {
    call.setStatus(call.isMidMessage && status.code === StatusCode.Ok ? TRUNCATED : status);
    this.data.finish(call);
  }

  /** Responds to an invalid request, which may not be gRPC. The text is truncated, since it may repeat the request. */
  reject(call: ServerStream, { code, details, trailers }: Status, httpStatus: number): void {
    const status = { code, details: details.slice(0, MAX_REJECTION_CHARS), trailers };
    call.setStatus(status);
    this.#writeTrailers(call, status, httpStatus);
  }

  /** Writes everything before a short message. @returns the offset of the message in the output block */
  #beginResponse(call: ServerStream, length: number): number {
    const { output } = this.writer;
    const start = output.reserve(RESPONSE_OVERHEAD_BYTES + length);
    const { block } = output;
    const end = this.#encoder.encodeHeaders(block, start + FRAME_HEADER_BYTES, call.head.contentSubtype);
    writeFrameHeader(block, start, end - start - FRAME_HEADER_BYTES, FrameType.Headers, Flag.EndHeaders, call.id);
    // Final even if encoding the message fails: the peer's HPACK table depends on these headers.
    output.at = end;
    call.headersSent = true;
    return writeMessageHead(block, end, call.id, length);
  }

  /** Writes the trailers after a message that ends at `at`. */
  #endResponse(call: ServerStream, length: number, at: number): void {
    const { output } = this.writer;
    const { block } = output;
    const end = this.#encoder.encodeOk(block, at + FRAME_HEADER_BYTES);
    const last = Flag.EndHeaders | Flag.EndStream;
    writeFrameHeader(block, at, end - at - FRAME_HEADER_BYTES, FrameType.Headers, last, call.id);
    output.at = end;
    call.setStatus(OK);
    this.data.chargeWindows(call, length);
    this.#options.onDataSent();
    this.#options.onCallSent(call);
  }

  #writeHeaders(call: ServerStream): void {
    const { output } = this.writer;
    const at = output.reserve(FRAME_HEADER_BYTES + MAX_FIXED_BLOCK_BYTES);
    const { block } = output;
    const end = this.#encoder.encodeHeaders(block, at + FRAME_HEADER_BYTES, call.head.contentSubtype);
    writeFrameHeader(block, at, end - at - FRAME_HEADER_BYTES, FrameType.Headers, Flag.EndHeaders, call.id);
    output.at = end;
    call.headersSent = true;
  }

  #writeTrailers(call: ServerStream, status: Status, httpStatus: number): void {
    const { output } = this.writer;
    const last = Flag.EndHeaders | Flag.EndStream;
    if (call.isPlainHttp) this.#endPlainHttp(call, status);
    else if (call.headersSent && status.code === StatusCode.Ok) {
      const at = output.reserve(FRAME_HEADER_BYTES + MAX_FIXED_BLOCK_BYTES);
      const end = this.#encoder.encodeOk(output.block, at + FRAME_HEADER_BYTES);
      writeFrameHeader(output.block, at, end - at - FRAME_HEADER_BYTES, FrameType.Headers, last, call.id);
      output.at = end;
      this.writer.wake();
    } else {
      this.#writeFields(call.id, [
        ...(call.headersSent
          ? []
          : [{ name: ':status', value: String(httpStatus) }, contentTypeOf(call.head.contentSubtype)]),
        { name: 'grpc-status', value: String(status.code) },
        { name: 'grpc-message', value: encodeMessage(status.details.slice(0, MAX_STATUS_CHARS)) },
        ...Object.entries(status.trailers ?? {}).map(([name, value]) => ({ name, value })),
      ]);
    }
    call.headersSent = true;
    this.#options.onDataSent();
    this.#options.onCallSent(call);
  }

  #endPlainHttp(call: ServerStream, { code }: Status): void {
    if (!call.headersSent) this.#writeFields(call.id, [{ name: ':status', value: HTTP_STATUSES.get(code) ?? '500' }]);
    else if (code === StatusCode.Ok) this.writer.frame(FrameType.Data, Flag.EndStream, call.id, EMPTY);
    else this.writer.numberFrame(FrameType.RstStream, call.id, ErrorCode.InternalError);
  }

  /** @param last  whether they end the call */
  #writeFields(streamId: number, fields: readonly Field[], last = true): void {
    this.writer.headers(streamId, this.#encoder.encodeFields(fields), last, this.settings.maxFrameBytes);
  }
}

function lengthOf(parts: readonly Uint8Array[]): number {
  let length = 0;
  for (const part of parts) {
    checkBytes(part, 'a part of a message');
    length += part.length;
  }
  return length;
}

/** Statuses of plain HTTP requests that end without a response: the request timed out or is too large. */
const HTTP_STATUSES: ReadonlyMap<number, string> = new Map([
  [StatusCode.Cancelled, '408'],
  [StatusCode.ResourceExhausted, '413'],
]);
const EMPTY: Uint8Array = new Uint8Array(0);
const TRUNCATED: Status = { code: StatusCode.Internal, details: 'grpc: the call ended within a message' };
const OK: Status = { code: StatusCode.Ok, details: '' };
