import { synchronous } from '@kontiki/std';
import { FRAME_HEADER_BYTES, FrameType, writeFrameHeader } from '../frames/frame.js';
import type { BlockPool, Output } from '../frames/output.js';
import type { MessagePieces, OutgoingMessage } from '../method.js';
import { prefixedLength, writeBatchFrames } from './batch-frames.js';
import { PREFIX_BYTES, writePrefix } from './message.js';
import { isPacked, packFramed, packMessage } from './packed-messages.js';

/** Message parts up to this length are copied into an output block; longer ones are passed to the socket. */
export const MAX_COPIED_BYTES = 4096;
/** A long message is encoded in chunks of this length, which fit one pool block and a processor's cache. */
export const CHUNK_BYTES: number = 128 * 1024;
/** A longer batch is not copied, because streams may share it, and its array adds little to its size. */
const MAX_PACKED_BATCH_BYTES = 512;
const MIN_POOLED_BYTES = 8 * 1024;
/** Queued messages up to this length are encoded at once. Longer ones would block the event loop. */
const MAX_ENCODED_AHEAD_BYTES = 1024 * 1024;

/** The messages of one stream that wait for a window or for the socket. */
export interface SendQueue {
  /** Encoded messages with their prefixes. A prefix is within one part. The first part is sent up to `queueOffset`. */
  queue: Uint8Array[] | undefined;
  queueOffset: number;
  /** What remains to be sent of the message that has begun; 0 if the queue begins with a prefix. */
  messageRestBytes: number;
  /** Bytes still to send, `unencoded` included. */
  queuedBytes: number;
  /** End of the last message, which is encoded shortly before it is sent. */
  unencoded: { readonly pieces: MessagePieces; bytes: number } | undefined;
}

/** Appends a message and its prefix. */
export function queueMessage(stream: SendQueue, parts: readonly Uint8Array[], length: number): void {
  if (length > MAX_COPIED_BYTES) {
    queuePrefix(stream, length);
    for (const part of parts) if (part.length > 0) stream.queue!.push(part);
    return;
  }
  packMessage((stream.queue ??= []), parts, length);
  stream.queuedBytes += length + PREFIX_BYTES;
}

/** Appends the prefix of a message, and counts the whole message. Its bytes must follow. */
export function queuePrefix(stream: SendQueue, length: number): void {
  const prefix = new Uint8Array(PREFIX_BYTES);
  writePrefix(prefix, 0, length);
  (stream.queue ??= []).push(prefix);
  stream.queuedBytes += length + PREFIX_BYTES;
}

/** Appends messages that have their prefixes already. */
export function queueBatch(stream: SendQueue, messages: Uint8Array): void {
  // The first batch is normally sent at once.
  if (stream.queue !== undefined && messages.length <= MAX_PACKED_BATCH_BYTES) packFramed(stream.queue, messages);
  else (stream.queue ??= []).push(messages);
  stream.queuedBytes += messages.length;
}

/** Encodes queued messages into pool blocks, and moves them to the output of the connection. */
export class QueueEncoder {
  /** Whether the last call of {@link writeFrames} copied messages out of a long batch, which streams may share. */
  hasCopiedBatch = false;
  readonly #pool: BlockPool;
  /** The pool block of each encoded part. Not returned if a stream ends early: the socket may still read it. */
  readonly #blocksInUse = new WeakMap<Uint8Array, Buffer>();

  constructor(pool: BlockPool) {
    this.#pool = pool;
  }

  /** @returns the encoded message, if it is long in a block that is returned to the pool once it was sent */
  encode(message: OutgoingMessage): Uint8Array {
    const { byteLength } = message;
    // A queue of short messages would take many times their size in blocks.
    const isShort = byteLength < MIN_POOLED_BYTES;
    const block = isShort ? Buffer.allocUnsafeSlow(byteLength) : this.#pool.acquire(byteLength);
    synchronous(message.writeTo(block, 0), 'writeTo');
    return isShort ? block : this.#trackBlock(block, byteLength);
  }

