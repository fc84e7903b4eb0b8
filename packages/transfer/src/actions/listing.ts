/* Finds out about many single keys with one list of the range that they span, in place of a request for each 128. */
import { commonStartOf, endOfPrefix, type Key } from '../bytes.js';
import { isServerError } from '../refusals.js';
import type { Store, StoredKey } from '../store.js';
import type { ActionOptions } from './plan.js';
import { MAX_PAGE_KEYS, readKeys, readSelection, type Selected } from './selection.js';

type Options = Pick<ActionOptions, 'signal'> & { readonly maxTxnOps: number };

interface Listing {
  /** The modification revisions of the keys in the list. Other keys of the range may be among them. */
  readonly revisions: ReadonlyMap<Key, number>;
  /** Whether the list tells if a key exists. Other keys may have filled it, or the user may not read the range. */
  readonly covers: (key: Key) => boolean;
}

/** Splits items into groups of the size that suits one list. */
export function* groupsOf<Item>(items: readonly Item[]): Generator<readonly Item[], void> {
  for (let at = 0; at < items.length; at += MAX_PAGE_KEYS) yield items.slice(at, at + MAX_PAGE_KEYS);
}

/**
 * Reads the modification revisions of keys, each at its own time.
 *
 * @param sets  each of keys that are probably near each other, such as the old and the new names of a move
 * @returns the revision of one of the keys; 0 if it is missing
 */
export async function readRevisions(
  store: Store,
  sets: readonly (readonly Key[])[],
  options: Options,
): Promise<(key: Key) => number> {
  const revisions = new Map<Key, number>();
  const unlisted: Key[] = [];
  for (const keys of sets) {
    const listing = await list(store, keys, options);
    for (const key of keys) {
      if (listing.covers(key)) revisions.set(key, listing.revisions.get(key) ?? 0);
      else unlisted.push(key);
    }
  }
  for (const { key, modRevision } of (await readKeys(store, unlisted, { ...options, keysOnly: true })).values())
    revisions.set(key, modRevision);
  return (key) => revisions.get(key) ?? 0;
}

/** @returns whether one of the keys may exist, so that it has to be read */
export async function findPresent(
  store: Store,
  keys: readonly Key[],
  options: Options,
): Promise<(key: Key) => boolean> {
  const { revisions, covers } = await list(store, keys, options);
  return (key) => revisions.has(key) || !covers(key);
}

/**
 * Reads a selection as it was at a revision. Many single keys are read as their common folder if that had no more keys,
 * as after a delete by prefix.
 */
export async function readEarlier(
  store: Store,
  selection: readonly Selected[],
  options: Options & { readonly revision: number },
): Promise<readonly StoredKey[]> {
  const keys = selection.flatMap((entry) => ('key' in entry ? entry.key : []));
  if (keys.length < selection.length || keys.length <= options.maxTxnOps)
    return readSelection(store, selection, options);
  const folder = commonStartOf(keys);
  const counting = { limit: 1, keysOnly: true, revision: options.revision };
  const page = await store.range(folder || '\0', endOfPrefix(folder), counting).catch(unlessDenied);
  if (page === undefined || page.count > keys.length) return readSelection(store, selection, options);
  const wanted = new Set(keys);
  return (await readSelection(store, [{ folder }], options)).filter(({ key }) => wanted.has(key));
}

/** Without values: those of other keys in the range may have any size. */
async function list(store: Store, keys: readonly Key[], { signal, maxTxnOps }: Options): Promise<Listing> {
  const nothing: Listing = { revisions: new Map(), covers: () => false };
  if (keys.length <= maxTxnOps) return nothing;
  signal?.throwIfAborted();
  const sorted = keys.toSorted();
  const listing = { limit: keys.length, keysOnly: true };
  const page = await store.range(sorted[0]!, `${sorted.at(-1)}\0`, listing).catch(unlessDenied);
  if (page === undefined) return nothing;
  const { kvs, hasMore } = page;
  return {
    revisions: new Map(kvs.map(({ key, modRevision }) => [key, modRevision])),
    covers: (key) => !hasMore || key <= kvs.at(-1)!.key,
  };
}

/** The user may be allowed to read the keys, but not those between them. */
function unlessDenied(error: unknown): undefined {
  if (!isServerError(error, 'PermissionDenied')) throw error;
  return undefined;
}
