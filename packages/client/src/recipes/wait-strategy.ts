import { toLatin1 } from '@kontiki/std';
import { historyChanged } from '../history/history.js';
import type { Namespace } from '../kv/namespace.js';
import type { Store } from '../kv/store.js';
import type { Condition } from '../txn/condition.js';
import type { Key, Range } from '../values/key.js';
import type { KeyValue } from '../values/key-value.js';
import type { Candidates } from './candidates.js';
import { followState } from './follow-state.js';
import { keyGone } from './own-key.js';
import { retryUntilAnswered } from './retry-until-answered.js';

/** A key that waits for older ones. */
export interface WaitContext {
  /** The keys to wait for, if they are older. */
  readonly blockers: Candidates;
  readonly own: { readonly key: string; readonly createRevision: number; readonly exists: Condition };
  readonly signal: AbortSignal;
}

/**
 * Resolves when the key has reached its position.
 *
 * @param onMustWait  called if it has not reached it yet
 * @throws EtcdError `CANCELED` when the signal aborts, `LEASE_LOST` when the own key is gone
 */
export type WaitStrategy = (space: Namespace, context: WaitContext, onMustWait: () => void) => Promise<void>;

/**
 * Waits until the key is the oldest. Each key watches only its direct predecessor, so a release wakes one waiter,
 * however many there are. If the predecessor left from the middle of the queue, the key watches the next older one.
 */
export const waitUntilOldest: WaitStrategy = async (space, context, onMustWait) => {
  const { blockers, signal } = context;
  for (;;) {
    const { range, candidate } = await blockers.first((limit) => olderKeys(space, context, { limit, order: 'desc' }));
    if (candidate === undefined) return;
    onMustWait();
    const watch = followState(blockers.store, candidate.key, {
      from: range.revision + 1,
      only: 'delete',
      as: 'none',
      signal,
    });
    for await (const event of watch) {
      const isStillThere = event.type === 'reset' && event.kvs[0]?.createRevision === candidate.createRevision;
      if (!isStillThere || event.isNewHistory) break;
    }
  }
};

/** The value of a semaphore's key, which tells later callers its limit. */
export function permitsValue(permits: number): string {
  return `permits=${permits}`;
}

/** Readers and writers admit no other holder. Keys of other clients and of earlier releases state no limit. */
function permitsOf({ key, value }: KeyValue<unknown, Uint8Array>): number {
  if (toLatin1(key).includes('/')) return 1;
  const digits = typeof value === 'string' ? /^permits=([1-9]\d*)$/.exec(value)?.[1] : undefined;
  return digits === undefined ? Number.POSITIVE_INFINITY : Number(digits);
}

/** Waits until the key is among the `count` oldest, and within the limit of each older key. It watches all of them. */
export function waitUntilAmongOldest(count: number): WaitStrategy {
  return async (space, context, onMustWait) => {
    const { blockers, signal } = context;
    for (;;) {
      // Throws if the own key was lost in the meantime.
      const { kvs, revision } = await olderKeys(space, context, {});
      const older = kvs.filter((kv) => blockers.has(kv));
      const limit = older.reduce((least, kv) => Math.min(least, permitsOf(kv)), count);
      if (older.length < limit) return;
      onMustWait();
      // A smaller limit ends with its key, so then each release counts.
      const fewerThan = Math.min(count, older.length);
      const keys = older.map(({ key }) => key);
      await waitUntilFewerThan(blockers.store, { prefix: '' }, { keys, revision, fewerThan }, signal);
    }
  };
}

/** Waits until fewer than `fewerThan` of `keys` are left, which a range had at `revision`. */
export async function waitUntilFewerThan<K extends Key>(
  store: Store<unknown, never, K>,
  range: Range,
  { keys, revision, fewerThan }: { readonly keys: readonly K[]; readonly revision: number; readonly fewerThan: number },
  signal: AbortSignal,
): Promise<void> {
  const left = new Set(keys.map(idOf));
  if (left.size < fewerThan) return;
  const watch = followState(store, range, { from: revision + 1, only: 'delete', as: 'none', signal });
  for await (const event of watch) {
    if (event.type === 'reset') {
      if (event.isNewHistory) throw historyChanged();
      // A key with a later create revision was deleted in between.
      const old = new Set(event.kvs.filter((kv) => kv.createRevision <= revision).map(({ key }) => idOf(key)));
      for (const key of left) if (!old.has(key)) left.delete(key);
    } else left.delete(idOf(event.key));
    if (left.size < fewerThan) return;
  }
}

/** A key as a member of a set. Equal bytes have the same id. */
function idOf(key: Key): string {
  return typeof key === 'string' ? key : toLatin1(key);
}

/** Reads the older keys of the queue, which may include some that are not candidates. @throws EtcdError `LEASE_LOST` */
async function olderKeys(
  space: Namespace,
  { blockers, own, signal }: WaitContext,
  { limit, order = 'asc' }: { readonly limit?: number; readonly order?: 'asc' | 'desc' },
) {
  const maxCreateRevision = own.createRevision - 1;
  const read = space
    .txn()
    .if(() => [own.exists])
    .then(() => [blockers.store.op.get({ prefix: '' }, { limit, maxCreateRevision, sort: ['create', order] })]);
  const result = await retryUntilAnswered(space.connection.calls, signal, () => read.commit({ signal }));
  if (!result.succeeded) throw keyGone(own.key);
  const { kvs, more } = result.results[0];
  return { kvs, more, revision: result.revision };
}
