import { toLatin1 } from '@kontiki/std';
import { EtcdError } from '../errors.js';
import type { WireRange } from '../values/key.js';
import type { FilterOptions, Sort } from '../wire/range-request.js';

/** Sorting, filters and limit of a list. */
export interface ListQuery extends FilterOptions {
  readonly sort?: Sort | undefined;
  /** Maximum number of keys in all pages. */
  readonly limit?: number | undefined;
}

/** The next request. */
export interface PageRequest extends FilterOptions {
  readonly span: WireRange;
  readonly limit: number;
}

/** Properties of a key that are needed for paging. */
interface Listed {
  readonly modRevision: number;
  readonly createRevision: number;
}

/**
 * Splits a list into pages, without duplicate or missing keys if all pages are read at one revision.
 *
 * Sorted by key, a page starts after the last key. Sorted by revision, it starts at the last revision, which several
 * keys may share, so keys that were seen already are dropped. Lists sorted by version or value cannot be split.
 */
export class Paging {
  readonly #query: ListQuery;
  readonly #pageSize: number;
  #span: WireRange;
  #filters: FilterOptions;
  /** Keys that are still wanted. */
  #remaining: number;
  /** For lists sorted by revision: the last one, and the keys seen at it. */
  #lastRevision = 0;
  #seen: Set<string> = new Set();
  #isDone = false;

  /** @throws EtcdError `INVALID_ARGUMENT` for a page size if the order does not allow pages */
  constructor(span: WireRange, query: ListQuery, pageSize: number | undefined) {
    const by = query.sort?.[0] ?? 'key';
    const isPaged = by === 'key' || by === 'mod' || by === 'create';
    if (pageSize !== undefined && !isPaged) {
      throw new EtcdError('INVALID_ARGUMENT', `a list sorted by ${by} comes in one piece: leave out pageSize`);
    }
    this.#query = query;
    this.#pageSize = isPaged ? (pageSize ?? PAGE_SIZE) : Number.POSITIVE_INFINITY;
    this.#span = span;
    this.#filters = query;
    this.#remaining = query.limit || Number.POSITIVE_INFINITY;
  }

  /** @returns `undefined` after the last page */
  next(): PageRequest | undefined {
    if (this.#isDone) return undefined;
    const limit = Math.min(this.#remaining, this.#pageSize) + this.#seen.size;
    const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = this.#filters;
    const filters: FilterOptions = { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision };
    return { ...filters, span: this.#span, limit: limit === Number.POSITIVE_INFINITY ? 0 : limit };
  }

  /**
   * Processes the response to the latest request.
   *
   * @param keyOf  returns the key as on the wire
   * @param more   whether the server has omitted keys
   * @returns the keys that are new
   */
  received<T extends Listed>(kvs: readonly T[], keyOf: (kv: T) => Uint8Array, more: boolean): readonly T[] {
    const [by, order] = this.#query.sort ?? ['key', 'asc'];
    const last = kvs.at(-1);
    const unseen = this.#seen.size === 0 ? kvs : kvs.filter((kv) => !this.#seen.has(toLatin1(keyOf(kv))));
    // The request allowed for the keys seen before, which need not be the first ones.
    const unseenKvs = unseen.length > this.#remaining ? unseen.slice(0, this.#remaining) : unseen;
    this.#remaining -= unseenKvs.length;
    this.#isDone = !more || last === undefined || this.#remaining <= 0;
    if (this.#isDone || last === undefined) return unseenKvs;
    const isUp = order === 'asc';
    if (by === 'key') {
      const key = keyOf(last);
      const { end } = this.#span;
      this.#span = isUp ? { key: successor(key), end } : { key: this.#span.key, end: key };
      return unseenKvs;
    }
    const field = by === 'mod' ? 'modRevision' : 'createRevision';
    const revision = last[field];
    if (revision !== this.#lastRevision) this.#seen = new Set();
    this.#lastRevision = revision;
    for (const kv of unseenKvs) if (kv[field] === revision) this.#seen.add(toLatin1(keyOf(kv)));
    const name =
      by === 'mod' ? (isUp ? 'minModRevision' : 'maxModRevision') : isUp ? 'minCreateRevision' : 'maxCreateRevision';
    this.#filters = { ...this.#filters, [name]: revision };
    return unseenKvs;
  }
}

/** Large enough to make round trips negligible, small enough not to delay other requests. */
const PAGE_SIZE = 500;

/** The next possible key. */
function successor(key: Uint8Array): Uint8Array {
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}
