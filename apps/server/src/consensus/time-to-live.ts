import { rpc } from '@kontiki/proto';
import { putLatin1, varintSize, writeVarint } from '@kontiki/std';

const KEYS_TAG = (5 << 3) | 2;
const MAX_PREFIX_BYTES = 6;

/** Bytes, or a latin1 string. */
type Part = Uint8Array | string;

export interface TimeToLiveResponse extends Omit<rpc.LeaseTimeToLiveResponse, 'keys'> {
  readonly keys: readonly Part[];
}

/** Encodes a response as it is read, without a copy of its keys: a lease can have all keys of the store. */
export class TimeToLiveEncoder {
  readonly byteLength: number;
  readonly #parts: Iterator<Part, void>;
  #part: Part | undefined;
  /** What was read of the part. */
  #offset = 0;

  /** @param tag  makes it a field of another message */
  constructor({ keys, ...fields }: TimeToLiveResponse, tag?: number) {
    const encoded = rpc.LeaseTimeToLiveResponse.encode({ ...fields, keys: [] }).finish();
    const length = keys.reduce((sum, key) => sum + 1 + varintSize(key.length) + key.length, encoded.length);
    const prefix = tag === undefined ? '' : prefixOf(tag, length, new Uint8Array(MAX_PREFIX_BYTES));
    this.byteLength = prefix.length + length;
    this.#part = prefix;
    this.#parts = partsOf(encoded, keys);
  }

  /** Fills `into` with the next bytes. @returns their number, which is smaller only at the end */
  read(into: Uint8Array): number {
    let at = 0;
    while (this.#part !== undefined && at < into.length) {
      const [part, start] = [this.#part, this.#offset];
      this.#offset = Math.min(part.length, start + into.length - at);
      if (typeof part === 'string') putLatin1(into, at, part.slice(start, this.#offset));
      else into.set(part.subarray(start, this.#offset), at);
      at += this.#offset - start;
      if (this.#offset === part.length) [this.#part, this.#offset] = [this.#parts.next().value ?? undefined, 0];
    }
    return at;
  }

  /** @returns the next bytes; none at the end */
  take(maxBytes: number): Uint8Array {
    const chunk = new Uint8Array(Math.min(maxBytes, this.byteLength));
    return chunk.subarray(0, this.read(chunk));
  }
}

/** Each part is valid until the next one is taken. */
function* partsOf(head: Uint8Array, keys: readonly Part[]): Generator<Part, void> {
  const buffer = new Uint8Array(MAX_PREFIX_BYTES);
  yield head;
  for (const key of keys) {
    yield prefixOf(KEYS_TAG, key.length, buffer);
    yield key;
  }
}

function prefixOf(tag: number, length: number, buffer: Uint8Array): Uint8Array {
  return buffer.subarray(0, writeVarint(buffer, writeVarint(buffer, 0, tag), length));
}
