import { synchronous } from '@kontiki/std';
import { SendWindow } from '../frames/flow-control.js';
import {
  DEFAULT_MAX_FRAME_BYTES,
  DEFAULT_WINDOW_BYTES,
  FRAME_HEADER_BYTES,
  FrameType,
  writeFrameHeader,
} from '../frames/frame.js';
import type { FrameWriter } from '../frames/frame-writer.js';
import type { BlockPool } from '../frames/output.js';
import type { Budget } from '../limits/guards.js';
import type { MessagePieces, OutgoingMessage } from '../method.js';
import { PREFIX_BYTES, writeMessageHead, writePrefix } from './message.js';
import {
  CHUNK_BYTES,
  MAX_COPIED_BYTES,
  QueueEncoder,
  queueBatch,
  queueMessage,
  queuePrefix,
  type SendQueue,
} from './send-queue.js';

/** Longer frames are allowed by some peers, but would delay the other streams. */
const MAX_DATA_BYTES = 64 * 1024;

/** In place of `maxUnsentBytes` while memory is short: what a socket has not accepted counts for each, also if it is shared. */
const CROWDED_UNSENT_BYTES = 14 * 1024;

/**
 * Output with copies from batches is written at this length. If the socket is still busy, the rest stays in the batches,
 * so that clients who do not read share its memory.
 */
const MAX_BATCH_COPY_BYTES = 32 * 1024;

/** A stream that sends messages. */
export interface OutgoingStream extends SendQueue {
  readonly id: number;
  readonly window: SendWindow;
  /** The queue may have become shorter. */
  onDrain(): void;
}

export interface DataSenderOptions<Stream extends OutgoingStream> {
  readonly writer: FrameWriter;
  readonly pool: BlockPool;
  /** Counts the bytes that are queued. */
  readonly queued: Budget;
  /** Output beyond this length makes messages wait until the socket has accepted it. */
  readonly maxUnsentBytes: number;
  /** Writes the output immediately. @returns whether the socket has accepted everything, and accepts more */
  flushNow?(): boolean;
  /** The next frame holds data of this stream. */
  beforeData(stream: Stream): void;
  /** Everything queued was written: the frame that ends the stream may follow. */
  onQueueEmpty(stream: Stream): void;
}

/**
 * Sends the messages of all streams of a connection, as far as flow control and the socket allow. Waiting streams are
 * served round-robin, each with at most the payload of one frame.
 *
 * Invariant: a stream with `queuedBytes > 0` is in `#waiting`.
 */
export class DataSender<Stream extends OutgoingStream> {
  readonly queued: Budget;
  readonly #options: DataSenderOptions<Stream>;
  readonly #writer: FrameWriter;
  readonly #encoder: QueueEncoder;
  /** Of the connection; each stream has its own. */
  readonly #window = new SendWindow(DEFAULT_WINDOW_BYTES);
  readonly #waiting = new Set<Stream>();
  /** The streams that have waited since the last {@link findStalled} without sending a frame. */
  #unmoved: Set<Stream> | undefined;
  #maxDataBytes: number = DEFAULT_MAX_FRAME_BYTES;
  #congested = false;

  constructor(options: DataSenderOptions<Stream>) {
    this.#options = options;
    this.#writer = options.writer;
    this.#encoder = new QueueEncoder(options.pool);
    this.queued = options.queued;
  }

  /** Whether messages wait because the socket has not accepted the output. */
  get congested(): boolean {
    return this.#congested;
  }

  set congested(congested: boolean) {
    const drained = this.#congested && !congested;
    this.#congested = congested;
    if (drained) this.resumeAll();
  }

  /** Whether messages wait, for a window or for the socket. */
  get isBehind(): boolean {
    return this.#waiting.size > 0;
  }

  /**
   * @param buffers  those of other connections; the buffers of the long parts that are queued here are added
   * @returns by how much `queued` exceeds the memory of this queue, if each buffer counts once
   */
  sharedBytes(buffers: Set<ArrayBufferLike>): number {
    let bytes = 0;
    for (const { queue = [], queueOffset } of this.#waiting) {
      for (const [at, { length, buffer }] of queue.entries()) {
        if (length <= MAX_COPIED_BYTES) continue;
        bytes += length - (at === 0 ? queueOffset : 0) - (buffers.has(buffer) ? 0 : buffer.byteLength);
        buffers.add(buffer);
      }
    }
    return bytes;
  }

