import { setImmediate as settle } from 'node:timers/promises';
import { noopLogger } from '@kontiki/std';
import { expect, it } from 'vitest';
import { warnOfFutureWatchers } from './future-watchers.js';

/** A member at revision 10, in a cluster at `clusterRevision`. */
function createMember(clusterRevision: number) {
  const state = { hasQuorum: true, warnings: [] as unknown[] };
  const store = { revision: 10 };
  const readBarrier = async (): Promise<void> => {
    if (!state.hasQuorum) throw new Error('no leader');
    await settle();
    store.revision = clusterRevision;
  };
  const logger = { ...noopLogger, warn: (_: string, fields: unknown) => void state.warnings.push(fields) };
  const onWatcher = warnOfFutureWatchers({ store, consensus: { readBarrier } } as never, logger);
  const watch = async (...revisions: number[]): Promise<unknown[]> => {
    for (const revision of revisions) onWatcher(revision, 'client');
    for (let i = 0; i < 5; i++) await settle();
    return state.warnings;
  };
  return { state, watch };
}

it('warns once of watchers far ahead, and not of usual ones', async () => {
  const { watch } = createMember(10);
  expect(await watch(0, 5, 11, 15)).toEqual([]);
  await watch(50_000, 60_000);
  expect(await watch(70_000)).toMatchObject([{ 'start-revision': 50_000, 'current-revision': 10, remote: 'client' }]);
});

it('does not warn because the member lags, but of a watcher that came during that check', async () => {
  expect(await createMember(50_000).watch(50_001)).toEqual([]);
  expect(await createMember(50_000).watch(50_001, 90_000)).toMatchObject([{ 'start-revision': 90_000 }]);
});

it('decides nothing without a quorum', async () => {
  const { state, watch } = createMember(10);
  state.hasQuorum = false;
  expect(await watch(50_000)).toEqual([]);
  state.hasQuorum = true;
  expect(await watch(50_000)).toHaveLength(1);
});
