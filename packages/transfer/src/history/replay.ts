/* Replays the history of a cluster with a watch. */

import type { Key } from '../bytes.js';
import { TransferError } from '../messages.js';
import { isServerError } from '../refusals.js';
import type { KeyChange, KeyRange, Store } from '../store.js';

/** The revisions from `first` to `last`, both inclusive. */
export interface RevisionSpan {
  readonly first: number;
  readonly last: number;
}

export interface ReplayOptions {
  readonly signal?: AbortSignal;
}

export type History = Pick<Store, 'watch' | 'hasExactProgress'>;

export const ALL_KEYS: KeyRange = { from: '\0', end: '\0' };

/** A watch has needed a revision that a compaction has removed. */
export class CompactedError extends Error {
  override readonly name = 'CompactedError';
  /** The oldest revision that can be read. */
  readonly oldest: number;

  constructor(oldest: number) {
    super(`revisions before ${oldest} are compacted`);
    this.oldest = oldest;
  }
}

/**
 * Yields exactly the changes of a span, in order. It ends only when the server has proved that there are no others.
 *
 * @param span  must not reach beyond the current revision
 * @throws CompactedError, TransferError, or the errors of the store
 */
export async function* replay(
  store: History,
  range: KeyRange,
  { first, last }: RevisionSpan,
  { signal }: ReplayOptions = {},
): AsyncGenerator<KeyChange, void> {
  if (first > last || last <= 1) return;
  const isExact = (await store.hasExactProgress?.()) ?? true;
  // Without exact progress only the events themselves prove it: each revision has one, if all keys are watched.
  const watched = isExact ? { ...range, from: range.from || '\0' } : ALL_KEYS;
  let reached = 0;
  try {
    for await (const { changes, progress = 0, compacted = 0 } of store.watch(watched, first, signal)) {
      if (compacted > 0) throw new CompactedError(compacted);
      for (const change of changes) {
        reached = change.revision;
        if (reached > last) return;
        if (change.key >= range.from && (range.end === '\0' || change.key < range.end)) yield change;
      }
      if (progress >= last && (isExact || reached === last)) return;
    }
  } catch (error) {
    throw !isExact && isServerError(error, 'PermissionDenied') ? new TransferError('transfer.history.unproven') : error;
  }
  signal?.throwIfAborted();
  throw new TransferError('transfer.history.ended');
}

/** @param key  one that the user may read */
export async function currentRevision(store: Pick<Store, 'range'>, key: Key): Promise<number> {
  return (await store.range(key, `${key}\0`, { limit: 1, keysOnly: true })).revision;
}

/** The history of some keys, also for a user who may not read the keys between them. */
export class KeysHistory {
  readonly #store: History & Pick<Store, 'range'>;
  /** Sorted. Each part is watched as one range. */
  readonly #parts: (readonly Key[])[];

  constructor(store: History & Pick<Store, 'range'>, keys: Iterable<Key>) {
    const sorted = [...keys].sort();
    this.#store = store;
    this.#parts = sorted.length === 0 ? [] : [sorted];
  }

  /**
   * Visits the changes after a revision, those of each key in order. Changes of keys between them are among them.
   *
   * @returns the revision up to which it has read
   */
  async replayAfter(revision: number, options: ReplayOptions, visit: (change: KeyChange) => void): Promise<number> {
    const parts = this.#parts;
    if (parts.length === 0) return revision;
    const span = { first: revision + 1, last: await currentRevision(this.#store, parts[0]![0]!) };
    for (let at = 0; at < parts.length;) {
      const part = parts[at]!;
      try {
        for await (const change of replay(this.#store, { from: part[0]!, end: `${part.at(-1)}\0` }, span, options))
          visit(change);
        at++;
      } catch (error) {
        if (part.length === 1 || !isServerError(error, 'PermissionDenied')) throw error;
        parts.splice(at, 1, part.slice(0, part.length >> 1), part.slice(part.length >> 1));
      }
    }
    return span.last;
  }
}

/**
 * Finds the keys that were deleted after a revision. A key that is absent now may have been put and deleted again, which
 * no read shows.
 *
 * @param since  the revision for each key
 * @param options.isOnlyAgain  whether a delete counts only if the key was also created after that revision
 */
export async function findDeleted(
  store: History & Pick<Store, 'range'>,
  since: ReadonlyMap<Key, number>,
  { isOnlyAgain = false, ...options }: ReplayOptions & { readonly isOnlyAgain?: boolean },
): Promise<ReadonlySet<Key>> {
  const [created, deleted] = [new Set<Key>(), new Set<Key>()];
  const oldest = [...since.values()].reduce((a, b) => Math.min(a, b), Infinity);
  await new KeysHistory(store, since.keys()).replayAfter(oldest, options, ({ key, kind, revision }) => {
    if (revision <= (since.get(key) ?? Infinity)) return;
    if (kind === 'created') created.add(key);
    else if (kind === 'deleted' && (!isOnlyAgain || created.has(key))) deleted.add(key);
  });
  return deleted;
}
