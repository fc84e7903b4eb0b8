const PAGE_BITS = 10;
const PAGE = 2 ** PAGE_BITS;

/**
 * A long list with dense indexes that grows without being copied. An array that grows to 100,000 elements leaves twice its size
 * as garbage, which is collected late.
 */
export class PagedArray<T> {
  readonly #pages: (T | undefined)[][] = [];

  /** Undefined if the element was not set. */
  get(at: number): T | undefined {
    const page = this.#pages[at >>> PAGE_BITS];
    return page === undefined ? undefined : page[at & (PAGE - 1)];
  }

  set(at: number, value: T | undefined): void {
    const page = at >>> PAGE_BITS;
    while (this.#pages.length <= page) this.#pages.push(new Array<T | undefined>(PAGE).fill(undefined));
    this.#pages[page]![at & (PAGE - 1)] = value;
  }
}
