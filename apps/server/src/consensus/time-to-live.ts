import { rpc } from '@kontiki/proto';
import { varintSize, writeVarint } from '@kontiki/std';

const KEYS_TAG = (5 << 3) | 2;

/** A response whose keys can be iterated more than once, and need not all be in memory. */
export interface TimeToLiveResponse extends Omit<rpc.LeaseTimeToLiveResponse, 'keys'> {
  readonly keys: Iterable<Uint8Array>;
}

/**
 * Encodes it into one buffer of its length: a lease can have all keys of the store.
 * @param tag  makes it a field of another message
 */
export function encodeTimeToLive({ keys, ...fields }: TimeToLiveResponse, tag?: number): Uint8Array {
  const head = rpc.LeaseTimeToLiveResponse.encode({ ...fields, keys: [] }).finish();
  let length = head.length;
  for (const key of keys) length += 1 + varintSize(key.length) + key.length;
  const bytes = new Uint8Array(length + (tag === undefined ? 0 : varintSize(tag) + varintSize(length)));
  let at = tag === undefined ? 0 : writeVarint(bytes, writeVarint(bytes, 0, tag), length);
  bytes.set(head, at);
  at += head.length;
  for (const key of keys) {
    bytes[at] = KEYS_TAG;
    at = writeVarint(bytes, at + 1, key.length);
    bytes.set(key, at);
    at += key.length;
  }
  return bytes;
}
