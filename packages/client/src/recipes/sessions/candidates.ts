import { toLatin1 } from '@kontiki/std';
import type { EtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Store } from '../../kv/store.js';
import { text } from '../../typed/codec.js';
import type { Range } from '../../values/key.js';
import { Entry, type KeyValue } from '../../values/key-value.js';

/** A key as {@link Candidates} reads it. If the value is not text, it is the error to throw when it is used. */
export type Read = KeyValue<string | EtcdError | undefined, Uint8Array>;

/**
 * The keys of all callers that hold or wait for the same thing: `<name>/<lease id in hexadecimal>`, attached to that
 * lease. This is how etcd's own client and `etcdctl` name them. Any other key below the name is a user's own: no caller
 * may wait for it.
 *
 * Waiting for fewer keys than etcd's client is safe beside it. If both create a key, the newer one waits in either
 * implementation.
 */
export class Candidates {
  /**
   * All keys below the name. As bytes: a user's own key need not be text. They must be read with their values: etcd 3.7
   * leaves out the lease otherwise.
   */
  readonly store: Store<string | EtcdError, never, Uint8Array>;
  readonly name: string;
  /** The parts of `store` that can have candidates. */
  readonly ranges: readonly Range[];
  readonly #kinds: readonly string[];

  /** @param kinds  if given, the keys are `<name>/<kind><lease id>` */
  constructor(space: Namespace, name: string, kinds: readonly string[] = ['']) {
    this.name = name;
    this.#kinds = kinds;
    // Readers do not wait for each other, and there can be many of them.
    const skipsReaders = kinds.includes('write/') && !kinds.includes('read/');
    this.ranges = skipsReaders ? [LEASE_IDS, { prefix: 'write/' }] : [{ prefix: '' }];
    const below = space.namespace(`${name}/`, { keys: 'bytes' });
    this.store = below.store<string | EtcdError, never>({ value: text, onInvalid: (_, error) => error });
  }

  has({ key, lease, version }: Pick<Read, 'key' | 'lease' | 'version'>): boolean {
    if (lease === undefined) return false;
    const suffix = toLatin1(key);
    return this.#kinds.some((kind) => {
      if (!suffix.startsWith(kind)) return false;
      const name = suffix.slice(kind.length);
      // etcd's client writes a candidate again with another lease when it resumes an election with a new session.
      return isNamedAfter(name, lease) || (version > 1 && LEASE_ID.test(name));
    });
  }

  /** The absolute key of a candidate. */
  keyOf({ key }: Pick<Read, 'key'>): string {
    return `${this.name}/${toLatin1(key)}`;
  }

  /** A candidate with its value. @throws EtcdError `INVALID_VALUE` if it is not text */
  toText(candidate: Read): KeyValue {
    const { value, modRevision, createRevision, version, lease } = candidate;
    if (typeof value === 'object') throw value;
    return new Entry(this.keyOf(candidate), value ?? '', modRevision, createRevision, version, lease);
  }

  /**
   * Finds the first candidate of a sorted range. Usually that is the first key; more keys are read only if it is a
   * user's own.
   *
   * @param read  reads the first `limit` keys
   */
  async first<Result extends { readonly kvs: readonly Read[]; readonly more: boolean }>(
    read: (limit: number) => Promise<Result>,
  ): Promise<{ readonly range: Result; readonly candidate: Read | undefined }> {
    for (let limit = 1; ; limit *= 32) {
      const range = await read(limit);
      const candidate = range.kvs.find((kv) => this.has(kv));
      if (candidate !== undefined || !range.more) return { range, candidate };
    }
  }
}

/** The kinds of keys of locks and semaphores, readers and writers. Those of one name exclude each other. */
export const ALL_LOCKS: readonly string[] = ['', 'read/', 'write/'];

/** Contains all keys that begin with a lease id. */
const LEASE_IDS: Range = { start: '-', end: 'g' };

/** The end of a candidate's key; see {@link candidateKey}. */
const LEASE_ID = /^-?[1-9a-f][\da-f]{0,15}(?:-\d+)?$/;

/** The key of a session in a queue. @param n  counts the keys of one lease below `name`, from 1 */
export function candidateKey(name: string, lease: bigint, n: number): string {
  const first = `${name}/${lease.toString(16)}`;
  return n === 1 ? first : `${first}-${n}`;
}

function isNamedAfter(name: string, lease: bigint): boolean {
  // etcd's client prints negative ids with a sign. Earlier versions of this package did not.
  return [lease, BigInt.asUintN(64, lease)].some((id) => {
    const hex = id.toString(16);
    return name.startsWith(hex) && /^(?:-\d+)?$/.test(name.slice(hex.length));
  });
}
