/** Counts per key. Returns the key with the highest count in constant time. */
export class MaxCountIndex {
  /** `#keysByCount[n]`: the keys with count `n`, in the order they reached it. Empty above `#maxCount`. */
  readonly #keysByCount: Set<string>[] = [new Set()];
  readonly #counts = new Map<string, number>();
  #maxCount = 0;

  /** The key with the highest count; of equal ones the one that has had it longest. `undefined` if all counts are 0. */
  get largest(): string | undefined {
    const [key] = this.#keysByCount[this.#maxCount]!;
    return key;
  }

  increment(key: string): void {
    this.#change(key, 1);
  }

  decrement(key: string): void {
    this.#change(key, -1);
  }

  #change(key: string, by: 1 | -1): void {
    const before = this.#counts.get(key) ?? 0;
    const count = before + by;
    this.#keysByCount[before]!.delete(key);
    if (count === 0) this.#counts.delete(key);
    else {
      this.#counts.set(key, count);
      (this.#keysByCount[count] ??= new Set()).add(key);
    }
    if (count > this.#maxCount) this.#maxCount = count;
    else if (this.#maxCount > 0 && this.#keysByCount[this.#maxCount]!.size === 0) this.#maxCount--;
  }
}
