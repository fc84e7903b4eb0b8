/* A valid lease does not prove that its keys exist: anybody with the permission can delete them. */

import { addAbortListener, assert, messageOf, removeAbortListener } from '@kontiki/std';
import { EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import { followState } from '../base/follow-state.js';

/** A key that a recipe has created. A later key of the same name is another one. */
export interface OwnKey {
  readonly key: string;
  readonly createRevision: number;
}

/** Most keys are released earlier, and never cost a watch. */
const WATCH_DELAY_MS = 500;

export function keyGone(key: string): EtcdError {
  return new EtcdError('LEASE_LOST', `${key} is gone: its lease has ended, or it was deleted`);
}

/**
 * Reports the changes of a key through all outages, until the signal aborts. It starts after `revision`, or without one
 * by reporting the current state. Never throws.
 *
 * @param onChange  receives the create revision, or `undefined` if the key is absent. Also called after each reconnect
 */
export async function followKey(
  space: Namespace,
  { key, revision, signal }: { readonly key: string; readonly revision?: number; readonly signal: AbortSignal },
  onChange: (createRevision: number | undefined) => void,
): Promise<void> {
  try {
    const from = revision === undefined ? undefined : revision + 1;
    const events = followState(space, key, { from, as: 'none', recover: true, signal });
    for await (const event of events) {
      if (event.type === 'reset') onChange(event.kvs[0]?.createRevision);
      else onChange(event.type === 'put' ? event.kv.createRevision : undefined);
    }
  } catch (error) {
    assert(isEtcdError(error, 'CANCELED', 'CLOSED'), `a recovering watch has ended: ${messageOf(error)}`);
  }
}

/** Calls `onGone` when the key is deleted, unless the signal has aborted. @returns a function that stops this */
export function whenGone(
  space: Namespace,
  { key, createRevision }: OwnKey,
  signal: AbortSignal,
  onGone: (error: EtcdError) => void,
): () => void {
  const { calls, hasFewWatches } = space.connection;
  if (signal.aborted || hasFewWatches) return () => {};
  let watching: AbortController | undefined;
  const timer = calls.options.clock.after(WATCH_DELAY_MS, () => {
    watching = new AbortController();
    const end = watching.signal;
    void followKey(space, { key, signal: end }, (found) => {
      if (found !== createRevision && !end.aborted) onGone(keyGone(key));
    });
  });
  const stop = (): void => {
    removeAbortListener(signal, stop);
    timer.cancel();
    watching?.abort();
  };
  addAbortListener(signal, stop);
  return stop;
}
