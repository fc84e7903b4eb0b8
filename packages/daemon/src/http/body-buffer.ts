/** Shared memory budget of all request bodies that are being received. */
export class BodyBudget {
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  fits(bytes: number): boolean {
    return this.#bytes + bytes <= this.#maxBytes;
  }

  /** Allocates bytes, or frees them if negative. @returns false if the budget is exceeded and nothing was allocated */
  allocate(bytes: number): boolean {
    if (!this.fits(bytes)) return false;
    this.#bytes += bytes;
    return true;
  }
}

const FIRST_BYTES = 1024;

/** The size of a block for `bytes` of a body. It grows fourfold and ends at the total, so that little becomes garbage. */
function partOf(totalBytes: number, bytes: number): number {
  let size = totalBytes;
  while (size >= 4 * Math.max(bytes, FIRST_BYTES)) size = Math.ceil(size / 4);
  return size;
}

/** One request body, in one growing block: a million small chunks need no more memory than a single large one. */
export class BodyBuffer {
  readonly #budget: BodyBudget;
  #block: Uint8Array = new Uint8Array(0);
  #length = 0;
  /** Of the budget. */
  #allocatedBytes = 0;

  constructor(budget: BodyBudget) {
    this.#budget = budget;
  }

  get length(): number {
    return this.#length;
  }

  /** The bytes received so far. A view, not a copy. */
  get bytes(): Uint8Array {
    return this.#block.subarray(0, this.#length);
  }

  /**
   * @param totalBytes  the length of the whole body; 0 if it is not known
   * @returns false if the budget is exceeded and the chunk was not appended
   */
  append(chunk: Uint8Array, totalBytes = 0): boolean {
    const length = this.#length + chunk.length;
    if (length > this.#block.length) {
      const size =
        totalBytes < length ? Math.max(length, 2 * this.#block.length, FIRST_BYTES) : partOf(totalBytes, length);
      if (!this.#budget.allocate(size - this.#block.length)) return false;
      const grown = new Uint8Array(size);
      grown.set(this.bytes);
      this.#block = grown;
      this.#allocatedBytes = size;
    }
    this.#block.set(chunk, this.#length);
    this.#length = length;
    return true;
  }

  /** Hands the complete body over, so that it is garbage once its handler has no use for it. It counts until {@link free}. */
  take(): Uint8Array {
    const { bytes } = this;
    this.#block = new Uint8Array(0);
    return bytes;
  }

  /** Gives the memory back to the budget. */
  free(): void {
    this.#budget.allocate(-this.#allocatedBytes);
    this.#block = new Uint8Array(0);
    this.#length = this.#allocatedBytes = 0;
  }
}
