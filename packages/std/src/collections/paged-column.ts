const PAGE_BITS = 10;
const PAGE = 2 ** PAGE_BITS;

type NumberPage = Uint8Array | Int32Array | Uint32Array | Float64Array;

/**
 * A long list of numbers with dense indexes, in typed arrays: it grows without being copied, and the garbage collector has nothing to visit.
 * Elements that were not set are 0.
 */
export class PagedColumn<Page extends NumberPage> {
  readonly #pages: Page[] = [];
  readonly #Page: new (
    length: number,
  ) => Page;

  /** @param Page  the class of typed arrays that limits the values, for example `Float64Array` */
  constructor(Page: new (length: number) => Page) {
    this.#Page = Page;
  }

  get(at: number): number {
    const page = this.#pages[at >>> PAGE_BITS];
    return page === undefined ? 0 : page[at & (PAGE - 1)]!;
  }

  set(at: number, value: number): void {
    const index = at >>> PAGE_BITS;
    while (this.#pages.length <= index) this.#pages.push(new this.#Page(PAGE));
    this.#pages[index]![at & (PAGE - 1)] = value;
  }

  /** Releases memory. Elements from `length` on are undetermined until they are set again. */
  truncate(length: number): void {
    // One page more: otherwise a list whose length changes around a multiple would allocate again and again.
    const needed = Math.ceil(length / PAGE) + 1;
    if (this.#pages.length > needed) this.#pages.length = needed;
  }
}
