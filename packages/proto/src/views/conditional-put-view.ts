import { Compare_CompareResult, Compare_CompareTarget } from '../gen/rpc.js';
import { CompareTag, RangeRequestTag, RequestOpTag, TxnRequestTag } from '../gen/tags.js';
import { PutRequestView } from './put-request-view.js';
import { contentEnd, varint } from './view.js';

/**
 * Field offsets inside an encoded TxnRequest of the form "if the mod revision of a key is n, put; else read at most one
 * key", which clients use to update a value they have read. Each {@link read} overwrites the fields.
 */
export class ConditionalPutView {
  readonly put: PutRequestView = new PutRequestView();
  /** The compared key and its expected mod revision; 0 if the key must not exist. */
  keyStart = 0;
  keyEnd = 0;
  revision = 0;
  /** The key that is read if the condition fails; empty if nothing is read. */
  readKeyStart = 0;
  readKeyEnd = 0;

  /** @returns false if the request has another form or is invalid: use the full decoder then */
  read(data: Uint8Array, start: number, end: number): boolean {
    this.keyStart = this.keyEnd = this.revision = this.readKeyStart = this.readKeyEnd = 0;
    let compares = 0;
    let puts = 0;
    let reads = 0;
    for (let at = start; at < end;) {
      const tag = data[at];
      const to = contentEnd(data, at + 1, end);
      if (to < 0) return false;
      if (tag === TxnRequestTag.compare) {
        if (++compares > 1 || !this.#readCompare(data, varint.end, to)) return false;
      } else if (tag === TxnRequestTag.success) {
        const isPut = isOnlyField(data, varint.end, to, RequestOpTag.requestPut);
        if (++puts > 1 || !isPut || !this.put.read(data, varint.end, to)) return false;
      } else {
        if (tag !== TxnRequestTag.failure || ++reads > 1 || !isGet(data, varint.end, to)) return false;
        this.readKeyStart = varint.end;
        this.readKeyEnd = to;
      }
      at = to;
    }
    return compares === 1 && puts === 1;
  }

  #readCompare(data: Uint8Array, start: number, end: number): boolean {
    let target = 0;
    for (let at = start; at < end;) {
      const tag = data[at];
      const value = varint.read(data, at + 1, end);
      if (value < 0) return false;
      at = varint.end;
      if (tag === CompareTag.target) target = value;
      else if (tag === CompareTag.modRevision) this.revision = value;
      else if (tag === CompareTag.key && value <= end - at) {
        this.keyStart = at;
        this.keyEnd = at += value;
      } else if (tag !== CompareTag.result || value !== Compare_CompareResult.EQUAL) return false;
    }
    return target === Compare_CompareTarget.MOD;
  }
}

/** Whether a RequestOp is a RangeRequest with no other field than a key, which then begins at `varint.end`. */
function isGet(data: Uint8Array, start: number, end: number): boolean {
  if (!isOnlyField(data, start, end, RequestOpTag.requestRange)) return false;
  return isOnlyField(data, varint.end, end, RangeRequestTag.key) && varint.end < end;
}

/** Whether a message consists of one field with this tag, whose content then begins at `varint.end`. */
function isOnlyField(data: Uint8Array, start: number, end: number, tag: number): boolean {
  return data[start] === tag && contentEnd(data, start + 1, end) === end;
}
