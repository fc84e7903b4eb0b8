import { InternalRaftRequestTag, RequestHeaderTag } from '../gen/tags.js';
import type { EncodedOperation } from '../preencoded/operation.js';
import { contentEnd, varint } from './view.js';

/** The data of an entry in the form that `writeOperation` writes. Each {@link read} overwrites the fields. */
export class OperationView {
  operation: EncodedOperation = 'put';
  /** The encoded request is at `[start, end)` of the data. */
  start = 0;
  end = 0;
  /** Lower and upper 32 bits of the id, unsigned. */
  idLow = 0;
  idHigh = 0;

  /** @returns false if the entry has another form, which may still contain the same operations */
  read(data: Uint8Array): boolean {
    const { length } = data;
    const tag = data[0];
    if (tag === InternalRaftRequestTag.put) this.operation = 'put';
    else if (tag === InternalRaftRequestTag.txn) this.operation = 'txn';
    else if (tag === InternalRaftRequestTag.deleteRange) this.operation = 'deleteRange';
    else return false;
    this.end = contentEnd(data, 1, length);
    this.start = varint.end;
    if (this.end < 0 || varint.read(data, this.end, length) !== InternalRaftRequestTag.header) return false;
    if (contentEnd(data, varint.end, length) !== length || data[varint.end] !== RequestHeaderTag.ID) return false;
    if (varint.read64(data, varint.end + 1, length) !== length) return false;
    this.idLow = varint.low;
    this.idHigh = varint.high;
    return true;
  }
}