  /** @returns what the streams have queued that have sent nothing since the last call */
  findStalled(): number {
    let bytes = 0;
    for (const { queuedBytes } of this.#unmoved ?? []) bytes += queuedBytes;
    this.#unmoved = this.#waiting.size === 0 ? undefined : new Set(this.#waiting);
    return bytes;
  }

  /** The peer's SETTINGS_MAX_FRAME_SIZE. */
  set maxFrameBytes(bytes: number) {
    this.#maxDataBytes = Math.min(bytes, MAX_DATA_BYTES);
  }

  /** A WINDOW_UPDATE of the connection. @returns false if the window exceeds the maximum of HTTP/2 */
  growWindow(bytes: number): boolean {
    const valid = this.#window.grow(bytes);
    this.resumeAll();
    return valid;
  }

  // Short messages that can be sent immediately: copied into the output, in one frame.

  /**
   * Whether a message can be written now, by one of the two methods below or by the caller itself.
   * @param maxBytes  at most the length of a frame
   */
  canWrite(stream: Stream, length: number, maxBytes: number = MAX_COPIED_BYTES): boolean {
    const flowBytes = length + PREFIX_BYTES;
    return (
      flowBytes <= maxBytes &&
      flowBytes <= stream.window.available &&
      flowBytes <= this.#window.available &&
      stream.queuedBytes === 0 &&
      !this.#congested
    );
  }

  /** @param flags  of the DATA frame */
  writeParts(stream: Stream, parts: readonly Uint8Array[], length: number, flags = 0): void {
    const { output } = this.#writer;
    const start = output.reserve(FRAME_HEADER_BYTES + PREFIX_BYTES + length);
    let at = writeMessageHead(output.block, start, stream.id, length, flags);
    for (const part of parts) {
      output.block.set(part, at);
      at += part.length;
    }
    output.at = at;
    this.chargeWindows(stream, length);
  }

  writeMessage(stream: Stream, message: OutgoingMessage): void {
    const { output } = this.#writer;
    const length = message.byteLength;
    const start = output.reserve(FRAME_HEADER_BYTES + PREFIX_BYTES + length);
    const at = writeMessageHead(output.block, start, stream.id, length);
    synchronous(message.writeTo(output.block, at), 'writeTo');
    output.at = at + length;
    this.chargeWindows(stream, length);
  }

  /** Must follow each message that the caller has written into the output itself. */
  chargeWindows(stream: Stream, length: number): void {
    stream.window.available -= length + PREFIX_BYTES;
    this.#window.available -= length + PREFIX_BYTES;
    this.#checkCongestion();
    this.#writer.wake();
  }

  // All other messages: queued, and sent as soon as possible.

  queueParts(stream: Stream, parts: readonly Uint8Array[], length: number): void {
    queueMessage(stream, parts, length);
    this.queued.reserve(length + PREFIX_BYTES);
    this.#send(stream);
  }

  /** Queues messages that have their prefixes already. */
  queueFramed(stream: Stream, messages: Uint8Array | OutgoingMessage): void {
    if (messages.byteLength === 0) return;
    const bytes = 'writeTo' in messages ? this.encode(messages) : messages;
    queueBatch(stream, bytes);
    this.queued.reserve(bytes.length);
    this.#send(stream);
  }

  /** Queues the last message of a stream, which is encoded as it is sent. */
  queuePieces(stream: Stream, pieces: MessagePieces, length: number): void {
    queuePrefix(stream, length);
    this.#encoder.queueRest(stream, pieces, length);
    this.queued.reserve(length + PREFIX_BYTES);
    this.#send(stream);
  }

  /** Queues a part of a message, from the beginning of a pool block. */
  queueBlock(stream: Stream, block: Buffer, length: number): void {
    this.#encoder.queueBlock(stream, block, length);
    this.queued.reserve(length);
    this.#send(stream);
  }

  /** @returns the message as a part for {@link queueParts} */
  encode(message: OutgoingMessage): Uint8Array {
    return this.#encoder.encode(message);
  }

  /** Whether {@link streamPieces} may be used: no stream waits, and neither the socket nor a window is full. */
  canStream(stream: Stream): boolean {
    return (
      this.#waiting.size === 0 && !this.#congested && this.#sendableBytes(stream, MAX_COPIED_BYTES) === MAX_COPIED_BYTES
    );
  }

  /**
   * Sends the last message of a stream without queueing it. Bytes that are in memory are sent from there. The others
   * are encoded chunk by chunk into the same block, as long as the socket accepts each chunk immediately: that block
   * stays in the processor's cache. The rest is queued.
   */
  streamPieces(stream: Stream, pieces: MessagePieces, length: number): void {
    const { output } = this.#writer;
    const { maxUnsentBytes } = this.#options;
    this.#options.beforeData(stream);
    let remaining = length;
    let sentBytes = 0;
    // In blocks, since the socket last accepted everything.
    let unflushedBytes = 0;
    for (let prefixBytes = PREFIX_BYTES; remaining > 0 && sentBytes < maxUnsentBytes; prefixBytes = 0) {
      const maxBytes = this.#sendableBytes(stream, prefixBytes + remaining) - prefixBytes;
      if (maxBytes <= 0) break;
      const next = pieces.next(maxBytes);
      const mustEncode = typeof next === 'number';
      const bytes = mustEncode ? next : next.length;
      const blockBytes = FRAME_HEADER_BYTES + PREFIX_BYTES + (mustEncode ? bytes : 0);
      if (mustEncode && unflushedBytes + blockBytes > CHUNK_BYTES) {
        if (this.#options.flushNow?.() !== true) break;
        unflushedBytes = 0;
      }
      const freeBytes = output.block.length - output.at;
      if (freeBytes < blockBytes) output.reserve(blockBytes > MAX_COPIED_BYTES ? CHUNK_BYTES : blockBytes);
      output.at = writeFrameHeader(output.block, output.at, prefixBytes + bytes, FrameType.Data, 0, stream.id);
      if (prefixBytes > 0) output.at = writePrefix(output.block, output.at, length);
      if (mustEncode) {
        synchronous(pieces.writeNext(output.block, output.at, bytes), 'writeNext');
        output.at += bytes;
      } else output.appendUncopied(next);
      stream.window.available -= prefixBytes + bytes;
      this.#window.available -= prefixBytes + bytes;
      unflushedBytes += blockBytes;
      sentBytes += bytes;
      remaining -= bytes;
    }
    this.#writer.wake();
    if (remaining > 0) {
      stream.queuedBytes = stream.messageRestBytes = remaining;
      this.#encoder.queueRest(stream, pieces, remaining);
      this.queued.reserve(remaining);
    }
    this.#send(stream);
    // Flushed now, trailers included: writing many such responses at the end of the event-loop iteration would block it
    // for long.
    if (sentBytes > CHUNK_BYTES) this.#options.flushNow?.();
  }

  // Scheduling.

  /** Sends what the stream itself has queued. */
  sendQueued(stream: Stream): void {
    this.queued.reserve(stream.queuedBytes);
    this.#send(stream);
  }

  /** Nothing more will be queued. `onQueueEmpty` is called when everything is written, possibly immediately. */
  finish(stream: Stream): void {
    this.#send(stream);
  }

  /** While memory is short and the socket is full, `onQueueEmpty` is called when it accepts data. @returns whether that is so */
  holdsBack(stream: Stream): boolean {
    if (!this.#congested || !this.queued.isCrowded) return false;
    this.#waiting.add(stream);
    return true;
  }

  /** Drops what the stream has queued. */
  discard(stream: Stream): void {
    if (!this.#waiting.delete(stream)) return;
    this.queued.release(stream.queuedBytes);
    stream.queuedBytes = 0;
    stream.queue = undefined;
    stream.unencoded = undefined;
  }

  /** The window of the stream has grown. */
  resume(stream: Stream): void {
    if (this.#waiting.has(stream)) this.#send(stream);
  }

  /** The connection's window has grown, or the socket accepts data again. */
  resumeAll(): void {
    // Also if the window is empty: a stream whose data is written needs none to end.
    for (let progress = true; progress && !this.#congested;) {
      progress = false;
      for (const stream of this.#waiting) {
        if (this.#takeTurn(stream)) progress = true;
        if (this.#congested) break;
      }
    }
    for (const stream of this.#waiting) stream.onDrain();
  }

  #send(stream: Stream): void {
    this.#waiting.add(stream);
    while (this.#takeTurn(stream));
    stream.onDrain();
  }

  /** Sends one frame or several short ones, or reports that the queue is empty. @returns whether more may follow */
  #takeTurn(stream: Stream): boolean {
    if (stream.queuedBytes === 0) {
      this.#waiting.delete(stream);
      this.#options.onQueueEmpty(stream);
      return false;
    }
    const maxBytes = this.#sendableBytes(stream, stream.queuedBytes);
    if (this.#congested || maxBytes === 0) return false;
    this.#options.beforeData(stream);
    const { output } = this.#writer;
    const bytes = this.#encoder.writeFrames(stream, stream.id, maxBytes, output);
    stream.window.available -= bytes;
    this.#window.available -= bytes;
    this.queued.release(bytes);
    this.#unmoved?.delete(stream);
    this.#writer.wake();
    if (this.#encoder.hasCopiedBatch && output.bytes > MAX_BATCH_COPY_BYTES) {
      this.#options.flushNow?.();
      if (output.bytes > 0) this.#congested = true;
    }
    this.#checkCongestion();
    return true;
  }

  /** @returns how many of `bytes` fit the next frame; 0 if a window is empty */
  #sendableBytes(stream: Stream, bytes: number): number {
    return Math.max(0, Math.min(bytes, stream.window.available, this.#window.available, this.#maxDataBytes));
  }

  #checkCongestion(): void {
    const { bytes } = this.#writer.output;
    if (bytes > this.#options.maxUnsentBytes || (bytes > CROWDED_UNSENT_BYTES && this.queued.isCrowded))
      this.#congested = true;
  }
}
