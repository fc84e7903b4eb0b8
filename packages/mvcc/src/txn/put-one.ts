import { encodePut } from '../codec.js';
import type { Key, StoredChange } from '../types.js';
import type { VersionReader } from './version-reader.js';
import type { ChangeObserver } from './write.js';

/** Writes a put that is the only change of revision `main`. If it throws, nothing has changed. */
export function putOne(
  { index, history }: VersionReader,
  main: number,
  key: Key,
  value: Uint8Array,
  lease: bigint,
  observer: ChangeObserver,
): StoredChange {
  if (observer.isTracking) observer.beforeChange(key, value);
  const { createRevision, version, undo } = index.put(key, main, history.next);
  try {
    const encoded = encodePut(key, createRevision, main, version, value, lease, (length) =>
      history.add(main, 0, false, length),
    );
    return { key, type: 'put', encoded, revision: { main, sub: 0 } };
  } catch (error) {
    // No version was added.
    index.revert(undo);
    observer.recount();
    throw error;
  }
}
