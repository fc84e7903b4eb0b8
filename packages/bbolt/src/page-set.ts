/** A set of page ids, as a bitmap. */
export class PageSet {
  readonly #bits: Uint8Array;

  constructor(readonly pageCount: number) {
    this.#bits = new Uint8Array(Math.ceil(pageCount / 8));
  }

  has(id: number): boolean {
    return (this.#bits[id >>> 3]! & (1 << (id & 7))) !== 0;
  }

  /** @returns false if the page was in the set before */
  add(id: number): boolean {
    if (this.has(id)) return false;
    this.#bits[id >>> 3]! |= 1 << (id & 7);
    return true;
  }

  /** Adds a set for the same file. @returns false, and adds nothing, if they have a page in common */
  addAll(other: PageSet): boolean {
    if (other.#bits.some((bits, i) => (bits & this.#bits[i]!) !== 0)) return false;
    for (let i = 0; i < this.#bits.length; i++) this.#bits[i]! |= other.#bits[i]!;
    return true;
  }
}
