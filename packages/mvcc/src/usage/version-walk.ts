import type { Leaf } from '../index/btree-node.js';
import { CODE, isTombstoneCode, MAIN, ordinalOf, ROW } from '../index/generations.js';
import type { KeyIndex } from '../index/key-index.js';
import { type Older, valueAt } from '../index/older-versions.js';
import type { KeyRange } from '../types.js';

/** @param isCurrent  whether it is the value of its key at the newest of the revisions */
export type VisitVersion = (ordinal: number, main: number, isCurrent: boolean) => void;

/** The revisions from `oldest` to `revision`, both inclusive. */
interface Revisions {
  readonly oldest: number;
  readonly revision: number;
}

/** Versions beyond its budget that a step looks at to reach the end of a leaf. */
const MAX_OVERRUN = 256;

/**
 * Visits the versions of a range that some revisions need, in steps between which the index may change. Versions that
 * a compaction at `oldest` removes are left out, so the progress of one has no effect.
 */
export class VersionWalk {
  readonly #index: KeyIndex;
  readonly #revisions: Revisions;
  readonly #visit: VisitVersion;
  #rest: KeyRange | null;
  /** If the last step ended among the versions of the first key of the rest: the code of the next one. */
  #nextCode: number | undefined;
  /** Whether no version of the key was visited so far. */
  #isNewest = true;
  #budget = 0;

  constructor(index: KeyIndex, range: KeyRange, revisions: Revisions, visit: VisitVersion) {
    this.#index = index;
    this.#rest = range;
    this.#revisions = revisions;
    this.#visit = visit;
  }

  /** Looks at about so many versions. @returns whether there are more */
  step(budget: number): boolean {
    const range = this.#rest;
    if (range === null) return false;
    this.#rest = null;
    this.#budget = budget;
    this.#index.walk(range, {
      enter: () => true,
      visit: (leaf, from, to) => {
        // Only where a step ends are keys read: a leaf keeps the strings that it makes for that.
        if (this.#nextCode !== undefined && leaf.keyAt(from) !== range.start) this.#nextCode = undefined;
        for (let at = from; at < to; at++) {
          if ((at > from || this.#budget > 0) && this.#visitEntry(leaf, at)) continue;
          this.#rest = { start: leaf.keyAt(at)!, end: range.end, single: false };
          return false;
        }
        return true;
      },
    });
    return this.#rest !== null;
  }

  /** From the newest version to the oldest. @returns false if the budget has ended among them */
  #visitEntry({ rows, history }: Leaf, at: number): boolean {
    const nextCode = this.#nextCode;
    this.#nextCode = undefined;
    if (nextCode === undefined) {
      this.#isNewest = true;
      if (!this.#visitVersion(rows[at * ROW + MAIN]!, rows[at * ROW + CODE]!)) return true;
    }
    const older = history?.get(at);
    if (older === undefined) return true;
    for (let i = nextCode === undefined ? older.length - 2 : positionOf(older, nextCode); i >= 0; i -= 2) {
      if (this.#budget <= -MAX_OVERRUN) {
        this.#nextCode = valueAt(older, i + 1);
        return false;
      }
      if (!this.#visitVersion(valueAt(older, i), valueAt(older, i + 1))) break;
    }
    return true;
  }

  /** @returns whether older versions of the key may be needed */
  #visitVersion(main: number, code: number): boolean {
    const { oldest, revision } = this.#revisions;
    this.#budget--;
    if (main > revision) return true;
    const isPut = !isTombstoneCode(code);
    if (isPut || main > oldest) this.#visit(ordinalOf(code), main, isPut && this.#isNewest);
    this.#isNewest = false;
    return main > oldest;
  }
}

/** @returns the position of the newest version whose code is not above this one; negative if there is none */
function positionOf(older: Older, code: number): number {
  let low = 0;
  let high = older.length / 2;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (valueAt(older, 2 * middle + 1) <= code) low = middle + 1;
    else high = middle;
  }
  return 2 * (low - 1);
}
