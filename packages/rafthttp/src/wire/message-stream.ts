import { raft } from '@kontiki/proto';
import type { Message } from '@kontiki/raft';
import { PeerError } from '../errors.js';
import { ByteQueue, writeUint64 } from './byte-queue.js';
import { encodeLinkHeartbeat, encodeMessage, fromWire, isLinkHeartbeat } from './codec.js';
import { type Emit, type FrameDecoder, type FrameEncoder, LONG_BYTES } from './frames.js';

/** Size of the length before each frame. */
export const LENGTH_BYTES = 8;

/**
 * Encodes the stream for messages of every type: 8 bytes of length, big-endian, then a raftpb.Message. Its keepalive is
 * a raft heartbeat with the ids 0.
 */
export class MessageEncoder implements FrameEncoder<Message> {
  encode(message: Message): readonly Uint8Array[] {
    const body = encodeMessage(message);
    if (body.length < LONG_BYTES) return [withLength(body)];
    const length = new Uint8Array(LENGTH_BYTES);
    writeUint64(length, 0, body.length);
    return [length, body];
  }

  linkHeartbeat(): Uint8Array {
    return LINK_HEARTBEAT;
  }
}

export class MessageDecoder implements FrameDecoder {
  readonly #queue = new ByteQueue();
  readonly #maxBytes: number;
  /** Length of the current frame, once it is received. */
  #length: number | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  push(chunk: Uint8Array, emit: Emit): void {
    this.#queue.pushCopy(chunk);
    for (;;) {
      const frame = this.#next();
      if (frame === undefined) return;
      const wire = decodeWire(frame);
      if (!isLinkHeartbeat(wire)) emit(fromWire(wire));
    }
  }

  #next(): Uint8Array | undefined {
    if (this.#length === undefined) {
      const length = this.#queue.takeUint64();
      if (length === undefined) return undefined;
      this.#length = checkedLength(length, this.#maxBytes);
      this.#queue.expect(length);
    }
    const frame = this.#queue.take(this.#length);
    if (frame !== undefined) this.#length = undefined;
    return frame;
  }
}

/** Prepends the length. */
export function withLength(body: Uint8Array): Uint8Array {
  const frame = Buffer.allocUnsafe(LENGTH_BYTES + body.length);
  writeUint64(frame, 0, body.length);
  frame.set(body, LENGTH_BYTES);
  return frame;
}

/** @throws PeerError FRAME_TOO_LARGE */
export function checkedLength(length: number, maxBytes: number): number {
  if (length > maxBytes) throw new PeerError('FRAME_TOO_LARGE', `a frame of ${length} bytes; ${maxBytes} are allowed`);
  return length;
}

/** @throws PeerError MALFORMED_FRAME */
export function decodeWire(frame: Uint8Array): raft.Message {
  try {
    return raft.Message.decode(frame);
  } catch (error) {
    throw new PeerError('MALFORMED_FRAME', 'the frame is not a raft message', { cause: error });
  }
}

const LINK_HEARTBEAT: Uint8Array = withLength(encodeLinkHeartbeat());
