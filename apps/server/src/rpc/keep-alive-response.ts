import { idFieldBytes, numberFieldBytes, putIdField, putNumberField } from '@kontiki/proto';
import type { ResponseFields } from '../apply/waiter.js';

const ID_TAG = 0x10;
const TTL_TAG = 0x18;
const WORDS: DataView = new DataView(new ArrayBuffer(8));

/** The fields of a LeaseKeepAliveResponse without its header. */
export class KeepAliveResponseFields implements ResponseFields {
  readonly byteLength: number;
  readonly #high: number;
  readonly #low: number;
  readonly #ttlSeconds: number;

  constructor(id: bigint, ttlSeconds: number) {
    WORDS.setBigInt64(0, id);
    this.#high = WORDS.getUint32(0);
    this.#low = WORDS.getUint32(4);
    this.#ttlSeconds = ttlSeconds;
    this.byteLength = idFieldBytes(this.#high, this.#low) + numberFieldBytes(ttlSeconds);
  }

  writeTo(into: Uint8Array, start: number): void {
    const at = putIdField(into, start, ID_TAG, this.#high, this.#low);
    putNumberField(into, at, TTL_TAG, this.#ttlSeconds);
  }
}
