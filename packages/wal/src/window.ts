import { crc32c, type File } from '@kontiki/std';

const CHUNK = 64 * 1024;
/** Each read waits for an event-loop iteration, which is long while the peers of a starting member keep connecting. */
const SCAN_BYTES = 2 * 1024 * 1024;

/** Random access to a file through a single bounded buffer, for the analysis of its end. */
export class Window {
  readonly #file: File;
  readonly #buffer = new Uint8Array(CHUNK);
  #base = 0;
  #filled = 0;

  constructor(file: File) {
    this.#file = file;
  }

  /** At least `count` bytes from `position`, fewer only at the end of the file. Valid until the next call. */
  async bytes(position: number, count: number): Promise<Uint8Array> {
    if (position < this.#base || position + count > this.#base + this.#filled) {
      this.#base = position;
      this.#filled = await this.#file.read(this.#buffer, position);
    }
    return this.#buffer.subarray(position - this.#base, this.#filled);
  }

  /** The checksum of `[start, end)`, continued from `previous`. */
  async crc(start: number, end: number, previous: number): Promise<number> {
    let crc = previous;
    for (let at = start; at < end;) {
      const bytes = (await this.bytes(at, 1)).subarray(0, end - at);
      if (bytes.length === 0) break;
      crc = crc32c(bytes, crc);
      at += bytes.length;
    }
    return crc;
  }

  /** The offset after the last nonzero byte in `[start, end)`; `start` if there is none. */
  async contentEnd(start: number, end: number): Promise<number> {
    let contentEnd = start;
    const buffer = new Uint8Array(Math.max(0, Math.min(end - start, SCAN_BYTES)));
    for (let at = start; at < end;) {
      const bytes = buffer.subarray(0, await this.#file.read(buffer.subarray(0, end - at), at));
      if (bytes.length === 0) break;
      const length = lengthWithoutZeros(bytes);
      if (length > 0) contentEnd = at + length;
      at += bytes.length;
    }
    return contentEnd;
  }
}

/** By words, in a function of its own: etcd's segments end with up to 64 MB of zeros, which every conversion reads. */
function lengthWithoutZeros(bytes: Uint8Array): number {
  const { buffer, byteOffset } = bytes;
  let length = bytes.length;
  if (byteOffset % 4 === 0 && length % 4 === 0) {
    const words = new Int32Array(buffer, byteOffset, length / 4);
    let count = words.length;
    while (count >= 4 && (words[count - 1]! | words[count - 2]! | words[count - 3]! | words[count - 4]!) === 0)
      count -= 4;
    length = count * 4;
  }
  while (length > 0 && bytes[length - 1] === 0) length--;
  return length;
}
