import type { MvccStore } from '@kontiki/mvcc';

/** The number of keys that clients can read. A restore stores a bumped revision under the empty key. */
export function countKeys(store: Pick<MvccStore, 'size' | 'modRevision'>): number {
  try {
    return store.size - (store.modRevision('') > 0 ? 1 : 0);
  } catch {
    // The store has released its index to load a snapshot, which must not fail a report.
    return store.size;
  }
}
