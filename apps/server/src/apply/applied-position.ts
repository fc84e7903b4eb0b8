import type { Entry, SnapshotMeta } from '@kontiki/raft';
import { assert } from '@kontiki/std';

/**
 * Asserts that the state machine gets every entry once and in order, and that the database knows how far it is. Nothing here depends on the
 * content of an entry: an assertion that did would stop every member at once, and again at each start.
 */
export class AppliedPosition {
  readonly #storedIndex: () => number;
  #index: number;
  /** 0 at first: the term in a database that a tool has restored need not be that of the log. */
  #term = 0;
  #isRestoring = false;

  /** @param storedIndex  reads the applied index of the database */
  constructor(storedIndex: () => number) {
    this.#storedIndex = storedIndex;
    this.#index = storedIndex();
  }

  /** Must be called before the entries have any effect. */
  advance(entries: readonly Entry[]): void {
    assert(!this.#isRestoring, 'entries are applied while a snapshot is installed');
    this.#checkDatabase();
    for (const { index, term } of entries) {
      if (index !== this.#index + 1 || term < this.#term) {
        assert(false, `entry ${index} of term ${term} is applied after entry ${this.#index} of term ${this.#term}`);
      }
      this.#index = index;
      this.#term = term;
    }
  }

  /** @param install  replaces the database by that of the snapshot */
  async restore({ index, term }: SnapshotMeta, install: () => Promise<void>): Promise<void> {
    assert(!this.#isRestoring, 'two snapshots are installed at once');
    assert(index > this.#index, `the snapshot of entry ${index} would revert entry ${this.#index}`);
    this.#isRestoring = true;
    await install();
    this.#isRestoring = false;
    this.#index = index;
    this.#term = term;
    this.#checkDatabase();
  }

  #checkDatabase(): void {
    const stored = this.#storedIndex();
    if (stored !== this.#index) assert(false, `entry ${this.#index} was applied, but the database is at ${stored}`);
  }
}
