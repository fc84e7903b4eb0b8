import type { KeyRange, Store, Watched } from '../store.js';

/** A watch that its last reader has left. */
interface OpenWatch {
  readonly range: KeyRange;
  readonly responses: AsyncIterator<Watched>;
  /** Its reader may have left within this response. */
  last: Watched;
  /** The changes from this revision on are in `last`, or still to come. */
  first: number;
}

/**
 * Keeps the last watch open, so that a later replay of its range continues it. etcd serves a new watch of earlier
 * revisions only after up to 100 ms.
 */
export class ContinuedWatches {
  readonly #store: Pick<Store, 'watch'>;
  #open: OpenWatch | undefined;

  constructor(store: Pick<Store, 'watch'>) {
    this.#store = store;
  }

  /** Like {@link Store.watch}, one at a time. If a continued watch fails, a new one repeats the changes from `first` on. */
  async *watch(range: KeyRange, first: number): AsyncGenerator<Watched, void> {
    const earlier = this.#open;
    if (earlier?.range.from === range.from && earlier.range.end === range.end && earlier.first <= first) {
      try {
        for await (const response of responsesOf(earlier, first)) {
          // The compaction may have removed only revisions before `first`.
          if (response.compacted) break;
          yield response;
        }
      } catch {
        // It may have been lost long ago. The new watch reports an error that lasts.
      }
    }
    await this.close();
    const responses = this.#store.watch(range, first)[Symbol.asyncIterator]();
    this.#open = { range, responses, last: { changes: [] }, first };
    yield* responsesOf(this.#open, first);
  }

  /** Does not reject. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#open?.responses.return?.()]);
    this.#open = undefined;
  }
}

async function* responsesOf(watch: OpenWatch, first: number): AsyncGenerator<Watched, void> {
  for (;;) {
    const { changes } = watch.last;
    yield { ...watch.last, changes: changes.filter(({ revision }) => revision >= first) };
    const next = await watch.responses.next();
    if (next.done) return;
    watch.first = Math.max(watch.first, (changes.at(-1)?.revision ?? 0) + 1);
    watch.last = next.value;
  }
}
