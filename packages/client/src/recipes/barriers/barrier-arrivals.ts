/*
 * Decides when all participants of a double barrier have arrived. Some may leave right afterwards, so the number of keys
 * does not tell a participant that was disconnected meanwhile. Therefore nobody passes before every key is marked.
 */
import { EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { keyGone } from '../sessions/own-key.js';
import type { WaitContext, WaitStrategy } from '../sessions/wait-strategy.js';
import { COMPLETE, listParticipants, markComplete } from './barrier-keys.js';
import { watchUntilComplete } from './barrier-watch.js';

/** Waits until `parties` keys have existed at the same time. */
export function waitUntilComplete(parties: number): WaitStrategy {
  return async (space, context, onMustWait) => {
    const { blockers, own, signal } = context;
    if (await mayBeLast(space, context, parties)) {
      const { present } = await listParticipants(space, blockers, own.createRevision, signal);
      if ([...present.values()].filter((kv) => kv.createRevision < own.createRevision).length >= parties) {
        throw new EtcdError('FAILED_PRECONDITION', `there are ${parties} parties already`);
      }
      const kv = present.get(own.key);
      if (kv?.createRevision !== own.createRevision) throw keyGone(own.key);
      if (present.size >= parties || kv.value === COMPLETE) return markComplete(space, present, signal);
    }
    onMustWait();
    await watchUntilComplete(space, context, parties);
  };
}

/** False if there were too few keys at the own arrival, even with those that are no participants. */
function mayBeLast(space: Namespace, { blockers, own, signal }: WaitContext, parties: number): Promise<boolean> {
  const count = (): Promise<number> => blockers.store.count({ prefix: '', revision: own.createRevision, signal });
  return retryUntilAnswered(space.connection.calls, signal, count).then(
    (keys) => keys >= parties,
    (error: unknown) => isEtcdError(error, 'COMPACTED') || Promise.reject(error),
  );
}
