import type { Entry, LogIndex, Term } from '../types.js';
import type { LogReader } from './log-reader.js';

/** A log that continues an older one, for as long as that ends directly before it. */
export class ExtendedLog implements LogReader {
  readonly #older: LogReader;
  readonly #recent: LogReader;

  constructor(older: LogReader, recent: LogReader) {
    this.#older = older;
    this.#recent = recent;
  }

  get first(): LogIndex {
    return this.#older.last + 1 === this.#recent.first ? this.#older.first : this.#recent.first;
  }

  get last(): LogIndex {
    return this.#recent.last;
  }

  term(index: LogIndex): Term | undefined {
    if (index >= this.#recent.first - 1) return this.#recent.term(index);
    return index >= this.first - 1 ? this.#older.term(index) : undefined;
  }

  entries(start: LogIndex, end: LogIndex, maxBytes: number): readonly Entry[] {
    const { first } = this.#recent;
    if (start >= first) return this.#recent.entries(start, end, maxBytes);
    return this.#older.entries(start, Math.min(end, first), maxBytes);
  }
}
