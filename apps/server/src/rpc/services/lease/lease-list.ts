import { rpc } from '@kontiki/proto';
import { bigVarintSize, writeBigVarint } from '@kontiki/std';

const LEASES_TAG = (2 << 3) | 2;
const ID_TAG = 1 << 3;

/** Encodes a LeaseLeasesResponse without an object for each lease. No id is 0. */
export function encodeLeaseList(header: rpc.ResponseHeader, ids: BigInt64Array): Uint8Array {
  const head = rpc.LeaseLeasesResponse.encode({ header, leases: [] }).finish();
  const bytes = new Uint8Array(ids.reduce((length, id) => length + 3 + bigVarintSize(id), head.length));
  bytes.set(head);
  let at = head.length;
  for (const id of ids) {
    bytes[at] = LEASES_TAG;
    bytes[at + 1] = 1 + bigVarintSize(id);
    bytes[at + 2] = ID_TAG;
    at = writeBigVarint(bytes, at + 3, id);
  }
  return bytes;
}
