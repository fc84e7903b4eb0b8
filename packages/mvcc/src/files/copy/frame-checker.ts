import { FRAME_HEADER_BYTES } from '../format/frame.js';
import { uint32At } from '../format/numbers.js';

/** CRC-32 as zlib computes it. @param before  of the bytes before these; default 0 */
export type RunningChecksum = (bytes: Uint8Array, before?: number) => number;

const CHECKSUM_BYTES = 4;

/** Checks the frames of a file that passes by in chunks of any size. It keeps none of them, however large a frame is. */
export class FrameChecker {
  /** The end of the last whole frame, with no damaged one before it. */
  validBytes: number;
  readonly #checksum: RunningChecksum;
  readonly #header = new Uint8Array(FRAME_HEADER_BYTES);
  /** Of the current frame. */
  #seenBytes = 0;
  #sum = 0;

  /** @param position  of the first chunk in the file; a frame must begin there */
  constructor(checksum: RunningChecksum, position = 0) {
    this.#checksum = checksum;
    this.validBytes = position;
  }

  /** @returns false if a frame is damaged. Must not be called again then. */
  add(chunk: Uint8Array): boolean {
    const header = this.#header;
    for (let at = 0; at < chunk.length;) {
      const start = at + Math.max(0, CHECKSUM_BYTES - this.#seenBytes);
      while (this.#seenBytes < FRAME_HEADER_BYTES && at < chunk.length) header[this.#seenBytes++] = chunk[at++]!;
      const frameBytes = FRAME_HEADER_BYTES + uint32At(header, CHECKSUM_BYTES);
      const taken = Math.min(frameBytes - this.#seenBytes, chunk.length - at);
      at += taken;
      this.#seenBytes += taken;
      if (start < at) this.#sum = this.#checksum(chunk.subarray(start, at), this.#sum);
      if (this.#seenBytes < frameBytes) break;
      if (this.#sum !== uint32At(header, 0)) return false;
      this.validBytes += frameBytes;
      this.#seenBytes = 0;
      this.#sum = 0;
    }
    return true;
  }
}
