import type { KvFields } from '../types.js';

/** The existing entries of an index leaf, encoded for a RangeResponse. */
export class EncodedLeaf implements KvFields {
  readonly fields: Uint8Array;
  /** For each entry of the leaf, its end in `fields`. A deleted entry has the end of the one before. */
  readonly #ends: readonly number[];
  /** Of the existing entries. */
  readonly #count: number;
  /** It was read since the last eviction of the `EncodedLeafCache`. */
  used = false;

  constructor(fields: Uint8Array, ends: readonly number[]) {
    this.fields = fields;
    this.#ends = ends;
    this.#count = ends.filter((end, at) => end !== (at === 0 ? 0 : ends[at - 1])).length;
  }

  /** @returns up to `limit` of the existing entries from `from` to before `to` */
  slice(from: number, to: number, limit: number): { readonly count: number; readonly kvs: KvFields } {
    const ends = this.#ends;
    if (from === 0 && to === ends.length && limit >= this.#count) return { count: this.#count, kvs: this };
    const start = from === 0 ? 0 : ends[from - 1]!;
    let end = start;
    let count = 0;
    for (let at = from; at < to && count < limit; at++) {
      if (ends[at] === end) continue;
      end = ends[at]!;
      count++;
    }
    return { count, kvs: { fields: this.fields.subarray(start, end) } };
  }
}
