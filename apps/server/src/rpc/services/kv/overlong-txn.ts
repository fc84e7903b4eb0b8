import { BinaryReader } from '@kontiki/proto';

/** A shorter message takes little memory, whatever it contains. */
const MIN_BYTES = 64 * 1024;
const DELIMITED = 2;
/** Field numbers: the lists of a `TxnRequest`, and the nested transaction of a `RequestOp`. */
const [COMPARE, FAILURE, REQUEST_TXN] = [1, 3, 4];

/**
 * Shortens an encoded transaction that has more than `maxOps` items in a list, at any depth, to a part that is refused for
 * the same reason. Decoded, two bytes of such a list take fifty times the memory. Other messages are returned as they are.
 */
export function shortenOverlongTxn(message: Uint8Array, maxOps: number): Uint8Array {
  if (message.length < MIN_BYTES) return message;
  const reader = new BinaryReader(message);
  /** Calls `visit` within each field of the current message that may be a message itself, until it finds something. */
  const search = (visit: (field: number) => Uint8Array | undefined): Uint8Array | undefined => {
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if ((tag & 7) !== DELIMITED) {
        reader.skip(tag);
        continue;
      }
      const outer = reader.enter(reader.length());
      const found = visit(tag >>> 3);
      if (found !== undefined) return found;
      reader.pos = reader.end;
      reader.leave(outer);
    }
    return undefined;
  };
  const inOperation = (field: number): Uint8Array | undefined => (field === REQUEST_TXN ? searchTxn() : undefined);
  const searchTxn = (): Uint8Array | undefined => {
    const [start, counts] = [reader.pos, [0, 0, 0, 0]];
    return search((field) => {
      if (field > FAILURE) return undefined;
      if (++counts[field]! > maxOps) return message.subarray(start, reader.end);
      return field === COMPARE ? undefined : search(inOperation);
    });
  };
  try {
    return searchTxn() ?? message;
  } catch {
    // The decoder reports what is invalid.
    return message;
  }
}
