import type { Message } from '@kontiki/raft';

/** Data of this length is a part of its own, and is not copied into its frame. */
export const LONG_BYTES: number = 128 * 1024;

/**
 * Encodes the messages of one stream. They must be sent in the order of the calls, because a frame can depend on the
 * previous one.
 */
export interface FrameEncoder<M extends Message> {
  /** @returns the parts of the frame, which may share the memory of the message */
  encode(message: M): readonly Uint8Array[];
  /** A frame that only keeps the connection alive. */
  linkHeartbeat(): Uint8Array;
}

/** Receives a decoded message; `undefined` for one of an unknown type. */
export type Emit = (message: Message | undefined) => void;

/** Decodes the bytes of one stream, which may be split into chunks at any position. */
export interface FrameDecoder {
  /**
   * Emits complete messages before it returns, and keeps no view of the chunk. Must not allocate more than a few
   * megabytes for bytes that were only announced.
   * @throws PeerError MALFORMED_FRAME, FRAME_TOO_LARGE; the rest of the stream cannot be read then
   */
  push(chunk: Uint8Array, emit: Emit): void;
}
