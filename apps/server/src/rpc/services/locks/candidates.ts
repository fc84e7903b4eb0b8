/*
 * Locks and elections have the same keys as those of etcd's client libraries, so both can be used together. A candidate
 * is the key `<name>/<lease>` with that lease, in lower-case hexadecimal. The candidate with the lowest create revision
 * holds the lock or leads. New candidates have higher create revisions, so the oldest candidate stays the oldest until
 * its key is deleted.
 */

import { RpcError } from '@kontiki/daemon/grpc';
import { errors, type kv, rpc } from '@kontiki/proto';
import { compare, copy, fromLatin1, toLatin1 } from '@kontiki/std';
import type { LargeResponse } from '../../../reads/large-response.js';
import type { DelegatedCalls } from './delegated-calls.js';

const { range } = rpc.KVDefinition.methods;

/** Number of keys in the first page. It suffices unless most of those keys are not candidates. */
const SORTED_KEYS = 8;
/** Keys per request, if all are read. */
const PAGE_KEYS = 1000;
/** A lease id as Go formats it; it can be negative. */
const LEASE_ID = /^-?[1-9a-f][0-9a-f]{0,15}$/;
/** Suffix by which `@kontiki/client` distinguishes several candidates with one lease: `-2`, `-3`. */
const COUNTER = /(?<=[0-9a-f])-\d+$/;

export type Created = Pick<kv.KeyValue, 'key' | 'createRevision'>;

/** Of one candidate, at the revision in the header. Those that wait keep no more, since they can be many. */
export interface Place {
  readonly header: rpc.ResponseHeader;
  readonly exists: boolean;
  /** The key of the next older candidate. */
  readonly ahead: Uint8Array | undefined;
}

/** The leader at the revision in the header, without its value; `kv` is `undefined` if there is none. */
export interface Leader {
  readonly header: rpc.ResponseHeader;
  readonly kv: kv.KeyValue | undefined;
}

