import { EMPTY, readUint32, writeUint32 } from '@kontiki/std';

/** The length of a field that {@link ByteQueue.expect} allocates at once. A peer can announce far more than it sends. */
const EXPECTED_BYTES = { min: 32 * 1024, max: 4 * 2 ** 20 };

/** Chunks as one queue of bytes, from which fields of any length are read. */
export class ByteQueue {
  readonly #chunks: Uint8Array[] = [];
  /** Read position in the first chunk. */
  #offset = 0;
  #length = 0;
  /** A long field that is being received. Its bytes join the queue when it is complete. */
  #expected: Uint8Array | undefined;
  #expectedAt = 0;

  get length(): number {
    return this.#length;
  }

  /** The chunk must not change afterwards. */
  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.#length += chunk.length;
  }

  /** Like {@link push}, for a chunk that will be overwritten. */
  pushCopy(chunk: Uint8Array): void {
    let rest = chunk;
    const expected = this.#expected;
    if (expected !== undefined) {
      const count = Math.min(chunk.length, expected.length - this.#expectedAt);
      expected.set(chunk.subarray(0, count), this.#expectedAt);
      this.#expectedAt += count;
      if (this.#expectedAt < expected.length) return;
      this.#expected = undefined;
      this.push(expected);
      rest = chunk.subarray(count);
    }
    // Decoded entries are views of the bytes, and stay in the log. In Node's pool, each would keep its whole slab alive.
    const copy = Buffer.allocUnsafeSlow(rest.length);
    copy.set(rest);
    this.push(copy);
  }

  /** Announces the length of the next field, so that {@link pushCopy} copies a long one to its place only once. */
  expect(count: number): void {
    if (count <= this.#length || count < EXPECTED_BYTES.min || count > EXPECTED_BYTES.max) return;
    this.#expectedAt = this.#length;
    this.#expected = allocate(count);
    this.#expected.set(this.drain());
  }

  /**
   * Removes the next `count` bytes and returns them: as a view if they are in one chunk, otherwise as a copy.
   * @returns undefined if there are fewer; nothing is removed then
   */
  take(count: number): Uint8Array | undefined {
    return this.read(count, viewOf);
  }

  /**
   * Removes the next `count` bytes and calls `reader` with them: they are in `[start, end)` of the array.
   * @returns the result of `reader`; undefined if there are fewer bytes; nothing is removed then
   */
  read<T>(count: number, reader: (bytes: Uint8Array, start: number, end: number) => T): T | undefined {
    if (count > this.#length) return undefined;
    this.#length -= count;
    const first = this.#chunks[0];
    if (first === undefined) return reader(EMPTY, 0, 0);
    const start = this.#offset;
    const end = start + count;
    if (end > first.length) return reader(this.#join(count), 0, count);
    this.#advance(first, end);
    return reader(first, start, end);
  }

  /** Removes the next 8 bytes and returns them as {@link readUint64} does; `undefined` if there are fewer. */
  takeUint64(): number | undefined {
    const first = this.#chunks[0];
    const end = this.#offset + 8;
    if (first === undefined || end > first.length) {
      const bytes = this.take(8);
      return bytes === undefined ? undefined : readUint64(bytes);
    }
    const value = readUint64(first, this.#offset);
    this.#length -= 8;
    this.#advance(first, end);
    return value;
  }

  /** Removes all bytes and returns them. */
  drain(): Uint8Array {
    return this.take(this.#length)!;
  }

  /** Removes bytes that are in more than one chunk, and copies them to one array. */
  #join(count: number): Uint8Array {
    const joined = allocate(count);
    let filled = 0;
    let used = 0;
    while (filled < count) {
      const chunk = this.#chunks[used]!;
      const part = chunk.subarray(this.#offset, this.#offset + count - filled);
      joined.set(part, filled);
      filled += part.length;
      this.#offset += part.length;
      if (this.#offset < chunk.length) break;
      this.#offset = 0;
      used++;
    }
    this.#chunks.splice(0, used);
    return joined;
  }

  #advance(first: Uint8Array, end: number): void {
    this.#offset = end;
    if (end < first.length) return;
    this.#chunks.shift();
    this.#offset = 0;
  }
}

function viewOf(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start);
}

/** Allocates an uninitialized array. The caller must fill it completely. */
function allocate(count: number): Uint8Array {
  const { buffer, byteOffset } = Buffer.allocUnsafeSlow(count);
  return new Uint8Array(buffer, byteOffset, count);
}

/** Reads 8 bytes, big-endian. Numbers above 2^53 are not exact, but they exceed every limit anyway. */
export function readUint64(bytes: Uint8Array, at: number = 0): number {
  return readUint32(bytes, at) * 0x1_0000_0000 + readUint32(bytes, at + 4);
}

/** @param value  a safe integer that is not negative */
export function writeUint64(bytes: Uint8Array, at: number, value: number): void {
  writeUint32(bytes, at, Math.floor(value / 0x1_0000_0000));
  writeUint32(bytes, at + 4, value >>> 0);
}
