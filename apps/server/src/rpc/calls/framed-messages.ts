import { readUint32 } from '@kontiki/std';

/** gRPC's prefix of a message: a flag for compression, and the length in four bytes. */
export const PREFIX_BYTES = 5;

/** Reads messages from one buffer, in which each follows its gRPC prefix. They are not copied. */
export class FramedMessages {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isEmpty(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** Of the next message, which must exist. */
  get nextLength(): number {
    return readUint32(this.#bytes, this.#at + 1);
  }

  /** Removes and returns the next message, which must exist. */
  shift(): Uint8Array {
    const start = this.#at + PREFIX_BYTES;
    this.#at = start + this.nextLength;
    return this.#bytes.subarray(start, this.#at);
  }
}
