import { assert } from '@kontiki/std';
import { join, LINE_END, type LineBody, splitLines } from './line-chunks.js';

const FINAL = 0x80;
const CONTINUATION = 0;
const TEXT = 1;
/** Values of the length field that announce a length of 2 and of 8 bytes. */
const LENGTH_16 = 126;
const LENGTH_64 = 127;

/**
 * Encodes each line of a body as a WebSocket text message (RFC 6455, section 5.2), without its line end. A line of known
 * length is one frame, because some clients parse every frame by itself. `ws` can only send frames that are in memory.
 */
export class LineFrames {
  readonly #body: Partial<Pick<LineBody, 'lineBytes'>>;
  /** What is missing of the current frame. */
  #remainingBytes = 0;
  /** Whether the current message needs another frame. */
  #isFragmented = false;

  constructor(body: Partial<Pick<LineBody, 'lineBytes'>>) {
    this.#body = body;
  }

  /** A message that is in memory, as one frame. */
  static ofMessage(text: Uint8Array): Uint8Array {
    return join([new LineFrames({}).#header(text.length, true), text]);
  }

  /** Whether the bytes so far end inside a frame. */
  get isInFrame(): boolean {
    return this.#remainingBytes > 0;
  }

  /** @returns the bytes to send for the item that the body has just produced */
  encode(item: Uint8Array): Uint8Array {
    if (item.length < this.#remainingBytes && item.at(-1) !== LINE_END) {
      this.#remainingBytes -= item.length;
      return item;
    }
    const parts: Uint8Array[] = [];
    for (const line of splitLines(item)) {
      const endsLine = line.at(-1) === LINE_END;
      const text = endsLine ? line.subarray(0, -1) : line;
      if (this.#remainingBytes === 0) {
        const announcedBytes = endsLine ? undefined : this.#body.lineBytes;
        this.#remainingBytes = announcedBytes ?? text.length;
        parts.push(this.#header(this.#remainingBytes, endsLine || announcedBytes !== undefined));
      } else assert(text.length === this.#remainingBytes, 'a line has the length that was announced');
      parts.push(text);
      this.#remainingBytes -= text.length;
    }
    return join(parts);
  }

  /** @returns the bytes that complete the last message, if it has no line end */
  end(): Uint8Array {
    assert(!this.isInFrame, 'a line has the length that was announced');
    return this.#isFragmented ? this.#header(0, true) : new Uint8Array(0);
  }

  #header(length: number, isFinal: boolean): Uint8Array {
    const first = (isFinal ? FINAL : 0) | (this.#isFragmented ? CONTINUATION : TEXT);
    this.#isFragmented = !isFinal;
    if (length < LENGTH_16) return Uint8Array.of(first, length);
    if (length < 2 ** 16) return Uint8Array.of(first, LENGTH_16, length >>> 8, length);
    const header = Uint8Array.of(first, LENGTH_64, 0, 0, 0, 0, 0, 0, 0, 0);
    new DataView(header.buffer).setBigUint64(2, BigInt(length));
    return header;
  }
}
