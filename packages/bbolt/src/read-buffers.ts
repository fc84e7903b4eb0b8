/** Enough for the reads behind one chunk of records, also with values of a few megabytes. */
const MAX_OWNED_BYTES = 16 << 20;

/** Reusable memory for the reads of one pass over a tree. Without it, tens of megabytes wait for the garbage collector. */
export class ReadBuffers {
  readonly #inUse = new Set<ArrayBufferLike>();
  readonly #released: ArrayBufferLike[] = [];
  readonly #free: ArrayBufferLike[] = [];
  #ownedBytes = 0;

  /** @returns memory with any contents; undefined at the limit */
  take(length: number): Uint8Array | undefined {
    const capacity = 2 ** Math.ceil(Math.log2(length));
    const index = this.#free.findLastIndex(({ byteLength }) => byteLength === capacity);
    if (index < 0) {
      if (this.#ownedBytes + capacity > MAX_OWNED_BYTES) return undefined;
      this.#ownedBytes += capacity;
    }
    const buffer = index < 0 ? new ArrayBuffer(capacity) : this.#free.splice(index, 1)[0]!;
    this.#inUse.add(buffer);
    return new Uint8Array(buffer, 0, length);
  }

  /** The pass no longer needs these bytes, but its caller may until `recycle`. Memory from elsewhere is ignored. */
  release({ buffer }: Uint8Array): void {
    if (this.#inUse.delete(buffer)) this.#released.push(buffer);
  }

  /** Allows the released memory to be overwritten. */
  recycle(): void {
    while (this.#released.length > 0) this.#free.push(this.#released.pop()!);
  }
}
