import { EMPTY } from '@kontiki/std';
import { ELEMENT_BYTES, HEADER_BYTES } from './page.js';

/** Like `LeafBuilder`, but only computes the length of the page, whose content is zeros. */
export class LeafSizer {
  count = 0;
  bytes: number = HEADER_BYTES;
  firstKey: Uint8Array = EMPTY;

  add(key: Uint8Array, value: Uint8Array, _isBucket: boolean): void {
    this.measure({ key }, key.length + value.length);
  }

  /** @param dataBytes  length of key and value */
  measure(record: { readonly key: Uint8Array }, dataBytes: number): void {
    if (this.count++ === 0) this.firstKey = record.key.slice();
    this.bytes += ELEMENT_BYTES + dataBytes;
  }

  close(_id: number, _overflow: number): readonly [head: Uint8Array, data: Uint8Array] {
    const page = new Uint8Array(this.bytes);
    this.clear();
    return [page, EMPTY];
  }

  /** Starts an empty page, and allocates nothing for this one. */
  clear(): void {
    this.count = 0;
    this.bytes = HEADER_BYTES;
    this.firstKey = EMPTY;
  }
}
