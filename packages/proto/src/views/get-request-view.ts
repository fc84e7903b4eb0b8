import { RangeRequestTag } from '../gen/tags.js';
import { contentEnd, varint } from './view.js';

/** An encoded RangeRequest for the current entry of one key. Each {@link read} overwrites the fields. */
export class GetRequestView {
  keyStart = 0;
  keyEnd = 0;
  isSerializable = false;

  /** @returns false if the request has no key, asks for anything else or is invalid: use the full decoder then */
  read(data: Uint8Array): boolean {
    const end = data.length;
    const keyEnd = end > 0 && data[0] === RangeRequestTag.key ? contentEnd(data, 1, end) : -1;
    if (keyEnd < 0 || keyEnd === varint.end) return false;
    this.keyStart = varint.end;
    this.keyEnd = keyEnd;
    this.isSerializable = false;
    for (let at = keyEnd; at < end; at = varint.end) {
      const value = varint.read(data, at + 1, end);
      if (value < 0) return false;
      if (data[at] === RangeRequestTag.serializable) this.isSerializable = value !== 0;
      // No limit is below one key. Kubernetes sends 1.
      else if (data[at] !== RangeRequestTag.limit) return false;
    }
    return true;
  }
}
