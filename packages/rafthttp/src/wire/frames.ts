import type { Message } from '@kontiki/raft';

/**
 * Encodes the messages of one stream. They must be sent in the order of the calls, because a frame can depend on the
 * previous one.
 */
export interface FrameEncoder<M extends Message> {
  encode(message: M): Uint8Array;
  /** A frame that only keeps the connection alive. */
  linkHeartbeat(): Uint8Array;
}

/** Receives a decoded message; `undefined` for one of an unknown type. */
export type Emit = (message: Message | undefined) => void;

/** Decodes the bytes of one stream, which may be split into chunks at any position. */
export interface FrameDecoder {
  /**
   * Emits complete messages before it returns. Must allocate memory only for received bytes, not for the announced
   * length of a frame.
   * @throws PeerError MALFORMED_FRAME, FRAME_TOO_LARGE; the rest of the stream cannot be read then
   */
  push(chunk: Uint8Array, emit: Emit): void;
}
