import type { File } from '@kontiki/std';
import { type Checksum, FRAME_HEADER_BYTES, type Frame, frameAt, frameLengthAt } from './frame.js';

/** Size of one read, unless a frame is longer. */
export const CHUNK_BYTES: number = 512 * 1024;

/** Consecutive valid frames of a file. */
export interface FrameChunk {
  /** Offset of `bytes` in the file. */
  readonly position: number;
  /** Exactly the frames. Valid until the next chunk is requested. */
  readonly bytes: Uint8Array;
  /** With offsets in `bytes`. */
  readonly frames: readonly Frame[];
}

/** Reads the frames between two offsets through one buffer. Ends before the first damaged or incomplete frame. */
export async function* readFrameChunks(
  file: File,
  start: number,
  end: number,
  checksum: Checksum,
): AsyncGenerator<FrameChunk, void, undefined> {
  let buffer = new Uint8Array(Math.min(CHUNK_BYTES, end - start));
  for (let position = start; position + FRAME_HEADER_BYTES <= end;) {
    const bytes = buffer.subarray(0, await file.read(buffer.subarray(0, end - position), position));
    const frames: Frame[] = [];
    for (let frame = frameAt(bytes, 0, checksum); frame !== undefined; frame = frameAt(bytes, frame.end, checksum)) {
      frames.push(frame);
    }
    const validBytes = frames.at(-1)?.end ?? 0;
    if (validBytes > 0) {
      yield { position, bytes: bytes.subarray(0, validBytes), frames };
      position += validBytes;
      continue;
    }
    const length = frameLengthAt(bytes, 0) ?? 0;
    if (length <= buffer.length || position + length > end) return;
    buffer = new Uint8Array(Math.ceil(length / CHUNK_BYTES) * CHUNK_BYTES);
  }
}
