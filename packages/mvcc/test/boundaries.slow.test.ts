import { fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { all, single } from '../src/range.js';
import { MvccStore } from '../src/store.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';
import { NaiveStore } from '../src/testing/model.js';
import type { Op } from '../src/txn/txn.js';
import type { WatchBatch } from '../src/watch/watcher.js';
import { copyDisk } from './copy-disk.js';

/*
 * Exhaustive test of small histories, because errors of compaction occur at its boundaries. One key is put and deleted in all possible
 * orders of LENGTH revisions, and compacted at each of them. The result is read, watched from each revision and reopened, both after the
 * compaction and after an interruption at each of its batches.
 */
const LENGTH = 4;

type Change = 'put' | 'delete' | 'other';

function histories(length: number, exists = false): Change[][] {
  if (length === 0) return [[]];
  const next: Change[] = exists ? ['put', 'delete', 'other'] : ['put', 'other'];
  return next.flatMap((change) =>
    histories(length - 1, change === 'put' || (exists && change === 'other')).map((rest) => [change, ...rest]),
  );
}

const opOf = (change: Change): Op =>
  change === 'delete'
    ? { kind: 'delete', range: single('k') }
    : { kind: 'put', key: change === 'put' ? 'k' : 'other', value: fromLatin1('') };

async function eventsFrom(store: MvccStore, startRevision: number): Promise<string[]> {
  const watcher = store.watch({ range: single('k'), startRevision });
  const seen: string[] = [];
  const note = (batch: WatchBatch): void => {
    if (batch.kind === 'compacted') seen.push(`compacted at ${batch.compactRevision}`);
    else for (const { type, kv } of batch.events) seen.push(`${type} ${kv.modRevision}`);
  };
  for (let turns = 0; turns < 12; turns++) {
    for (let batch = watcher.take(); batch !== undefined; batch = watcher.take()) note(batch);
    await new Promise<void>((resolve) => setImmediate(resolve));
  }
  watcher.cancel();
  return seen;
}

const keysAt = (store: MvccStore, revision: number): string =>
  store
    .range(all(), { revision })
    .kvs.map(({ key, modRevision, version }) => `${toLatin1(key)} ${modRevision} ${version}`)
    .join();

/** Checks what is visible of a history that is compacted at `compacted`. */
async function check(store: MvccStore, model: NaiveStore, compacted: number, stage: string): Promise<void> {
  expect(store.revision, stage).toBe(model.revision);
  expect(store.compactedRevision, stage).toBe(compacted);
  for (let revision = Math.max(compacted, 1); revision <= model.revision; revision++) {
    const expected = [...model.state(revision).values()]
      .map(({ key, modRevision, version }) => `${toLatin1(key)} ${modRevision} ${version}`)
      .toSorted()
      .join();
    expect(keysAt(store, revision), `${stage}, at ${revision}`).toBe(expected);
  }
  for (let start = 1; start <= model.revision + 1; start++) {
    const expected =
      start < compacted
        ? [`compacted at ${compacted}`]
        : model.log
            .filter(({ key, main, kv }) => {
              // A put at the compacted revision may still be visible. Nothing is left of an older generation.
              return (
                key === 'k' &&
                main >= start &&
                (main > compacted || kv === undefined || model.state(compacted).get('k') === kv)
              );
            })
            .map(({ main, kv }) => `${kv === undefined ? 'delete' : 'put'} ${main}`);
    expect(await eventsFrom(store, start), `${stage}, watched from ${start}`).toEqual(expected);
  }
}

async function play(history: readonly Change[], compacted: number): Promise<void> {
  const clock = new ManualClock();
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock }, disk);
  const store = await MvccStore.open({ backend, clock, compactionBatchLimit: 1 });
  const model = new NaiveStore();
  for (const change of history) {
    const txn = { compares: [], success: [opOf(change)], failure: [] };
    store.txn(txn);
    model.txn(txn);
  }
  await backend.commit();
  const snapshots = [copyDisk(disk)];
  model.compact(compacted);
  const { done } = store.compact(compacted);
  await check(store, model, compacted, 'compacting');
  let over = false;
  void done.then(() => {
    over = true;
  });
  while (!over) {
    await backend.commit();
    snapshots.push(copyDisk(disk));
    clock.advanceSync(10);
    await new Promise<void>((resolve) => setImmediate(resolve));
  }
  snapshots.push(copyDisk(disk));
  await check(store, model, compacted, 'compacted');

  // The first copy is from before the compaction was requested.
  for (const [i, snapshot] of snapshots.slice(1).entries()) {
    const backendAgain = await openMemoryBackend({ clock: new ManualClock() }, snapshot);
    const again = await MvccStore.open({ backend: backendAgain, clock });
    await check(again, model, compacted, `reopened after batch ${i}`);
    await clock.until(again.compacted());
    await check(again, model, compacted, `reopened after batch ${i}, and compacted`);
    await again.close();
  }
  await store.close();
}

describe('compaction at every revision', () => {
  for (const history of histories(LENGTH)) {
    it(`of ${history.join(', ')}`, async () => {
      for (let compacted = 0; compacted <= LENGTH + 1; compacted++) await play(history, compacted);
    });
  }
});
