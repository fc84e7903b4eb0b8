/** The methods of an iterator of `abstract-level`. */
interface StoreIterator<Item> extends AsyncIterable<Item> {
  next(): Promise<Item | undefined>;
  nextv(size: number): Promise<Item[]>;
  all(): Promise<Item[]>;
  close(): Promise<void>;
}

/**
 * Iterates over one state of the database, which has every write that was acknowledged before the iterator was created. Its methods
 * reject like `RaftNode.read`. `for await` and `all` close it; otherwise call `close`.
 */
export class RaftLevelIterator<Item> implements StoreIterator<Item> {
  readonly #opened: Promise<StoreIterator<Item>>;

  /** @internal */
  constructor(opened: Promise<StoreIterator<Item>>) {
    this.#opened = opened;
    // The first call gets the error.
    opened.catch(() => {});
  }

  /** @returns undefined at the end */
  async next(): Promise<Item | undefined> {
    return (await this.#opened).next();
  }

  /** @returns up to `size` items; none at the end */
  async nextv(size: number): Promise<Item[]> {
    return (await this.#opened).nextv(size);
  }

  async all(): Promise<Item[]> {
    return (await this.#opened).all();
  }

  async close(): Promise<void> {
    await (await this.#opened.catch(() => undefined))?.close();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    yield* await this.#opened;
  }
}
