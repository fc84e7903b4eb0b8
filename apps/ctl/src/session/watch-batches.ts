/*
 * Decodes watch responses while they arrive, because one revision can change the whole database.
 *
 * The option `fragment` of a watch would not do: the time that etcd needs for a fragment grows with the square of its
 * events, which is minutes for a delete of 100,000 small keys.
 */
import { rpc } from '@kontiki/proto';
import { VARINT_TRUNCATED, VarintReader } from '@kontiki/std';

/** A longer response is decoded in batches of about this size. */
const BATCH_BYTES = 256 * 1024;
const LENGTH_DELIMITED = 2;

/**
 * Yields each response in one or more pieces. `isEnd` marks the last one.
 * @param parts  of the encoded responses; an empty part ends each response
 */
export async function* decodeInBatches(
  parts: AsyncIterable<Uint8Array>,
  batchBytes: number = BATCH_BYTES,
): AsyncGenerator<{ readonly response: rpc.WatchResponse; readonly isEnd: boolean }, void, undefined> {
  let held: Uint8Array[] = [];
  let heldBytes = 0;
  let neededBytes = batchBytes;
  for await (const part of parts) {
    const isEnd = part.length === 0;
    if (!isEnd) held.push(part);
    heldBytes += part.length;
    if (!isEnd && heldBytes < neededBytes) continue;
    const bytes = held.length === 1 ? held[0]! : Buffer.concat(held);
    const { end, nextEnd } = isEnd ? { end: bytes.length, nextEnd: 0 } : wholeFields(bytes);
    [held, heldBytes] = [end < bytes.length ? [bytes.subarray(end)] : [], bytes.length - end];
    neededBytes = Math.max(batchBytes, nextEnd - end);
    // Any sequence of whole fields is a message.
    yield { response: rpc.WatchResponse.decode(bytes.subarray(0, end)), isEnd };
  }
}

/** @returns where the complete fields of a watch response end, and where the next one does if that is known */
function wholeFields(bytes: Uint8Array): { readonly end: number; readonly nextEnd: number } {
  const varint = new VarintReader();
  for (let end = 0; ;) {
    const tag = varint.read(bytes, end, bytes.length);
    let nextEnd = tag < 0 ? tag : varint.read64(bytes, varint.end, bytes.length);
    if (nextEnd === VARINT_TRUNCATED) return { end, nextEnd: end };
    if (nextEnd < 0) throw new Error('the member has sent an invalid watch response');
    if ((tag & 7) === LENGTH_DELIMITED) nextEnd += varint.low;
    if (nextEnd > bytes.length) return { end, nextEnd };
    end = nextEnd;
  }
}
