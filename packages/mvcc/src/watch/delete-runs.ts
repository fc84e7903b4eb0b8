import type { KeyRange, StoredChange } from '../types.js';

/**
 * Collects changes in order, and replaces many deletes of ascending keys in one revision by one change with a `run`.
 * Those are what can make a revision larger than its request: a deleted range, or the keys of a lease.
 */
export class DeleteRunFolder {
  /** The caller may remove complete revisions from its beginning. */
  readonly changes: StoredChange[] = [];
  readonly #minDeletes: number;
  /** The number of ascending deletes with which `changes` ends, and the ordinal of the first. */
  #deletes = 0;
  #firstOrdinal = 0;

  constructor(minDeletes: number) {
    this.#minDeletes = minDeletes;
  }

  add(change: StoredChange, ordinal: number): void {
    const { changes } = this;
    const last = changes.at(-1);
    const continues =
      change.type === 'delete' &&
      last?.type === 'delete' &&
      last.revision.main === change.revision.main &&
      (last.run?.lastKey ?? last.key) < change.key;
    if (continues && last.run !== undefined) {
      last.run.lastKey = change.key;
      last.run.endOrdinal = ordinal + 1;
      return;
    }
    changes.push(change);
    if (!continues) {
      this.#deletes = 0;
      this.#firstOrdinal = ordinal;
    }
    if (change.type !== 'delete' || ++this.#deletes < this.#minDeletes) return;
    const [first] = changes.splice(-this.#deletes);
    changes.push({
      ...first!,
      run: { lastKey: change.key, firstOrdinal: this.#firstOrdinal, endOrdinal: ordinal + 1 },
    });
  }
}

/** @returns the part of a range from the first to the last key of a run; `undefined` if there is none */
export function overlapOf({ start, end }: KeyRange, firstKey: string, lastKey: string): KeyRange | undefined {
  const behind = `${lastKey}\0`;
  const overlap = {
    start: start > firstKey ? start : firstKey,
    end: end !== null && end < behind ? end : behind,
    single: false,
  };
  return overlap.start < overlap.end ? overlap : undefined;
}
