import { systemClock as clock } from '@kontiki/std/node';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import type { FileBackend } from '../../src/adapters/file-backend.js';
import { putRow, rowsOf } from '../../src/backend/rows.js';
import { all, single } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';
import type { Op } from '../../src/txn/txn.js';
import type { Event } from '../../src/types.js';
import type { WatchHubOptions } from '../../src/watch/watch-hub.js';
import { call } from './checked-watcher.js';
import { type Step, script, sizes } from './script.js';
import { type Ask, ScriptedHistory, valueOfPut } from './scripted-history.js';
import { turn, until, WatchScenario } from './watch-scenario.js';

let open: { store: MvccStore; backend: FileBackend }[] = [];

async function openStore(watch: WatchHubOptions): Promise<MvccStore> {
  const backend = await openMemoryBackend({ clock, commitIntervalMs: 1, commitChanges: 5 });
  const store = await MvccStore.open({ backend, clock, compactionBatchLimit: 2, compactionPauseMs: 0, watch });
  open.push({ store, backend });
  return store;
}

/** Creates a copy of `backend` with more changes, and perhaps an unfinished compaction. */
async function ahead(
  backend: FileBackend,
  missed: readonly (readonly Ask[])[],
  back: number | undefined,
): Promise<FileBackend> {
  const other = await openMemoryBackend({ clock, commitIntervalMs: 1, commitChanges: 5 });
  // The compaction marks first, because a compaction may be running.
  for (const table of ['meta', 'key']) {
    for await (const records of rowsOf(backend, table))
      for (const [key, value] of records) putRow(other, table, key, value);
  }
  const store = await MvccStore.open({ backend: other, clock, compactionBatchLimit: 2 });
  for (const asked of missed) write(store, asked);
  if (back !== undefined && store.revision - back > store.compactedRevision) store.compact(store.revision - back);
  await store.close();
  return other;
}

async function closeAll(): Promise<void> {
  for (const { store, backend } of open) {
    await store.close();
    await backend.close();
  }
  open = [];
}

afterEach(closeAll);

function write(store: MvccStore, asked: readonly Ask[]): void {
  const success = asked.map(({ type, key }, i): Op => {
    return type === 'put'
      ? { kind: 'put', key, value: valueOfPut(store.revision + 1, i) }
      : { kind: 'delete', range: single(key) };
  });
  store.txn({ compares: [], success, failure: [] });
}

function print({ type, kv, prevKv }: Event): string {
  return `${type} ${kv.modRevision}${prevKv === undefined ? '' : ` after ${prevKv.modRevision}`}`;
}

/**
 * Removes duplicate keys from transactions, as etcd's rules require: of two changes of a key in exactly the compacted revision, only the
 * last is kept.
 */
function lawful(steps: readonly Step[]): Step[] {
  const once = (asked: readonly Ask[]): Ask[] => [...new Map(asked.map((ask) => [ask.key, ask])).values()];
  return steps.map((step) => {
    if (step.kind === 'write') return { ...step, asked: once(step.asked) };
    return step.kind === 'replace' ? { ...step, missed: step.missed.map(once) } : step;
  });
}

describe('a store', () => {
  it('delivers all events of its range to every watcher, each once and in order, whatever happens in between', async () => {
    await fc.assert(
      fc.property(sizes, script, async (sizes, steps) => {
        const store = await openStore(sizes);
        const opened = open[0]!;
        const model = new ScriptedHistory();
        const scenario = new WatchScenario(
          model,
          {
            watch: (options) => store.watch(options),
            write: (asked) => call(() => write(store, asked)),
            compact: (revision) => void store.compact(revision),
            replace: async (missed, back) => {
              const next = await ahead(opened.backend, missed, back);
              await store.replace(next, { onSwitch: () => model.exchange(missed, back) });
              await opened.backend.close();
              opened.backend = next;
            },
            proceed: turn,
          },
          sizes,
        );
        await scenario.run(lawful(steps));
        expect([store.revision, store.compactedRevision]).toEqual([model.revision, model.compactedRevision]);
        await scenario.settle(() => store.watchStatus.lagging > 0);

        for (const watcher of scenario.watchers) watcher.cancel();
        await store.compacted();
        await store.close();
        expect(store.watchStatus).toMatchObject({ watchers: 0, lagging: 0, pendingEvents: 0, pendingBytes: 0 });
        await closeAll();
      }),
      { numRuns: 60 },
    );
  });

  it('delivers all events from the compacted revision on, including deletes, and ends watchers that start below', async () => {
    // Tries all combinations of the deleted, the compacted and the start revision.
    const last = 8;
    for (let deleted = 3; deleted <= last; deleted++) {
      for (let compacted = 1; compacted <= last; compacted++) {
        const store = await openStore({ recentMaxEvents: 0 });
        for (let revision = 2; revision <= last; revision++) {
          write(store, [{ type: revision === deleted ? 'delete' : 'put', key: 'k' }]);
        }
        await store.compact(compacted).done;
        const watchers = Array.from({ length: last + 2 }, (_, start) =>
          store.watch({ range: all(), startRevision: start }),
        );
        const late = watchers.filter((_, start) => start > 0 && start < compacted).length;
        await until(() => store.watchStatus.lagging === late);
        for (const [start, watcher] of watchers.entries()) {
          const got = watcher.take();
          const shown = got?.kind === 'events' ? got.events.map(print) : (got ?? []);
          const expected = Array.from({ length: last + 1 }, (_, revision) => revision)
            .filter((revision) => start > 0 && revision >= Math.max(start, 2))
            .map((revision) => `${revision === deleted ? 'delete' : 'put'} ${revision}`);
          const tooLate = start > 0 && start < compacted;
          expect(shown, `deleted ${deleted}, compacted ${compacted}, start ${start}`).toEqual(
            tooLate ? { kind: 'compacted', compactRevision: compacted } : expected,
          );
        }
        await closeAll();
      }
    }
  });

  it('delivers a transaction with many keys as one batch, to synced and unsynced watchers', async () => {
    const store = await openStore({ recentMaxEvents: 0 });
    const keys = Array.from({ length: 3000 }, (_, i) => `k${i}`);
    const live = store.watch({ range: all() });
    write(
      store,
      keys.map((key) => ({ type: 'put', key })),
    );
    const batches = [live.take()];
    store.deleteRange(all());
    batches.push(live.take());
    const past = store.watch({ range: all(), startRevision: 2, prevKv: true });
    await until(() => {
      const batch = past.take();
      if (batch !== undefined) batches.push(batch);
      return batches.length === 4;
    });
    const seen = batches.map((batch) => batch?.kind === 'events' && new Set(batch.events.map(print)));
    const put = new Set(keys.map(() => 'put 2'));
    const gone = new Set(keys.map(() => 'delete 3'));
    expect(seen).toEqual([put, gone, put, new Set(['delete 3 after 2'])]);
    expect(batches.map((batch) => batch?.kind === 'events' && batch.events.length)).toEqual([3000, 3000, 3000, 3000]);
  });
});
