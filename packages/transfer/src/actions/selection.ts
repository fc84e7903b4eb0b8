import { endOfPrefix, type Key } from '../bytes.js';
import { TransferError } from '../messages.js';
import { exceededLimitOf } from '../refusals.js';
import type { KeyRange, ReadKeysOptions, Store, StoredKey } from '../store.js';
import { type ActionOptions, readLimits } from './plan.js';

/** A key, or all keys with a prefix. The entries of a selection do not overlap. */
export type Selected =
  /** `modRevision` is the one that the user has seen. With another one the key counts as changed meanwhile. */
  { readonly key: Key; readonly modRevision?: number | undefined } | { readonly folder: Key };

/** Pages grow and shrink towards this size: values can have a few bytes or a megabyte. */
const PAGE_BYTES = 2 * 2 ** 20;
const FIRST_PAGE_KEYS = 16;
export const MAX_PAGE_KEYS = 2048;
/** A plan holds all values that it writes. */
const MAX_HELD_KEYS = 250_000;
const MAX_HELD_MEBIBYTES = 256;

export function rangeOf(entry: Selected): KeyRange {
  if ('key' in entry) return { from: entry.key, end: `${entry.key}\0` };
  return { from: entry.folder, end: endOfPrefix(entry.folder) };
}

export function foldersOf(selection: readonly Selected[]): readonly Key[] {
  return selection.flatMap((entry) => ('folder' in entry ? [entry.folder] : []));
}

/** The modification revisions at which the user has seen the single keys of a selection. */
export function seenRevisionsOf(selection: readonly Selected[]): ReadonlyMap<Key, number | undefined> {
  return new Map(selection.flatMap((entry) => ('key' in entry ? [[entry.key, entry.modRevision] as const] : [])));
}

type Options = ReadKeysOptions & Pick<ActionOptions, 'signal'>;

/** Yields the keys of a range. Without a revision each page is of its own time, so a compaction does no harm. */
export async function* pagesOf(
  store: Pick<Store, 'range'>,
  { from, end }: KeyRange,
  { signal, ...options }: Options,
): AsyncGenerator<readonly StoredKey[], void> {
  let limit = options.keysOnly ? MAX_PAGE_KEYS : FIRST_PAGE_KEYS;
  for (let next = from || '\0'; ;) {
    signal?.throwIfAborted();
    const { kvs, hasMore } = await store.range(next, end, { ...options, limit });
    yield kvs;
    if (!hasMore) return;
    limit = Math.min(Math.ceil((limit * PAGE_BYTES) / bytesOf(kvs)), 2 * limit, MAX_PAGE_KEYS);
    next = `${kvs.at(-1)!.key}\0`;
  }
}

/** Reads any number of single keys, in smaller requests if the store refuses one. @param maxTxnOps  of the store */
export async function readKeys(
  store: Pick<Store, 'read'>,
  keys: readonly Key[],
  { signal, maxTxnOps, ...options }: Options & { readonly maxTxnOps: number },
): Promise<ReadonlyMap<Key, StoredKey>> {
  const found = new Map<Key, StoredKey>();
  for (let at = 0, size = maxTxnOps; at < keys.length;) {
    signal?.throwIfAborted();
    const part = keys.slice(at, at + size);
    try {
      for (const kv of await store.read(part, options)) found.set(kv.key, kv);
      at += part.length;
    } catch (error) {
      if (part.length === 1 || exceededLimitOf(error) === undefined) throw error;
      size = Math.ceil(part.length / 2);
    }
  }
  return found;
}

/** Yields the keys of a selection in their order, single keys many to a request. */
async function* selectedPages(
  store: Pick<Store, 'range' | 'read'>,
  selection: readonly Selected[],
  options: Options & { readonly maxTxnOps: number },
): AsyncGenerator<readonly StoredKey[], void> {
  const { maxTxnOps, ...rest } = options;
  const startOf = (entry: Selected): Key => ('key' in entry ? entry.key : entry.folder);
  const sorted = selection.toSorted((a, b) => (startOf(a) < startOf(b) ? -1 : 1));
  let keys: Key[] = [];
  for (const [at, entry] of sorted.entries()) {
    if ('folder' in entry) yield* pagesOf(store, rangeOf(entry), rest);
    else if (keys.push(entry.key) === maxTxnOps || !('key' in (sorted[at + 1] ?? {}))) {
      yield [...(await readKeys(store, keys, options)).values()];
      keys = [];
    }
  }
}

/** All keys of a selection, in their order. @throws TransferError if they are too many for a plan */
export async function readSelection(
  store: Store,
  selection: readonly Selected[],
  { onProgress, ...options }: ReadKeysOptions & ActionOptions & { readonly maxTxnOps: number },
): Promise<readonly StoredKey[]> {
  const kvs: StoredKey[] = [];
  let bytes = 0;
  for await (const page of selectedPages(store, selection, options)) {
    kvs.push(...page);
    bytes += bytesOf(page);
    checkHeld(kvs.length, bytes);
    onProgress?.('comparing', kvs.length, 0);
  }
  return kvs;
}

/** @throws TransferError if a plan cannot hold that much */
export function checkHeld(keys: number, bytes: number): void {
  if (keys > MAX_HELD_KEYS || bytes > MAX_HELD_MEBIBYTES * 2 ** 20)
    throw new TransferError('transfer.action.tooMany', { count: MAX_HELD_KEYS, size: MAX_HELD_MEBIBYTES });
}

/**
 * A store that has only the selected keys, for an export. It has one revision: the one that is asked for first, or else
 * the current one. Its pages have the size that suits the selection, whatever the limit is.
 */
export async function selectedStore(store: Store, selection: readonly Selected[]): Promise<Pick<Store, 'range'>> {
  const { maxTxnOps } = await readLimits(store);
  let revision = 0;
  let pages: AsyncGenerator<readonly StoredKey[], void>;
  /** The page after the one that was returned last, and the key from which it is asked for. */
  let ahead: { readonly from: Key; readonly kvs: readonly StoredKey[] } | undefined;
  const nextPage = async (from: Key): Promise<readonly StoredKey[]> => {
    for (let page = await pages.next(); !page.done; page = await pages.next()) {
      const kvs = page.value.filter(({ key }) => key >= from);
      if (kvs.length > 0) return kvs;
    }
    return [];
  };
  return {
    async range(from, _end, options) {
      const first = rangeOf(selection[0]!);
      revision ||=
        options.revision || (await store.range(first.from || '\0', first.end, { limit: 1, keysOnly: true })).revision;
      if (ahead?.from !== from) pages = selectedPages(store, selection, { revision, maxTxnOps });
      const kvs = ahead?.from === from ? ahead.kvs : await nextPage(from);
      ahead = { from: `${kvs.at(-1)?.key}\0`, kvs: await nextPage(from) };
      return { kvs, hasMore: ahead.kvs.length > 0, count: kvs.length + ahead.kvs.length, revision };
    },
  };
}

export function bytesOf(kvs: readonly StoredKey[]): number {
  return kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
}
