import { int64Of } from '@kontiki/std';
import { PutRequestTag } from '../gen/tags.js';
import { contentEnd, varint } from './view.js';

/** Field offsets inside an encoded PutRequest with key, value and lease only. Each {@link read} overwrites them. */
export class PutRequestView {
  keyStart = 0;
  keyEnd = 0;
  valueStart = 0;
  valueEnd = 0;
  #leaseLow = 0;
  #leaseHigh = 0;

  /** @returns false if the request has other fields or is invalid: use the full decoder then */
  read(data: Uint8Array, start: number, end: number): boolean {
    this.keyStart = this.keyEnd = this.valueStart = this.valueEnd = this.#leaseLow = this.#leaseHigh = 0;
    for (let at = start; at < end;) {
      const tag = data[at];
      at = tag === PutRequestTag.lease ? varint.read64(data, at + 1, end) : contentEnd(data, at + 1, end);
      if (at < 0) return false;
      if (tag === PutRequestTag.key) {
        this.keyStart = varint.end;
        this.keyEnd = at;
      } else if (tag === PutRequestTag.value) {
        this.valueStart = varint.end;
        this.valueEnd = at;
      } else if (tag === PutRequestTag.lease) {
        this.#leaseLow = varint.low;
        this.#leaseHigh = varint.high;
      } else return false;
    }
    return true;
  }

  get lease(): bigint {
    return this.#leaseLow === 0 && this.#leaseHigh === 0 ? 0n : int64Of(this.#leaseLow, this.#leaseHigh);
  }
}
