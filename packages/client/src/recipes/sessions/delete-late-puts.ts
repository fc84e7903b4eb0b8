import type { Namespace } from '../../kv/namespace.js';
import { followState } from '../base/follow-state.js';
import { retryUntilRepaired } from '../base/retry-until-answered.js';

/**
 * Deletes a key whenever it is put, until the session ends. For a released key with an unanswered put that may still
 * arrive.
 *
 * @param from   the first revision at which it may arrive
 * @param value  delete the key only if it has this value; default: any
 */
export async function deleteLatePuts(
  space: Namespace,
  key: string,
  from: number,
  signal: AbortSignal,
  value?: string,
): Promise<void> {
  try {
    const puts = followState(space, key, { from, only: 'put', as: 'none', recover: true, signal });
    for await (const event of puts) {
      if (event.type !== 'reset' || event.kvs.length > 0) await deleteKey(space, key, signal, value);
    }
  } catch {
    // The keys of an ended session expire.
  }
}

/** Deletes a key whose put has failed, but may have been applied or may still be. Never throws. */
export async function deleteUncertainPut(
  space: Namespace,
  key: string,
  signal: AbortSignal,
  value?: string,
): Promise<void> {
  try {
    const { revision } = await deleteKey(space, key, signal, value);
    void deleteLatePuts(space, key, revision + 1, signal, value);
  } catch {
    // The keys of an ended session expire.
  }
}

function deleteKey(
  space: Namespace,
  key: string,
  signal: AbortSignal,
  value?: string,
): Promise<{ readonly revision: number }> {
  const txn = space
    .txn()
    .if((t) => (value === undefined ? [] : [t.value(key).eq(value)]))
    .then((t) => [t.delete(key)]);
  return retryUntilRepaired(space.connection.calls, `release ${key}`, signal, () => txn.commit());
}
