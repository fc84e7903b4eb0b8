import { concat, crc32c } from '@kontiki/std';
import { invalid } from './bytes.js';

/** Length and CRC-32C of the content, 4 bytes each, little endian. */
const HEAD_BYTES = 8;

/** The content with its head, as it is sent and as snapshot files contain it. */
export function frame(content: Uint8Array): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(HEAD_BYTES + content.length);
  const view = new DataView(whole.buffer);
  view.setUint32(0, content.length, true);
  view.setUint32(4, crc32c(content), true);
  whole.set(content, HEAD_BYTES);
  return whole;
}

/** Finds the frames in a stream of bytes. Memory: at most one frame and one chunk. */
export class FrameReader {
  /** Maximum bytes of the content of a frame. */
  maxBytes: number;
  #chunks: Uint8Array[] = [];
  #buffered = 0;
  /** Bytes of the first frame with its head; 0 while that is unknown. */
  #needed = 0;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  /** Returns the contents of the frames that are complete with this chunk. Throws RaftError INVALID_MESSAGE. */
  *read(chunk: Uint8Array): Generator<Uint8Array, void, undefined> {
    this.#chunks.push(chunk);
    this.#buffered += chunk.length;
    while (this.#buffered >= Math.max(HEAD_BYTES, this.#needed)) {
      const bytes = this.#chunks.length === 1 ? this.#chunks[0]! : concat(this.#chunks);
      this.#chunks = [bytes];
      const view = new DataView(bytes.buffer, bytes.byteOffset);
      const length = view.getUint32(0, true);
      if (length > this.maxBytes) throw invalid(`has ${length} bytes, more than ${this.maxBytes}`);
      this.#needed = HEAD_BYTES + length;
      if (this.#buffered < this.#needed) return;
      const content = bytes.subarray(HEAD_BYTES, this.#needed);
      if (crc32c(content) !== view.getUint32(4, true)) throw invalid('has a wrong checksum');
      this.#chunks = [bytes.subarray(this.#needed)];
      this.#buffered -= this.#needed;
      this.#needed = 0;
      yield content;
    }
  }
}
