import { createHash, hash, randomBytes } from 'node:crypto';

/** The SHA-256 and the length of a stream. */
export class Checksum {
  readonly #hash = createHash('sha256');
  bytes = 0;

  add(chunk: Uint8Array): void {
    this.#hash.update(chunk);
    this.bytes += chunk.length;
  }

  async *of(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of chunks) {
      this.add(chunk);
      yield chunk;
    }
  }

  /** Ends the stream. */
  hex(): string {
    return this.#hash.digest('hex');
  }
}

export function sha256Hex(data: string | Uint8Array): string {
  return hash('sha256', data, 'hex');
}

/** The fingerprint of users and roles, given as the rows of their tables. */
export function hashUsers(isAuthEnabled: boolean, authRevision: number, users: unknown, roles: unknown): string {
  return sha256Hex(JSON.stringify([isAuthEnabled, authRevision, users, roles]));
}

/** For names of files that no other process chooses. */
export function uniqueName(): string {
  return randomBytes(4).toString('hex');
}

const WORDS = 8;

/** Of an encoded `mvccpb.KeyValue`, for {@link KeyDigest.remove}. */
export function hashVersion(version: Uint8Array): string {
  return hash('sha256', version, 'binary');
}

/**
 * Identifies a set of keys with their values, revisions and leases, and follows its changes: the sum of the SHA-256 of
 * each encoded `mvccpb.KeyValue`.
 */
export class KeyDigest {
  readonly #sum = new Uint32Array(WORDS);

  add(version: Uint8Array): void {
    this.#change(hashVersion(version), 1);
  }

  remove(versionHash: string): void {
    this.#change(versionHash, -1);
  }

  /**
   * What may be published. The difference of two sums would let anybody test guesses of the one value that has changed;
   * with their hashes that takes a guess of all keys and values.
   */
  get fingerprint(): string {
    return sha256Hex(this.#sum.join());
  }

  #change(bytes: string, sign: number): void {
    for (let word = 0; word < WORDS; word++) {
      let value = 0;
      for (let at = 4 * word; at < 4 * word + 4; at++) value = (value << 8) | bytes.charCodeAt(at);
      this.#sum[word]! += sign * value;
    }
  }
}
