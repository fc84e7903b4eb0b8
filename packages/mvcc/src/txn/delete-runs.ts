import type { KeyRange, StoredChange } from '../types.js';

/** A key counts as one more delete for each time that it has this length. */
const LONG_KEY_BYTES = 256;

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
  /** Their number, with long keys counted several times. */
  #weight = 0;

  constructor(minDeletes: number) {
    this.#minDeletes = minDeletes;
  }

  /** Adds a delete to the run with which the changes end, without an object for it. @returns false if it is not part of one */
  extendRun(key: string, main: number, ordinal: number): boolean {
    const last = this.changes.at(-1);
    if (last?.run === undefined || last.revision.main !== main || last.run.lastKey >= key) return false;
    last.run.lastKey = key;
    last.run.endOrdinal = ordinal + 1;
    return true;
  }

  add(change: StoredChange, ordinal: number): void {
    if (change.type === 'delete' && this.extendRun(change.key, change.revision.main, ordinal)) return;
    const { changes } = this;
    const last = changes.at(-1);
    const continues =
      change.type === 'delete' &&
      last?.type === 'delete' &&
      last.revision.main === change.revision.main &&
      (last.run?.lastKey ?? last.key) < change.key;
    changes.push(change);
    if (!continues) {
      this.#deletes = this.#weight = 0;
      this.#firstOrdinal = ordinal;
    }
    if (change.type !== 'delete') return;
    this.#deletes++;
    this.#weight += 1 + Math.floor(change.key.length / LONG_KEY_BYTES);
    if (this.#weight < this.#minDeletes) return;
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
