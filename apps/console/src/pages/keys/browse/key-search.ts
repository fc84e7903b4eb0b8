import type { Key } from '@kontiki/transfer';
import { type ReadonlySignal, signal } from '@preact/signals';

/** A part of a search. */
export interface SearchPage {
  readonly matches: readonly Key[];
  /** The number of keys that were looked at. */
  readonly searched: number;
  /** Where the next page begins; `undefined` after the last one. */
  readonly next: Key | undefined;
}

export interface SearchProgress {
  /** Keys that were looked at. */
  readonly searched: number;
  readonly isComplete: boolean;
}

/** Found at once: a search continues when its end is scrolled into view. */
const MIN_MATCHES = 100;

/** Searches page by page, and says how far it has come. */
export class KeySearch {
  readonly #read: (from: Key) => Promise<SearchPage>;
  #next: Key | undefined;
  #running: Promise<void> | undefined;
  #isStopped = false;
  readonly #matches = signal<readonly Key[]>([]);
  readonly #progress = signal<SearchProgress>({ searched: 0, isComplete: false });

  /** @param from  where the first page begins */
  constructor(read: (from: Key) => Promise<SearchPage>, from: Key) {
    this.#read = read;
    this.#next = from;
  }

  /** In the order of the keys. */
  get matches(): ReadonlySignal<readonly Key[]> {
    return this.#matches;
  }

  get progress(): ReadonlySignal<SearchProgress> {
    return this.#progress;
  }

  /** Searches until there are enough further matches. Concurrent calls share one search. */
  loadMore(): Promise<void> {
    this.#running ??= this.#search().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /** Ends the search after the page in progress. */
  stop(): void {
    this.#isStopped = true;
  }

  async #search(): Promise<void> {
    const enough = this.#matches.value.length + MIN_MATCHES;
    while (!this.#isStopped && this.#next !== undefined && this.#matches.value.length < enough) {
      const { matches, searched, next } = await this.#read(this.#next);
      this.#next = next;
      if (matches.length > 0) this.#matches.value = [...this.#matches.value, ...matches];
      this.#progress.value = { searched: this.#progress.value.searched + searched, isComplete: next === undefined };
    }
  }
}
