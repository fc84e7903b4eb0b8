/*
 * Locks and elections have the same keys as those of etcd's client libraries, so both can be used together. A candidate
 * is the key `<name>/<lease>` with that lease, in lower-case hexadecimal. The candidate with the lowest create revision
 * holds the lock or leads. New candidates have higher create revisions, so the oldest candidate stays the oldest until
 * its key is deleted.
 */

import { RpcError } from '@kontiki/daemon/grpc';
import { errors, type kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { DelegatedCalls } from './delegated-calls.js';

const { range } = rpc.KVDefinition.methods;

/** Keys per request. */
const PAGE_KEYS = 1000;
/** A lease id as Go formats it; it can be negative. */
const LEASE_ID = /^-?[1-9a-f][0-9a-f]{0,15}$/;
/** Suffix by which `@kontiki/client` distinguishes several candidates with one lease: `-2`, `-3`. */
const COUNTER = /(?<=[0-9a-f])-\d+$/;

/** All candidates at one revision, the oldest first, without values. */
export interface CandidateList {
  readonly header: rpc.ResponseHeader;
  readonly candidates: readonly kv.KeyValue[];
}

/** The leader at the revision in the header; `kv` is `undefined` if there is none. */
export interface Leader {
  readonly header: rpc.ResponseHeader;
  readonly kv: kv.KeyValue | undefined;
}

/** The candidates below the name of a lock or an election. */
export class Candidates {
  readonly name: Uint8Array;
  /** All keys below the name, including those that are not candidates. */
  readonly range: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array };
  /** Request for the first page of keys. Unlike etcd 3.7, this server returns leases with `keysOnly`. */
  readonly firstPage: Partial<rpc.RangeRequest>;
  readonly #calls: DelegatedCalls;

  constructor(calls: DelegatedCalls, name: Uint8Array) {
    const text = toLatin1(name);
    this.name = name;
    this.range = { key: fromLatin1(`${text}/`), rangeEnd: fromLatin1(`${text}0`) };
    this.firstPage = { ...this.range, limit: PAGE_KEYS, keysOnly: true };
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

  async list(): Promise<CandidateList> {
    for (;;) {
      const page = await this.#calls.ask(range, this.firstPage);
      const list = await this.complete(page.header!, page);
      if (list !== undefined) return list;
    }
  }

  /**
   * Reads the pages after the first one at the same revision.
   * @param header  of the response that contained the first page
   * @returns undefined if the revision has been compacted
   */
  async complete(header: rpc.ResponseHeader, first: rpc.RangeResponse): Promise<CandidateList | undefined> {
    const candidates: kv.KeyValue[] = [];
    for (let page: rpc.RangeResponse | undefined = first; page !== undefined; ) {
      candidates.push(...page.kvs.filter((each) => this.includes(each)));
      if (!page.more) {
        candidates.sort((a, b) => a.createRevision - b.createRevision);
        return { header, candidates };
      }
      const key = fromLatin1(`${toLatin1(page.kvs.at(-1)!.key)}\0`);
      page = await this.#readAt(header.revision, { ...this.firstPage, key });
    }
    return undefined;
  }

  async leader(): Promise<Leader> {
    for (;;) {
      const { header, candidates } = await this.list();
      const [oldest] = candidates;
      if (oldest === undefined) return { header, kv: undefined };
      const found = await this.#readAt(header.revision, { key: oldest.key });
      if (found !== undefined) return { header, kv: found.kvs[0] };
    }
  }

  /** Reads at a revision that this member has applied. @returns undefined if it has been compacted */
  async #readAt(revision: number, request: Partial<rpc.RangeRequest>): Promise<rpc.RangeResponse | undefined> {
    try {
      return await this.#calls.ask(range, { ...request, revision, serializable: true });
    } catch (error) {
      if (error instanceof RpcError && error.message === errors.etcdErrors.Compacted.message) return undefined;
      throw error;
    }
  }
}
