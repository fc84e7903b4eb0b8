import { EntryType } from '../gen/raft.js';
import { EntryTag } from '../gen/tags.js';
import { contentEnd, varint } from './view.js';

/**
 * An encoded raftpb.Entry as etcd and Kontiki write it: type, term, index, and data unless it is empty. Entries are most
 * of the traffic between members, and a start reads up to a million. Each {@link read} overwrites the fields.
 */
export class EntryView {
  type: EntryType = EntryType.EntryNormal;
  term = 0;
  index = 0;
  /** The offset of the data, which ends with the entry. */
  dataStart = 0;

  /** @returns false for another order, other fields, an unknown type or invalid bytes: use the full decoder then */
  read(bytes: Uint8Array, start: number, end: number): boolean {
    const type = numberField(bytes, start, end, EntryTag.Type);
    if (type < 0 || type > EntryType.EntryConfChangeV2) return false;
    this.type = type as EntryType;
    this.term = numberField(bytes, varint.end, end, EntryTag.Term);
    if (this.term < 0) return false;
    this.index = numberField(bytes, varint.end, end, EntryTag.Index);
    if (this.index < 0) return false;
    const at = varint.end;
    if (at < end && (bytes[at] !== EntryTag.Data || contentEnd(bytes, at + 1, end) !== end)) return false;
    this.dataStart = varint.end;
    return true;
  }
}

/** @returns a negative number unless there is a field with this tag at `at` */
function numberField(bytes: Uint8Array, at: number, end: number, tag: number): number {
  return bytes[at] === tag ? varint.read(bytes, at + 1, end) : -1;
}
