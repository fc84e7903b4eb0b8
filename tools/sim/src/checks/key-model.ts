/*
 * The reference model of keys: every version in a list, and nothing shared with the store.
 */
import { type kv, rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';

export interface Version {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** 0 for a deletion. */
  readonly version: number;
  readonly lease: bigint;
}

export interface Change {
  readonly now: Version;
  readonly before: Version | undefined;
}

/** Keys in [start, end); if `end` is undefined, only the key `start`. */
export interface Span {
  readonly start: string;
  readonly end: string | undefined;
}

export function spanOf({ key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array }): Span {
  const end = rangeEnd === undefined ? '' : toLatin1(rangeEnd);
  return { start: toLatin1(key), end: end === '' ? undefined : end === '\0' ? '\uffff' : end };
}

export function contains({ start, end }: Span, key: string): boolean {
  return end === undefined ? key === start : key >= start && key < end;
}

export function versionOf({ key, value, ...rest }: kv.KeyValue): Version {
  return { ...rest, key: toLatin1(key), value: toLatin1(value) };
}

/** The value is shortened to its unique beginning, its length and its end. */
export function print({ key, value, createRevision, modRevision, version, lease }: Version): string {
  const shown = value.length > 24 ? `${value.slice(0, 16)}…${value.length}…${value.slice(-4)}` : value;
  return `${key}=${shown} ${createRevision}/${modRevision}/${version}${lease === 0n ? '' : ` lease ${lease}`}`;
}

/** By `RangeRequest.sortTarget` and `Compare.target`. */
const SORTED_BY = ['key', 'version', 'createRevision', 'modRevision', 'value'] as const;
const COMPARED = ['version', 'createRevision', 'modRevision', 'value', 'lease'] as const;

export class KeyModel {
  /** The changes of each revision. */
  readonly changes: Change[][] = [[], []];
  /** As in etcd, the first compaction may be at revision 0. */
  compactedRevision = -1;
  readonly #versions = new Map<string, Version[]>();
  #keys: string[] = [];

  get revision(): number {
    return this.changes.length - 1;
  }

  /** Starts with the present keys of a store, without their history. */
  adopt(store: Pick<KeyModel, 'revision' | 'compactedRevision'>, versions: readonly Version[]): void {
    // Sparse, because a recovery skips billions of revisions.
    this.changes.length = store.revision + 1;
    this.compactedRevision = store.compactedRevision;
    for (const version of versions) this.#add(version, undefined);
  }

  /** The keys that exist at a revision, in their order. Compactions remove nothing here. */
  read(span: Span, revision: number = Number.POSITIVE_INFINITY): Version[] {
    const found: Version[] = [];
    for (const key of span.end === undefined ? [span.start] : this.#keys) {
      if (!contains(span, key)) continue;
      const version = this.#versions.get(key)?.findLast(({ modRevision }) => modRevision <= revision);
      if (version !== undefined && version.version > 0) found.push(version);
    }
    return found;
  }

  /** @returns the response as {@link printRange} has it */
  range(request: rpc.RangeRequest, presentRevision?: number): string {
    const { limit, sortOrder, sortTarget, keysOnly, countOnly } = request;
    const all = this.read(spanOf(request), request.revision > 0 ? request.revision : presentRevision);
    const isWithin = (value: number, min: number, max: number): boolean => value >= min && (max === 0 || value <= max);
    const found = all.filter(
      ({ modRevision, createRevision }) =>
        !countOnly &&
        isWithin(modRevision, request.minModRevision, request.maxModRevision) &&
        isWithin(createRevision, request.minCreateRevision, request.maxCreateRevision),
    );
    const field = SORTED_BY[sortTarget]!;
    found.sort((a, b) => (a[field] < b[field] ? -1 : a[field] > b[field] ? 1 : 0));
    if (sortOrder === rpc.RangeRequest_SortOrder.DESCEND) found.reverse();
    const more = limit > 0 && found.length > limit;
    return printVersions(more ? found.slice(0, limit) : found, keysOnly, all.length, more);
  }

  holds(compare: rpc.Compare, revision?: number): boolean {
    const field = COMPARED[compare.target]!;
    const given = compare.targetUnion?.value ?? (field === 'value' ? '' : 0);
    const wanted = given instanceof Uint8Array ? toLatin1(given) : given;
    const values = this.read(spanOf(compare), revision).map((version) => version[field]);
    if (values.length === 0 && field === 'value') return false;
    return (values.length === 0 ? [0] : values).every((value) => {
      const [isGreater, isLess] = [value > wanted, value < wanted];
      // By `Compare.result`.
      return [!isGreater && !isLess, isGreater, isLess, isGreater || isLess][compare.result];
    });
  }

  /** @param revision  the present one, or the next. @returns the version before */
  put(revision: number, key: string, value: string, lease: bigint): Version | undefined {
    const [before] = this.read({ start: key, end: undefined });
    const version = (before?.version ?? 0) + 1;
    const createRevision = before?.createRevision ?? revision;
    this.#add({ key, value, createRevision, modRevision: revision, version, lease }, before);
    return before;
  }

  /** @param revision  as for {@link put} */
  delete(revision: number, versions: readonly Version[]): void {
    for (const before of versions) {
      this.#add(
        { key: before.key, value: '', createRevision: 0, modRevision: revision, version: 0, lease: 0n },
        before,
      );
    }
  }

  #add(now: Version, before: Version | undefined): void {
    if (!this.#versions.has(now.key)) {
      this.#versions.set(now.key, []);
      this.#keys = [...this.#keys, now.key].sort();
    }
    this.#versions.get(now.key)!.push(now);
    (this.changes[now.modRevision] ??= []).push({ now, before });
  }
}

export function printRange({ kvs, count, more }: rpc.RangeResponse, { keysOnly }: rpc.RangeRequest): string {
  return printVersions(kvs.map(versionOf), keysOnly, count, more);
}

function printVersions(versions: readonly Version[], keysOnly: boolean, count: number, more: boolean): string {
  const shown = keysOnly ? versions.map((version) => ({ ...version, value: '', lease: 0n })) : versions;
  return `[${shown.map(print).join(', ')}] of ${count}${more ? ', more' : ''}`;
}
