import { InternalRaftRequestTag, RequestHeaderTag } from '../gen/tags.js';
import type { EncodedOperation } from '../preencoded/operation.js';
import { readUtf8 } from '../wire/utf8.js';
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
  /** The proposer; empty and 0 if the entry names none. */
  user = '';
  authRevision = 0;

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
    const idEnd = varint.read64(data, varint.end + 1, length);
    if (idEnd < 0) return false;
    this.idLow = varint.low;
    this.idHigh = varint.high;
    const at = this.#readUser(data, idEnd);
    this.authRevision = 0;
    if (at === length) return true;
    if (at < 0 || data[at] !== RequestHeaderTag.authRevision) return false;
    this.authRevision = varint.read(data, at + 1, length);
    return this.authRevision >= 0 && varint.end === length;
  }

  /** @returns the end of the field, `at` if there is none, or -1 if it is invalid */
  #readUser(data: Uint8Array, at: number): number {
    if (at === data.length || data[at] !== RequestHeaderTag.username) {
      this.user = '';
      return at;
    }
    const end = contentEnd(data, at + 1, data.length);
    // Successive entries mostly have the same user.
    if (end < 0 || isAsciiOf(this.user, data, varint.end, end)) return end;
    try {
      this.user = readUtf8(data, varint.end, end);
      return end;
    } catch {
      // The full decoder reports it.
      return -1;
    }
  }
}

function isAsciiOf(text: string, data: Uint8Array, start: number, end: number): boolean {
  if (text.length !== end - start) return false;
  for (let i = 0; i < text.length; i++) {
    const byte = data[start + i]!;
    if (byte > 0x7f || byte !== text.charCodeAt(i)) return false;
  }
  return true;
}
