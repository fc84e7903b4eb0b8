/**
 * A list of ordinals that only grows. Consecutive ones take no memory: a compaction may drop millions of them, and V8's garbage collector would
 * visit each.
 */
export class OrdinalRuns {
  length = 0;
  /** An ordinal, or `-n` for the `n` ordinals that follow the one before. */
  readonly #values: number[] = [];
  #last = -1;

  /** @param ordinal  at least 1 */
  push(ordinal: number): void {
    const values = this.#values;
    if (ordinal !== this.#last + 1) values.push(ordinal);
    else if (values[values.length - 1]! < 0) values[values.length - 1]!--;
    else values.push(-1);
    this.#last = ordinal;
    this.length++;
  }

  /** Appends the elements `from` to before `to` to `target`. */
  copyTo(target: number[], from: number, to: number): void {
    if (from >= to) return;
    let index = 0;
    let ordinal = 0;
    for (const value of this.#values) {
      if (value > 0) ordinal = value - 1;
      for (let count = value > 0 ? 1 : -value; count > 0; count--) {
        ordinal++;
        if (index >= from) target.push(ordinal);
        if (++index === to) return;
      }
    }
  }
}
