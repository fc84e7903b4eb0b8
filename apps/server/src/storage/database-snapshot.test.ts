import { snapshotBuckets } from '@kontiki/datadir';
import { MvccStore, rowsOf, single } from '@kontiki/mvcc';
import { decodeRevision, HISTORY_TABLE } from '@kontiki/mvcc/internal';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { noopGauge, noopHistogram, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { databaseOf } from './database.js';

/** All keys are deleted and compacted. @param isIndexSaved  then the store keeps the tombstones that its saved index needs */
async function emptied(isIndexSaved: boolean) {
  const [clock, disk] = [new ManualClock(), new MemoryFileSystem()];
  const backend = await openMemoryBackend({ clock }, disk);
  const options = { backend, clock, compactionPauseMs: 0, ...(isIndexSaved && { attached: () => [] }) };
  const first = await MvccStore.open(options);
  first.put('a', new Uint8Array(1));
  await first.close();
  const store = await MvccStore.open(options);
  store.deleteRange(single('a'));
  store.put('z', new Uint8Array(1));
  store.deleteRange(single('z'));
  await store.compact(5).done;
  const stored: number[] = [];
  for await (const rows of rowsOf(backend, HISTORY_TABLE))
    stored.push(...rows.map(([key]) => decodeRevision(key).main));
  const inSnapshot: number[] = [];
  for (const { name, records } of snapshotBuckets(backend)) {
    if (toLatin1(name) !== HISTORY_TABLE) continue;
    for await (const rows of records)
      while ('next' in rows && rows.next()) inSnapshot.push(decodeRevision(rows.key).main);
  }
  const metrics = { defragSeconds: noopHistogram, defragInflight: noopGauge, hashSeconds: noopHistogram };
  return { stored, inSnapshot, hash: await databaseOf(backend, clock, metrics).hash() };
}

it('a snapshot and the hash of the database have no compacted tombstone that is kept for the saved index', async () => {
  const [plain, retaining] = [await emptied(false), await emptied(true)];
  expect([plain.stored, retaining.stored]).toEqual([[5], [3, 5]]);
  expect(retaining.inSnapshot).toEqual([5]);
  expect(retaining.hash).toBe(plain.hash);
});