  /** Appends the beginning of a pool block, which is returned to the pool once it was sent. */
  queueBlock(stream: SendQueue, block: Buffer, length: number): void {
    (stream.queue ??= []).push(this.#trackBlock(block, length));
    stream.queuedBytes += length;
  }

  /** Appends the last `bytes` of a message. Nothing may be queued after it. */
  queueRest(stream: SendQueue, pieces: MessagePieces, bytes: number): void {
    stream.unencoded = { pieces, bytes };
    if (bytes <= MAX_ENCODED_AHEAD_BYTES) this.#encodeNext(stream, bytes);
  }

  /**
   * Moves the beginning of the queue to the output, in DATA frames. No frame has bytes of two messages: gRPC for Go sends
   * none, and some clients take only one message from each frame.
   *
   * @param maxBytes  of all payloads together; at least 1, and at most what is queued and what fits one frame
   * @returns the bytes that were moved, at least 1
   */
  writeFrames(stream: SendQueue, streamId: number, maxBytes: number, output: Output): number {
    const { unencoded } = stream;
    if (unencoded !== undefined && stream.queuedBytes - unencoded.bytes < maxBytes) {
      this.#encodeNext(stream, Math.min(unencoded.bytes, CHUNK_BYTES));
    }
    this.hasCopiedBatch = false;
    const queue = stream.queue!;
    let sentParts = 0;
    let room = maxBytes;
    let frameRestBytes = 0;
    while (room > 0) {
      const part = queue[sentParts]!;
      const start = stream.queueOffset;
      let end = start;
      if (frameRestBytes === 0 && stream.messageRestBytes === 0) {
        end = writeBatchFrames(output, streamId, part, start, Math.min(part.length, start + room), MAX_COPIED_BYTES);
        if (end > start && part.length > MAX_COPIED_BYTES && !isPacked(part)) this.hasCopiedBatch = true;
      }
      if (end === start) {
        if (frameRestBytes === 0) {
          const messageBytes = stream.messageRestBytes || prefixedLength(part, start);
          // The next turn may have room for all of it.
          if (messageBytes > room && room < maxBytes) break;
          frameRestBytes = Math.min(messageBytes, room);
          stream.messageRestBytes = messageBytes - frameRestBytes;
          const at = output.reserve(FRAME_HEADER_BYTES);
          output.at = writeFrameHeader(output.block, at, frameRestBytes, FrameType.Data, 0, streamId);
        }
        end = Math.min(start + frameRestBytes, part.length);
        append(output, part, start, end);
        frameRestBytes -= end - start;
      }
      room -= end - start;
      stream.queueOffset = end;
      if (end === part.length) {
        const block = this.#blocksInUse.get(part);
        if (block !== undefined) output.releaseAfterWrite(block);
        stream.queueOffset = 0;
        sentParts++;
      }
    }
    if (sentParts === queue.length) stream.queue = undefined;
    else if (sentParts > 0) queue.splice(0, sentParts);
    stream.queuedBytes -= maxBytes - room;
    return maxBytes - room;
  }

  #encodeNext(stream: SendQueue, bytes: number): void {
    const unencoded = stream.unencoded!;
    const { pieces } = unencoded;
    const queue = (stream.queue ??= []);
    unencoded.bytes -= bytes;
    if (unencoded.bytes === 0) stream.unencoded = undefined;
    for (let remaining = bytes; remaining > 0;) {
      let next = pieces.next(remaining);
      if (typeof next === 'number') {
        const block = this.#pool.acquire(next);
        synchronous(pieces.writeNext(block, 0, next), 'writeNext');
        next = this.#trackBlock(block, next);
      }
      queue.push(next);
      remaining -= next.length;
    }
  }

  #trackBlock(block: Buffer, length: number): Uint8Array {
    const encoded = block.subarray(0, length);
    this.#blocksInUse.set(encoded, block);
    return encoded;
  }
}

function append(output: Output, part: Uint8Array, start: number, end: number): void {
  const length = end - start;
  const bytes = length === part.length ? part : part.subarray(start, end);
  if (length > MAX_COPIED_BYTES) return output.appendUncopied(bytes);
  const at = output.reserve(length);
  output.block.set(bytes, at);
  output.at = at + length;
}
