import { type Key, type KeyRange, prefix, type RangeRead, type RangeResult, single } from '@kontiki/mvcc';
import { toLatin1 } from '@kontiki/std';

interface ListedKey {
  readonly key: Key;
  /** Of the value. */
  readonly size?: number;
  readonly modRevision?: number;
  /** Hexadecimal. */
  readonly lease?: string | undefined;
  /** The first bytes of the value. */
  readonly start?: string;
}

type Listed = ListedKey | { readonly folder: Key; readonly count?: number };

export interface KeyPage {
  readonly entries: Listed[];
  /** The number of keys that were looked at. */
  searched: number;
  /** The first key that was not looked at. Absent at the end. */
  next?: Key;
}

const MAX_START_BYTES = 160;
/** A page ends when values of this size were read for it. */
const MAX_READ_BYTES = 16 * 1024 * 1024;

/**
 * Adds the counts of folders and the details of keys, if they are wanted. What is deleted meanwhile is left out.
 * @param permitted  no key outside of it is counted
 */
export async function addDetails(
  page: KeyPage,
  permitted: KeyRange,
  { hasCounts, hasDetails }: { readonly hasCounts: boolean; readonly hasDetails: boolean },
  read: (reads: readonly RangeRead[], visit: (result: RangeResult) => boolean) => Promise<void>,
): Promise<KeyPage> {
  const wanted = page.entries.filter((entry) => ('key' in entry ? hasDetails : hasCounts));
  if (wanted.length === 0) return page;
  const reads = wanted.map((entry) =>
    'key' in entry ? { range: single(entry.key) } : { range: within(prefix(entry.folder), permitted), countOnly: true },
  );
  const results = new Map<Listed, Listed | undefined>();
  let bytes = 0;
  await read(reads, ({ count, kvs: [kv] }) => {
    const entry = wanted[results.size]!;
    results.set(
      entry,
      count === 0 ? undefined : 'key' in entry ? withDetails(entry.key, kv!) : { folder: entry.folder, count },
    );
    bytes += kv?.value.length ?? 0;
    return bytes < MAX_READ_BYTES;
  });
  const unread = wanted[results.size];
  const listed = unread === undefined ? page.entries : page.entries.slice(0, page.entries.indexOf(unread));
  return {
    ...page,
    entries: listed.flatMap((entry) => (results.has(entry) ? (results.get(entry) ?? []) : entry)),
    ...(unread !== undefined && { next: 'key' in unread ? unread.key : unread.folder }),
  };
}

function withDetails(key: Key, { value, modRevision, lease }: RangeResult['kvs'][number]): ListedKey {
  return {
    key,
    size: value.length,
    modRevision,
    lease: lease === 0n ? undefined : BigInt.asUintN(64, lease).toString(16),
    start: toLatin1(value.subarray(0, MAX_START_BYTES)),
  };
}

function within(a: KeyRange, b: KeyRange): KeyRange {
  const end = a.end === null || (b.end !== null && b.end < a.end) ? b.end : a.end;
  return { start: [a.start, b.start].sort()[1]!, end, single: false };
}
