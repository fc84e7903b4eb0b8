import { RpcError } from '@kontiki/daemon/grpc';
import { election, type rpc } from '@kontiki/proto';
import type { LargeResponse, MeasuredSource } from '../../../reads/large-response.js';

/** A field's tag and a length or number below 128: the beginning of a header, or the count of one key. */
const SHORT_FIELD_BYTES = 2;

/**
 * Makes a `LeaderResponse` of a `RangeResponse` with one key, as it is read. Their entries have the same field number,
 * so only the header is replaced, and the count at the end is dropped.
 * @throws RpcError, as does `read`
 */
export async function leaderSource(header: rpc.ResponseHeader, range: LargeResponse): Promise<MeasuredSource> {
  const fill = async (into: Uint8Array): Promise<Uint8Array> => {
    const result = await range.readWhole(into);
    if (!(result instanceof Uint8Array)) throw new RpcError(result.code, result.details);
    return result;
  };
  const [, headerBytes] = await fill(new Uint8Array(SHORT_FIELD_BYTES));
  await fill(new Uint8Array(headerBytes!));
  let head: Uint8Array = election.LeaderResponse.encode({ header, kv: undefined }).finish();
  let entryBytes = range.byteLength - headerBytes! - 2 * SHORT_FIELD_BYTES;
  const byteLength = head.length + entryBytes;
  return {
    byteLength,
    reopen() {
      let source: Promise<MeasuredSource> | undefined;
      return {
        byteLength,
        read: async (into) => (await (source ??= leaderSource(header, range.preview()!))).read(into),
      };
    },
    async read(into) {
      const start = Math.min(head.length, into.length);
      into.set(head.subarray(0, start));
      head = head.subarray(start);
      const { length } = await fill(into.subarray(start, start + entryBytes));
      entryBytes -= length;
      // The range ends, and releases its revision, when its last byte is read.
      if (length > 0 && entryBytes === 0) await fill(new Uint8Array(SHORT_FIELD_BYTES));
      return start + length;
    },
  };
}
