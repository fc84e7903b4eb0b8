import { readFields } from '../codec.js';
import { countersAt, ordinalAt } from '../index/key-index.js';
import type { KeyRange } from '../types.js';
import type { Counters, Selection } from './plan.js';
import type { Steps } from './steps.js';
import { VersionLoader } from './version-loader.js';
import type { CursorSource } from './version-reader.js';

/** Keys of the index that one step visits. */
export const INDEX_STRIDE = 512;

export interface Match extends Counters {
  readonly ordinal: number;
}

/**
 * The versions of a selection that pass its filters, in the order of their keys, up to its `readLimit`. The index has
 * their counters, except for the creation and the version of a key that has changed since: those are loaded.
 */
export class Matches {
  readonly #source: CursorSource;
  readonly #selection: Selection;
  readonly #loader: VersionLoader;
  #rest: KeyRange | null;
  /** How many were returned so far. */
  count = 0;

  constructor(source: CursorSource, selection: Selection) {
    this.#source = source;
    this.#selection = selection;
    this.#loader = new VersionLoader(source);
    this.#rest = selection.range;
  }

  /** The keys that have not been visited yet. */
  get rest(): KeyRange | null {
    return this.#rest;
  }

  /** @returns the next ones, possibly none; `undefined` at the end */
  *next(): Steps<Match[] | undefined> {
    const { plan, revision, endOrdinal } = this.#selection;
    const { filter, backwards, readLimit, needsGeneration } = plan;
    if (this.#rest === null || this.count >= readLimit) return undefined;
    yield;
    const found: Match[] = [];
    const incomplete: Match[] = [];
    let visited = 0;
    this.#rest = this.#source.index.leavesStep(
      this.#rest,
      revision,
      (leaf, from, to) => {
        for (let i = from; i < to; i++) {
          const at = backwards ? from + to - 1 - i : i;
          const ordinal = ordinalAt(leaf, at, revision, endOrdinal);
          if (ordinal < 0) continue;
          const match = countersAt(leaf, at);
          found.push(match);
          if (needsGeneration && match.version === 0) incomplete.push(match);
        }
        visited += to - from;
        return visited < INDEX_STRIDE;
      },
      backwards,
    );
    const ordinals = incomplete.map(({ ordinal }) => ordinal);
    for (const [at, match] of incomplete.entries()) {
      const fields = readFields(this.#loader.peek(match.ordinal) ?? (yield* this.#loader.load(ordinals, at)));
      match.createRevision = fields.createRevision;
      match.version = fields.version;
    }
    const matches = (filter === undefined ? found : found.filter(filter)).slice(0, readLimit - this.count);
    this.count += matches.length;
    return matches;
  }
}
