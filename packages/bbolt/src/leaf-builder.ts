import { viewOf } from '@kontiki/std';
import { BUCKET_ELEMENT, ELEMENT_BYTES, HEADER_BYTES, LEAF_PAGE, writeHeader } from './page.js';

/** Longer keys are copied with `set`, which has a constant overhead. */
const MAX_LOOP_COPY_BYTES = 32;

/**
 * Builds a leaf page. The data is collected separately, because its position depends on the final number of elements.
 *
 * Invariant: until the leaf is closed, data offsets are relative to the start of the data.
 */
export class LeafBuilder {
  #head: Uint8Array = new Uint8Array(HEADER_BYTES + 64 * ELEMENT_BYTES);
  #view: DataView = viewOf(this.#head);
  #data: Uint8Array = new Uint8Array(16 * 1024);
  #dataBytes = 0;
  #firstKeyBytes = 0;
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** Length of the page with the elements so far. */
  get bytes(): number {
    return HEADER_BYTES + this.#count * ELEMENT_BYTES + this.#dataBytes;
  }

  /** A copy; empty if there are no elements. */
  get firstKey(): Uint8Array {
    return this.#data.slice(0, this.#firstKeyBytes);
  }

  /** Copies key and value. */
  add(key: Uint8Array, value: Uint8Array, isBucket: boolean): void {
    const at = HEADER_BYTES + this.#count * ELEMENT_BYTES;
    const start = this.#dataBytes;
    const end = start + key.length + value.length;
    if (at + ELEMENT_BYTES > this.#head.length) {
      this.#head = grow(this.#head, at + ELEMENT_BYTES);
      this.#view = viewOf(this.#head);
    }
    if (end > this.#data.length) this.#data = grow(this.#data, end);
    const view = this.#view;
    view.setUint32(at, isBucket ? BUCKET_ELEMENT : 0, true);
    view.setUint32(at + 4, start, true);
    view.setUint32(at + 8, key.length, true);
    view.setUint32(at + 12, value.length, true);
    const data = this.#data;
    if (key.length > MAX_LOOP_COPY_BYTES) data.set(key, start);
    else for (let i = 0; i < key.length; i++) data[start + i] = key[i]!;
    data.set(value, start + key.length);
    this.#dataBytes = end;
    if (this.#count++ === 0) this.#firstKeyBytes = key.length;
  }

  /**
   * Ends the page, and starts an empty one.
   * @returns the page in two pieces, valid until the next {@link add}
   */
  close(id: number, overflow: number): readonly [head: Uint8Array, data: Uint8Array] {
    const view = this.#view;
    const count = this.#count;
    writeHeader(view, { id, flags: LEAF_PAGE, count, overflow });
    for (let remaining = count, at = HEADER_BYTES + 4; remaining > 0; remaining--, at += ELEMENT_BYTES) {
      view.setUint32(at, view.getUint32(at, true) + remaining * ELEMENT_BYTES, true);
    }
    const page = [
      this.#head.subarray(0, HEADER_BYTES + count * ELEMENT_BYTES),
      this.#data.subarray(0, this.#dataBytes),
    ] as const;
    this.#count = this.#dataBytes = this.#firstKeyBytes = 0;
    return page;
  }
}

function grow(bytes: Uint8Array, needed: number): Uint8Array {
  const larger = new Uint8Array(Math.max(needed, 2 * bytes.length));
  larger.set(bytes);
  return larger;
}
