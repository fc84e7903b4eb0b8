import { createHash, hash as hashOnce } from 'node:crypto';

export function sha256(): Sha256 {
  const hash = createHash('sha256');
  return { update: (bytes) => void hash.update(bytes), digest: () => hash.digest() };
}

/** The SHA-256 of a few bytes, with one character for each of its bytes: that allocates nothing outside of V8's heap. */
export function sha256Latin1(bytes: Uint8Array): string {
  return hashOnce('sha256', bytes, 'binary');
}

/** For the ids of members and clusters, which etcd derives with it. */
export function sha1(bytes: Uint8Array): Uint8Array {
  return hashOnce('sha1', bytes, 'buffer');
}

/** An incremental SHA-256. */
export interface Sha256 {
  update(bytes: Uint8Array): void;
  digest(): Uint8Array;
}
