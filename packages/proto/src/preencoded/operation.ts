/**
 * Log entries of puts, deletes and transactions, encoded without copying the request into a message. The
 * bytes are those of an `InternalRaftRequest` with one operation, as the client encoded it, and a header with an id
 * only.
 *
 * ```text
 * 22 | 2a | 32   <length> <put, deleteRange or txn>     a2 06   <length> 08 <id>
 * ```
 */
import { MAX_VARINT_BYTES, writeVarint, writeVarint64 } from '@kontiki/std';
import { InternalRaftRequestTag, RequestHeaderTag } from '../gen/tags.js';
import { putBytesField } from './fields.js';

export type EncodedOperation = 'put' | 'deleteRange' | 'txn';

const TAGS = {
  put: InternalRaftRequestTag.put,
  deleteRange: InternalRaftRequestTag.deleteRange,
  txn: InternalRaftRequestTag.txn,
} as const;

/** Tag and length of the request, tag and length of the header, and the tag of the id with its value. */
const MAX_OVERHEAD_BYTES = 1 + 5 + 2 + 1 + 1 + MAX_VARINT_BYTES;

/** The room that {@link writeOperation} needs at most. */
export function maxEntryBytes(bodyBytes: number): number {
  return MAX_OVERHEAD_BYTES + bodyBytes;
}

/**
 * Writes an entry to `target`.
 * @param body   the encoded request
 * @param idLow  lower 32 bits of the id, unsigned; `idHigh` has the upper ones
 * @returns the end offset
 */
export function writeOperation(
  target: Uint8Array,
  start: number,
  operation: EncodedOperation,
  body: Uint8Array,
  idLow: number,
  idHigh: number,
): number {
  const lengthAt = writeVarint(
    target,
    putBytesField(target, start, TAGS[operation], body),
    InternalRaftRequestTag.header,
  );
  target[lengthAt + 1] = RequestHeaderTag.ID;
  const end = writeVarint64(target, lengthAt + 2, idLow, idHigh);
  // A header with an id only is short enough for a length of one byte.
  target[lengthAt] = end - lengthAt - 1;
  return end;
}

/**
 * Encodes an entry with a full header, which contains the identity of the caller. `OperationView` does not read
 * this form.
 * @param header  an encoded `RequestHeader`
 */
export function encodeOperationWithHeader(
  operation: EncodedOperation,
  body: Uint8Array,
  header: Uint8Array,
): Uint8Array {
  const entry = new Uint8Array(MAX_OVERHEAD_BYTES + body.length + header.length);
  let at = putBytesField(entry, 0, TAGS[operation], body);
  at = writeVarint(entry, at, InternalRaftRequestTag.header);
  at = writeVarint(entry, at, header.length);
  entry.set(header, at);
  return entry.subarray(0, at + header.length);
}
