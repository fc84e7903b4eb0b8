/**
 * Bytes for a state machine. Like a `Buffer`, they convert to their text instead of a list of numbers. Unlike in a
 * `Buffer`, `slice` copies, as the type `Uint8Array` promises.
 */
class TextBytes extends Uint8Array<ArrayBufferLike> {
  override toString(encoding?: BufferEncoding): string {
    return Buffer.from(this.buffer, this.byteOffset, this.length).toString(encoding);
  }
}

/** A view of the bytes whose `toString` gives their text. */
export function withText({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new TextBytes(buffer, byteOffset, length);
}
