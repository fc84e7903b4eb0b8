/* Reads and marks the keys of a double barrier. */
import { type EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { KeyValue } from '../../values/key-value.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import type { Candidates } from '../sessions/candidates.js';

type Stored = KeyValue<string | EtcdError, Uint8Array>;
/** By absolute key. */
export type Participants = Map<string, Stored>;

/** The value of a key whose barrier is complete. Until then it is empty. */
export const COMPLETE = 'complete';
/** The default of `--max-txn-ops`. */
const MAX_KEYS_PER_TXN = 128;

export function participantsOf(blockers: Candidates, kvs: readonly Stored[]): Participants {
  return new Map(kvs.filter((kv) => blockers.has(kv)).map((kv) => [blockers.keyOf(kv), kv]));
}

/** Lists the participants at the revision of an arrival, or the current ones if that is compacted. */
export async function listParticipants(
  space: Namespace,
  blockers: Candidates,
  arrival: number,
  signal: AbortSignal,
): Promise<{ readonly present: Participants; readonly revision: number }> {
  const list = (revision?: number) =>
    retryUntilAnswered(space.connection.calls, signal, () =>
      blockers.store.list({ prefix: '', revision, signal }).all(),
    );
  const { kvs, revision } = await list(arrival).catch((error: unknown) =>
    isEtcdError(error, 'COMPACTED') ? list() : Promise.reject(error),
  );
  return { present: participantsOf(blockers, kvs), revision };
}

/** Marks those of the keys that still exist without a mark. Other participants do the same concurrently. */
export async function markComplete(space: Namespace, present: Participants, signal: AbortSignal): Promise<void> {
  const keys = [...present.keys()].filter((key) => present.get(key)!.value === '');
  for (let left = keys, size = MAX_KEYS_PER_TXN; left.length > 0;) {
    const chunk = left.slice(0, size);
    const txn = space
      .txn()
      .if((t) => chunk.map((key) => t.value(key).eq('')))
      .then((t) => chunk.map((key) => t.put(key, COMPLETE, { lease: 'keep' })))
      .else((t) => chunk.map((key) => t.get(key, { as: 'bytes' })));
    try {
      const result = await retryUntilAnswered(space.connection.calls, signal, () => txn.commit({ signal }));
      const unmarked = result.succeeded ? [] : chunk.filter((_, i) => result.results[i]!.kv?.value.length === 0);
      left = [...unmarked, ...left.slice(size)];
    } catch (error) {
      // The server may allow fewer operations.
      if (chunk.length === 1 || !isEtcdError(error, 'INVALID_ARGUMENT')) throw error;
      size = Math.ceil(chunk.length / 2);
    }
  }
}