/** The candidates below the name of a lock or an election. */
export class Candidates {
  readonly name: Uint8Array;
  /** All keys below the name, including those that are not candidates. */
  readonly range: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array };
  readonly #calls: DelegatedCalls;

  constructor(calls: DelegatedCalls, name: Uint8Array) {
    const text = toLatin1(name);
    this.name = name;
    this.range = { key: fromLatin1(`${text}/`), rangeEnd: fromLatin1(`${text}0`) };
    this.#calls = calls;
  }

  keyOf(lease: bigint): Uint8Array {
    return fromLatin1(`${toLatin1(this.name)}/${lease.toString(16)}`);
  }

  /**
   * Whether a key below the name is a candidate. There may be other keys, such as `jobs/last-run` below an election
   * `jobs`, which are ignored. The lease of a candidate can differ from that in its key only if the key was updated:
   * etcd's client does that when it resumes an election with a new session.
   */
  includes({ key, lease, version }: kv.KeyValue): boolean {
    if (lease === 0n) return false;
    const id = toLatin1(key.subarray(this.name.length + 1)).replace(COUNTER, '');
    // Earlier versions of `@kontiki/client` wrote negative leases as unsigned numbers.
    const isOwn = id === lease.toString(16) || id === BigInt.asUintN(64, lease).toString(16);
    return isOwn || (version > 1 && LEASE_ID.test(id));
  }

  /** Request for the newest keys, up to a create revision if that is not 0. */
  newest(maxCreateRevision = 0): Partial<rpc.RangeRequest> {
    return { ...this.#byAge(rpc.RangeRequest_SortOrder.DESCEND), maxCreateRevision };
  }

  /** @param page  the response to {@link newest}. @returns undefined if it has too few keys to tell */
  placeIn(header: rpc.ResponseHeader, page: rpc.RangeResponse, own: Created): Place | undefined {
    const place = this.#place(header, wholeRevisionsOf(page), own);
    if (!page.more) return place;
    const isKnown = place.exists ? place.ahead !== undefined : page.kvs.at(-1)!.createRevision < own.createRevision;
    return isKnown ? place : undefined;
  }

  async placeOf(own: Created): Promise<Place> {
    const page = await this.#calls.ask(range, this.newest(own.createRevision));
    const place = this.placeIn(page.header!, page, own);
    if (place !== undefined) return place;
    const { header, kept } = await this.#scan((sorted) => sorted.filter((each) => byAge(each, own) <= 0).slice(-2));
    return this.#place(header, kept, own);
  }

  async leader(): Promise<Leader> {
    const page = await this.#calls.ask(range, this.#byAge(rpc.RangeRequest_SortOrder.ASCEND));
    const [oldest] = this.#sorted(wholeRevisionsOf(page));
    if (oldest !== undefined || !page.more) return { header: page.header!, kv: oldest };
    const { header, kept } = await this.#scan((sorted) => sorted.slice(0, 1));
    return { header, kv: kept[0] };
  }

  /** Reads a key that exists at that revision. @returns undefined if the revision has been compacted */
  read(key: Uint8Array, revision: number): Promise<rpc.RangeResponse | LargeResponse | undefined> {
    return unlessCompacted(this.#calls.askUnread(range, { key, revision, serializable: true }));
  }

  /** Unlike etcd 3.7, this server returns leases with `keysOnly`. */
  #byAge(sortOrder: rpc.RangeRequest['sortOrder']): Partial<rpc.RangeRequest> {
    const sortTarget = rpc.RangeRequest_SortTarget.CREATE;
    return { ...this.range, limit: SORTED_KEYS, keysOnly: true, sortTarget, sortOrder };
  }

  /** The candidates among these keys, the oldest first. */
  #sorted(kvs: readonly kv.KeyValue[]): kv.KeyValue[] {
    return kvs.filter((each) => this.includes(each)).sort(byAge);
  }

  #place(header: rpc.ResponseHeader, kvs: readonly kv.KeyValue[], own: Created): Place {
    const sorted = this.#sorted(kvs);
    const position = sorted.findIndex((each) => byAge(each, own) === 0);
    const ahead = sorted[position - 1];
    return { header, exists: position >= 0, ahead: ahead && copy(ahead.key) };
  }

  /**
   * Reads all keys at one revision, in pages.
   * @param select  gets the candidates of a page and those that it has selected before, the oldest first
   */
  async #scan(
    select: (sorted: readonly kv.KeyValue[]) => readonly kv.KeyValue[],
  ): Promise<{ readonly header: rpc.ResponseHeader; readonly kept: readonly kv.KeyValue[] }> {
    const request = { ...this.range, limit: PAGE_KEYS, keysOnly: true };
    for (;;) {
      let page: rpc.RangeResponse | undefined = await this.#calls.ask(range, request);
      const header = page.header!;
      for (let kept: readonly kv.KeyValue[] = []; page !== undefined;) {
        kept = select(this.#sorted([...kept, ...page.kvs]));
        if (!page.more) return { header, kept };
        const key = fromLatin1(`${toLatin1(page.kvs.at(-1)!.key)}\0`);
        const next = { ...request, key, revision: header.revision, serializable: true };
        page = await unlessCompacted(this.#calls.ask(range, next));
      }
    }
  }
}

async function unlessCompacted<T>(response: Promise<T>): Promise<T | undefined> {
  try {
    return await response;
  } catch (error) {
    if (error instanceof RpcError && error.message === errors.etcdErrors.Compacted.message) return undefined;
    throw error;
  }
}

/** Keys of one transaction are in the order of their bytes. */
function byAge(a: Created, b: Created): number {
  return a.createRevision - b.createRevision || compare(a.key, b.key);
}

/** The limit of a sorted page may have cut the keys of its last create revision. */
function wholeRevisionsOf({ kvs, more }: rpc.RangeResponse): readonly kv.KeyValue[] {
  return more ? kvs.filter(({ createRevision }) => createRevision !== kvs.at(-1)!.createRevision) : kvs;
}
