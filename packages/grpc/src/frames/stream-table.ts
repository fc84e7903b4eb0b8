const MIN_SLOTS = 16;

/**
 * The open streams of a connection by id. Ids increase by two, and most streams end soon.
 *
 * Not a `Map`: with constant insertion and removal, V8 reallocates its table every few calls, and each old table
 * references the next one. So closed calls stayed reachable until a full garbage collection, and nearly all were copied
 * to the old generation.
 */
export class StreamTable<Stream extends { readonly id: number }> {
  /** A stream is at half its id modulo the length, which is a power of two. */
  #slots: (Stream | undefined)[] = new Array(MIN_SLOTS).fill(undefined);
  /** Streams whose slot a later one needed. */
  readonly #longLived = new Map<number, Stream>();
  #slotsInUse = 0;

  get size(): number {
    return this.#slotsInUse + this.#longLived.size;
  }

  get(id: number): Stream | undefined {
    const found = this.#slots[this.#slotOf(id)];
    if (found?.id === id) return found;
    return this.#longLived.size === 0 ? undefined : this.#longLived.get(id);
  }

  /** The id must not be in the table. */
  add(stream: Stream): void {
    if (this.#slotsInUse * 2 >= this.#slots.length) this.#grow();
    const slot = this.#slotOf(stream.id);
    const before = this.#slots[slot];
    if (before === undefined) this.#slotsInUse++;
    else this.#longLived.set(before.id, before);
    this.#slots[slot] = stream;
  }

  delete(id: number): void {
    const slot = this.#slotOf(id);
    if (this.#slots[slot]?.id === id) {
      this.#slots[slot] = undefined;
      this.#slotsInUse--;
    } else this.#longLived.delete(id);
  }

  /** A snapshot in the order of ids. */
  all(): Stream[] {
    const all = [...this.#longLived.values()];
    for (const stream of this.#slots) if (stream !== undefined) all.push(stream);
    return all.sort((a, b) => a.id - b.id);
  }

  #slotOf(id: number): number {
    return (id >>> 1) & (this.#slots.length - 1);
  }

  /** Streams in different slots stay in different slots. */
  #grow(): void {
    const before = this.#slots;
    this.#slots = new Array(before.length * 2).fill(undefined);
    for (const stream of before) if (stream !== undefined) this.#slots[this.#slotOf(stream.id)] = stream;
  }
}
