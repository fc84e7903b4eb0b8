/**
 * Log entries of puts, deletes and transactions, encoded and decoded without copying the request into a message. The
 * bytes are those of an `InternalRaftRequest` with one operation, as the client encoded it, and a header with an id
 * only.
 *
 * ```text
 * 22 | 2a | 32   <length> <put, deleteRange or txn>     a2 06   <length> 08 <id>
 * ```
 */

export type EncodedOperation = 'put' | 'deleteRange' | 'txn';

const PUT = 0x22;
const DELETE_RANGE = 0x2a;
const TXN = 0x32;
const TAGS = { put: PUT, deleteRange: DELETE_RANGE, txn: TXN } as const;

/** The two bytes of the tag of the header, field 100. */
const HEADER_LOW = 0xa2;
const HEADER_HIGH = 0x06;
const ID = 0x08;

/** Two tags, two lengths and the id. */
const MAX_OVERHEAD_BYTES = 1 + 5 + 2 + 1 + 1 + 10;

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
  target[start] = TAGS[operation];
  let at = writeLength(target, start + 1, body.length);
  target.set(body, at);
  at += body.length;
  target[at] = HEADER_LOW;
  target[at + 1] = HEADER_HIGH;
  target[at + 3] = ID;
  const end = writeId(target, at + 4, idLow, idHigh);
  target[at + 2] = end - at - 3;
  return end;
}

/**
 * Encodes an entry with a full header, which contains the identity of the caller. {@link OperationEntry} does not read
 * this form.
 * @param header  an encoded `RequestHeader`
 */
export function encodeOperationWithHeader(
  operation: EncodedOperation,
  body: Uint8Array,
  header: Uint8Array,
): Uint8Array {
  const entry = new Uint8Array(MAX_OVERHEAD_BYTES + body.length + header.length);
  entry[0] = TAGS[operation];
  let at = writeLength(entry, 1, body.length);
  entry.set(body, at);
  at += body.length;
  entry[at++] = HEADER_LOW;
  entry[at++] = HEADER_HIGH;
  at = writeLength(entry, at, header.length);
  entry.set(header, at);
  return entry.subarray(0, at + header.length);
}

/** Fields of an encoded entry. Reused: each {@link read} overwrites them. */
export class OperationEntry {
  operation: EncodedOperation = 'put';
  /** The encoded request is at `[start, end)` of the entry. */
  start = 0;
  end = 0;
  /** Lower and upper 32 bits of the id, unsigned. */
  idLow = 0;
  idHigh = 0;

  /** @returns false if the entry has another form, which may still contain the same operations */
  read(data: Uint8Array): boolean {
    const tag = data[0];
    if (tag === PUT) this.operation = 'put';
    else if (tag === TXN) this.operation = 'txn';
    else if (tag === DELETE_RANGE) this.operation = 'deleteRange';
    else return false;
    let at = 1;
    let length = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = data[at++];
      if (byte === undefined || shift > 21) return false;
      length |= (byte & 0x7f) << shift;
      if (byte < 0x80) break;
    }
    const end = at + length;
    // Reading beyond the end yields `undefined`, which is not equal to any tag.
    if (data[end] !== HEADER_LOW || data[end + 1] !== HEADER_HIGH || data[end + 3] !== ID) return false;
    this.start = at;
    this.end = end;
    return data.length === end + 3 + data[end + 2]! && this.#readId(data, end + 4);
  }

  /** @returns false unless there is a varint that ends with the data */
  #readId(data: Uint8Array, start: number): boolean {
    const count = data.length - start;
    if (count < 1 || count > 10) return false;
    let [low, high] = [0, 0];
    for (let i = 0; i < count; i++) {
      const byte = data[start + i]!;
      if (byte >= 0x80 === (i === count - 1)) return false;
      const bits = byte & 0x7f;
      const shift = 7 * i;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= bits << 28;
        high |= bits >>> 4;
      } else high |= bits << (shift - 32);
    }
    this.idLow = low >>> 0;
    this.idHigh = high >>> 0;
    return true;
  }
}

function writeLength(target: Uint8Array, start: number, value: number): number {
  let at = start;
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) target[at++] = (rest & 0x7f) | 0x80;
  target[at++] = rest;
  return at;
}

function writeId(target: Uint8Array, start: number, low: number, high: number): number {
  let [at, lower, upper] = [start, low, high];
  while (upper > 0 || lower > 0x7f) {
    target[at++] = (lower & 0x7f) | 0x80;
    lower = ((lower >>> 7) | (upper << 25)) >>> 0;
    upper >>>= 7;
  }
  target[at++] = lower;
  return at;
}
