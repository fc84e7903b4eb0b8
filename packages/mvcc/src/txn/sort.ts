/*
 * A stable merge sort of the matches of a selection. It keeps two numbers for each entry within the limit, and no more
 * values than fit one run: a sort by value reads them again for each merge.
 */
import { compare, copy } from '@kontiki/std';
import { decodeKeyValue } from '../codec.js';
import type { Match, Matches } from './matches.js';
import type { Order } from './plan.js';
import type { Steps } from './steps.js';
import { VersionLoader } from './version-loader.js';
import type { CursorSource } from './version-reader.js';

/** Values that are sorted in memory. */
const RUN_BYTES = 1024 * 1024;
/** Entries that one step merges. */
const MERGE_STRIDE = 256;
/** Versions that a merge of values asks for at a time. */
const READ_AHEAD = 256;

/** Sorted entries. */
interface Run {
  readonly ordinals: Float64Array;
  /** The counters by which they are sorted; empty in a sort by value. */
  readonly ranks: Float64Array;
}

const NONE = new Float64Array(0);

/** @returns the ordinals of the first `limit` matches in this order. Equal entries stay in the order of their keys. */
export function* sortMatches(source: CursorSource, matches: Matches, order: Order, limit: number): Steps<Float64Array> {
  const { target, sign } = order;
  // In the order of their keys, and ever shorter.
  const runs: Run[] = [];
  for (let next = yield* matches.next(); next !== undefined; next = yield* matches.next()) {
    while (next.length > 0) {
      const sorted =
        target === 'value'
          ? yield* takeSortedByValue(source, next, sign)
          : next.splice(0).sort((a, b) => sign * (a[target] - b[target]));
      const first = sorted.slice(0, limit);
      const ranks = target === 'value' ? NONE : new Float64Array(first.map((match) => sign * match[target]));
      runs.push({ ordinals: new Float64Array(first.map(({ ordinal }) => ordinal)), ranks });
      while (runs.length > 1 && runs.at(-2)!.ordinals.length < 2 * runs.at(-1)!.ordinals.length) {
        yield* mergeLast(source, runs, order, limit);
      }
    }
  }
  while (runs.length > 1) yield* mergeLast(source, runs, order, limit);
  return runs[0]?.ordinals ?? NONE;
}

function* mergeLast(source: CursorSource, runs: Run[], { target, sign }: Order, limit: number): Steps<void> {
  const [a, b] = runs.splice(-2) as [Run, Run];
  const length = Math.min(limit, a.ordinals.length + b.ordinals.length);
  runs.push(yield* target === 'value' ? mergeValues(source, a, b, sign, length) : mergeRanks(a, b, length));
}

/** Removes the first matches, as many as fit one run. @returns them in the order of their values */
function* takeSortedByValue(source: CursorSource, matches: Match[], sign: number): Steps<Match[]> {
  const values = new Values(source, new Float64Array(matches.map(({ ordinal }) => ordinal)));
  const loaded: { match: Match; value: Uint8Array }[] = [];
  for (let bytes = 0; loaded.length < matches.length && bytes < RUN_BYTES;) {
    const value = yield* values.at(loaded.length);
    loaded.push({ match: matches[loaded.length]!, value });
    bytes += value.length;
  }
  matches.splice(0, loaded.length);
  return loaded.sort((a, b) => sign * compare(a.value, b.value)).map(({ match }) => match);
}

function* mergeRanks(a: Run, b: Run, length: number): Steps<Run> {
  const ordinals = new Float64Array(length);
  const ranks = new Float64Array(length);
  for (let at = 0, i = 0, j = 0; at < length; at++) {
    const isFirst = j === b.ranks.length || (i < a.ranks.length && a.ranks[i]! <= b.ranks[j]!);
    ranks[at] = isFirst ? a.ranks[i]! : b.ranks[j]!;
    ordinals[at] = isFirst ? a.ordinals[i++]! : b.ordinals[j++]!;
    if (at % MERGE_STRIDE === MERGE_STRIDE - 1) yield;
  }
  return { ordinals, ranks };
}

function* mergeValues(source: CursorSource, a: Run, b: Run, sign: number, length: number): Steps<Run> {
  const ordinals = new Float64Array(length);
  const [left, right] = [new Values(source, a.ordinals), new Values(source, b.ordinals)];
  for (let at = 0, i = 0, j = 0; at < length; at++) {
    const isFirst =
      j === b.ordinals.length || (i < a.ordinals.length && sign * compare(yield* left.at(i), yield* right.at(j)) <= 0);
    ordinals[at] = isFirst ? a.ordinals[i++]! : b.ordinals[j++]!;
    yield;
  }
  return { ordinals, ranks: NONE };
}

/** Copies of the values of a list of versions, which are read in order. */
class Values {
  readonly #loader: VersionLoader;
  readonly #ordinals: Float64Array;
  #last: { readonly index: number; readonly value: Uint8Array } | undefined;

  constructor(source: CursorSource, ordinals: Float64Array) {
    this.#loader = new VersionLoader(source);
    this.#ordinals = ordinals;
  }

  *at(index: number): Steps<Uint8Array> {
    if (this.#last?.index === index) return this.#last.value;
    const stored =
      this.#loader.peek(this.#ordinals[index]!) ??
      (yield* this.#loader.load([...this.#ordinals.subarray(index, index + READ_AHEAD)], 0));
    this.#last = { index, value: copy(decodeKeyValue(stored).value) };
    return this.#last.value;
  }
}
