import { LeaseKeepAliveResponseTag } from '../gen/tags.js';
import { idFieldBytes, numberFieldBytes, putIdField, putNumberField } from './fields.js';

const WORDS: DataView = new DataView(new ArrayBuffer(8));

/** The fields of a LeaseKeepAliveResponse without its header. */
export class KeepAliveResponseFields {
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
    const at = putIdField(into, start, LeaseKeepAliveResponseTag.ID, this.#high, this.#low);
    putNumberField(into, at, LeaseKeepAliveResponseTag.TTL, this.#ttlSeconds);
  }
}
