import type { ByteEntry, CheckedCursor } from './checked-cursor.js';
import { iteratorAborted, levelError } from './encodings.js';
import { CHUNK_ENTRIES } from './store-layout.js';

/**
 * Iterates over one state of the database, which has every write that was acknowledged before the iterator was created. Its methods
 * reject like `RaftNode.read`. `for await` and `all` close it; otherwise call `close`.
 */
export class RaftLevelIterator<Item> implements AsyncIterable<Item> {
  readonly #opened: Promise<CheckedCursor>;
  readonly #decode: (entry: ByteEntry) => Item;
  readonly #signal: AbortSignal | undefined;
  #remaining: number;
  #isClosed = false;

  /** @internal */
  constructor(
    opened: Promise<CheckedCursor>,
    decode: (entry: ByteEntry) => Item,
    { limit = -1, signal }: { readonly limit?: number; readonly signal?: AbortSignal },
  ) {
    this.#opened = opened;
    this.#decode = decode;
    this.#signal = signal;
    this.#remaining = Number.isInteger(limit) && limit >= 0 ? limit : Number.POSITIVE_INFINITY;
    // The first call gets the error.
    opened.catch(() => {});
  }

  /** @returns undefined at the end */
  async next(): Promise<Item | undefined> {
    return (await this.nextv(1))[0];
  }

  /** @returns up to `size` items; none at the end */
  async nextv(size: number): Promise<Item[]> {
    if (this.#isClosed) throw levelError('LEVEL_ITERATOR_NOT_OPEN', 'the iterator is closed');
    const cursor = await this.#opened;
    if (this.#signal?.aborted) throw iteratorAborted();
    if (this.#remaining === 0) return [];
    const entries = await cursor.nextv(Math.min(Math.max(size, 1), this.#remaining));
    this.#remaining -= entries.length;
    return entries.map(this.#decode);
  }

  async all(): Promise<Item[]> {
    const items: Item[] = [];
    try {
      for (;;) {
        const chunk = await this.nextv(CHUNK_ENTRIES);
        if (chunk.length === 0) return items;
        items.push(...chunk);
      }
    } finally {
      await this.close();
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await (await this.#opened.catch(() => undefined))?.close();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    try {
      for (let items = await this.nextv(1); items.length > 0; items = await this.nextv(1)) yield items[0]!;
    } finally {
      await this.close();
    }
  }
}
