/* Blocks in a stream of bytes, each after its length in 4 bytes. The stream may be divided into chunks in any way. */
import { concat } from '@kontiki/std';
import { RaftError } from '../../errors.js';

export function block(content: Uint8Array): Uint8Array {
  const length = new Uint8Array(4);
  new DataView(length.buffer).setUint32(0, content.length, true);
  return concat([length, content]);
}

/** The blocks, and then the chunks. */
export async function* withBlocks(
  blocks: readonly Uint8Array[],
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array> = [],
): AsyncGenerator<Uint8Array, void, undefined> {
  yield* blocks.map(block);
  yield* chunks;
}

/** Reads blocks from the beginning of a stream. Its methods throw RaftError LOG_LOST if the stream ends too early. */
export class BlockReader {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #buffered: Uint8Array = new Uint8Array(0);

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async read(): Promise<Uint8Array> {
    const length = await this.#take(4);
    return this.#take(new DataView(length.buffer, length.byteOffset).getUint32(0, true));
  }

  /** Everything after the blocks that were read. */
  async *rest(): AsyncGenerator<Uint8Array, void, undefined> {
    if (this.#buffered.length > 0) yield this.#buffered;
    yield* { [Symbol.asyncIterator]: () => this.#chunks };
  }

  /** Closes the source, if not all of it was read. */
  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  async #take(count: number): Promise<Uint8Array> {
    const parts = this.#buffered.length > 0 ? [this.#buffered] : [];
    for (let length = this.#buffered.length; length < count;) {
      const next = await this.#chunks.next();
      if (next.done === true) throw new RaftError('LOG_LOST', 'the snapshot has no content where more is expected');
      parts.push(next.value);
      length += next.value.length;
    }
    const bytes = parts.length === 1 ? parts[0]! : concat(parts);
    this.#buffered = bytes.subarray(count);
    return bytes.subarray(0, count);
  }
}
