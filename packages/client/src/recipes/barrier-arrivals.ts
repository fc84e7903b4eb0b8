/*
 * Decides when all participants of a double barrier have arrived. Some may leave right afterwards, so the number of keys
 * does not tell a participant that was disconnected meanwhile. Therefore nobody passes before every key is marked.
 */
import { EtcdError, isEtcdError } from '../errors.js';
import { historyChanged } from '../history/history.js';
import type { Namespace } from '../kv/namespace.js';
import type { KeyValue } from '../values/key-value.js';
import { followState } from './follow-state.js';
import { keyGone } from './own-key.js';
import { retryUntilAnswered } from './retry-until-answered.js';
import type { WaitContext, WaitStrategy } from './wait-strategy.js';

type Stored = KeyValue<string | EtcdError, Uint8Array>;
/** By absolute key. */
type Participants = Map<string, Stored>;

/** The value of a key whose barrier is complete. Until then it is empty. */
const COMPLETE = 'complete';
/** The default of `--max-txn-ops`. */
const MAX_KEYS_PER_TXN = 128;

/** Waits until `parties` keys have existed at the same time. */
export function waitUntilComplete(parties: number): WaitStrategy {
  return async (space, context, onMustWait) => {
    const participants = await waitForArrivals(space, context, parties, onMustWait);
    const unmarked = [...participants.keys()].filter((key) => participants.get(key)!.value === '');
    await markComplete(space, unmarked, context.signal);
  };
}

async function waitForArrivals(
  space: Namespace,
  context: WaitContext,
  parties: number,
  onMustWait: () => void,
): Promise<Participants> {
  const { blockers, own, signal } = context;
  const participantsOf = (kvs: readonly Stored[]): Participants =>
    new Map(kvs.filter((kv) => blockers.has(kv)).map((kv) => [blockers.keyOf(kv), kv]));
  const { kvs, revision } = await listAtArrival(space, context);
  let present = participantsOf(kvs);
  if ([...present.values()].filter((kv) => kv.createRevision < own.createRevision).length >= parties) {
    throw new EtcdError('FAILED_PRECONDITION', `there are ${parties} parties already`);
  }
  const isComplete = (): boolean => {
    const kv = present.get(own.key);
    if (kv?.createRevision !== own.createRevision) throw keyGone(own.key);
    return present.size >= parties || kv.value === COMPLETE;
  };
  if (isComplete()) return present;
  onMustWait();
  const changes = followState(blockers.store, { prefix: '' }, { from: revision + 1, progress: true, signal });
  for await (const { events } of changes.batches()) {
    const [first] = events;
    if (first?.type === 'reset' && first.isNewHistory) throw historyChanged();
    for (const event of events) {
      if (event.type === 'reset') present = participantsOf(event.kvs);
      else if (event.type === 'delete') present.delete(blockers.keyOf(event));
      else if (blockers.has(event.kv)) present.set(blockers.keyOf(event), event.kv);
    }
    if (isComplete()) return present;
  }
  throw new EtcdError('CLOSED', 'the watch is closed');
}

/** Lists the keys at the revision of the own arrival, or the current ones if that is compacted. */
function listAtArrival(
  space: Namespace,
  { blockers, own, signal }: WaitContext,
): Promise<{ readonly kvs: readonly Stored[]; readonly revision: number }> {
  const list = (revision?: number) =>
    retryUntilAnswered(space.connection.calls, signal, () =>
      blockers.store.list({ prefix: '', revision, signal }).all(),
    );
  return list(own.createRevision).catch((error: unknown) =>
    isEtcdError(error, 'COMPACTED') ? list() : Promise.reject(error),
  );
}

/** Marks those of the keys that still exist without a mark. Other participants do the same concurrently. */
async function markComplete(space: Namespace, keys: readonly string[], signal: AbortSignal): Promise<void> {
  for (let left = keys, size = MAX_KEYS_PER_TXN; left.length > 0; ) {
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
