import { toLatin1 } from '@kontiki/std';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { historyChanged } from '../../history/history.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Store } from '../../kv/store.js';
import type { Condition } from '../../txn/condition.js';
import type { Key, Target } from '../../values/key.js';
import type { KeyValue } from '../../values/key-value.js';
import { followState } from '../base/follow-state.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import type { Candidates, Read } from './candidates.js';
import { keyGone } from './own-key.js';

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
export const waitUntilOldest: WaitStrategy = (space, context, onMustWait) =>
  waitUntilNone(context, (limit) => olderKeys(space, context, limit), onMustWait);

/** Keys at one revision. */
export interface ReadKeys {
  readonly kvs: readonly Read[];
  readonly more: boolean;
  readonly revision: number;
}

/** Waits until `read` finds no candidate. It watches only the first one that it finds. */
export async function waitUntilNone(
  { blockers, signal }: Omit<WaitContext, 'own'>,
  read: (limit: number) => Promise<ReadKeys>,
  onMustWait: () => void,
): Promise<void> {
  for (;;) {
    const { range, candidate } = await blockers.first(read);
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
}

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

/** With more permits, one watch of all keys costs less than a watch for each permit. */
const MAX_WATCHED_KEYS = 16;

/**
 * Waits until the key is among the `count` oldest, and within the limit of each older key. That cannot be while its
 * `count` direct predecessors exist, so a key that is further back in the queue reads and watches only those.
 */
export function waitUntilAmongOldest(count: number): WaitStrategy {
  return async (space, context, onMustWait) => {
    const { blockers, signal } = context;
    const nearest = count > MAX_WATCHED_KEYS || space.connection.hasFewWatches ? undefined : count;
    for (;;) {
      // Throws if the own key was lost in the meantime.
      const read = await olderKeys(space, context, nearest);
      if (read.more && read.kvs.every((kv) => blockers.has(kv))) {
        onMustWait();
        await waitUntilOneIsDeleted(context, read);
        continue;
      }
      const { kvs, revision } = read.more ? await olderKeys(space, context) : read;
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

async function waitUntilOneIsDeleted({ blockers, signal }: WaitContext, { kvs, revision }: ReadKeys): Promise<void> {
  const waiting = new LinkedAbortController(signal);
  const deletions = kvs.map(({ key }) =>
    waitUntilFewerThan(blockers.store, key, { keys: [key], revision, fewerThan: 1 }, waiting.signal),
  );
  await Promise.race(deletions).finally(() => waiting.abort(undefined));
}

/** Waits until fewer than `fewerThan` of `keys` are left, which a range had at `revision`. */
export async function waitUntilFewerThan<K extends Key>(
  store: Store<unknown, never, K>,
  target: Target,
  { keys, revision, fewerThan }: { readonly keys: readonly K[]; readonly revision: number; readonly fewerThan: number },
  signal: AbortSignal,
): Promise<void> {
  const left = new Set(keys.map(idOf));
  if (left.size < fewerThan) return;
  const watch = followState(store, target, { from: revision + 1, only: 'delete', as: 'none', signal });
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

/** Reads the older keys of the queue, newest first. Some may not be candidates. @throws EtcdError `LEASE_LOST` */
async function olderKeys(space: Namespace, { blockers, own, signal }: WaitContext, limit?: number): Promise<ReadKeys> {
  const query = { limit, maxCreateRevision: own.createRevision - 1, sort: ['create', 'desc'] } as const;
  const read = space
    .txn()
    .if(() => [own.exists])
    .then(() => blockers.ranges.map((range) => blockers.store.op.get(range, query)));
  const result = await retryUntilAnswered(space.connection.calls, signal, () => read.commit({ signal }));
  if (!result.succeeded) throw keyGone(own.key);
  const { results, revision } = result;
  const kvs = results.flatMap((range) => range.kvs).sort((a, b) => b.createRevision - a.createRevision);
  return { kvs, more: results.some(({ more }) => more), revision };
}
