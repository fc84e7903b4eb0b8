import { Deferred } from '@kontiki/std';

/** Items that have arrived, for one reader. */
export class Inbox<T> implements AsyncIterable<T> {
  #items: T[] = [];
  #end: { readonly error?: unknown } | undefined;
  #arrived: Deferred<void> | undefined;

  push(item: T): void {
    this.#items.push(item);
    this.#arrived?.resolve();
  }

  /** The first call counts. @param error  thrown to the reader after the last item */
  end(error?: unknown): void {
    this.#end ??= { error };
    this.#arrived?.resolve();
  }

  /** Resolves with all items that have arrived, at least one; with `undefined` at the end. */
  async take(): Promise<T[] | undefined> {
    while (this.#items.length === 0) {
      if (this.#end?.error !== undefined) throw this.#end.error;
      if (this.#end !== undefined) return undefined;
      this.#arrived = new Deferred();
      await this.#arrived.promise;
    }
    return this.#items.splice(0);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<T, void, undefined> {
    for (let items = await this.take(); items !== undefined; items = await this.take()) yield* items;
  }
}
