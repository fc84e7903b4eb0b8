import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { Level } from 'level';
import { expect, it } from 'vitest';
import { portableClock as clock, type LevelStorage, openLevelBackend } from '../../src/adapters/level.js';
import { all, prefix } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { NaiveStore } from '../../src/testing/model.js';
import type { Op } from '../../src/txn/txn.js';
import type { KeyValue } from '../../src/types.js';
import { interceptBatches, newFolder, simulatedDisk, withoutGetSync } from './databases.js';

const STORED: Record<string, [string, string][]> = JSON.parse(
  gunzipSync(readFileSync(new URL('../fixtures/level-0.1.json.gz', import.meta.url))).toString(),
);

const textOf = ({ key, value, modRevision, version }: KeyValue): string =>
  `${toLatin1(key)}@${modRevision}v${version}=${toLatin1(value)}`;

/** Opens the store, compares it with the model, and makes so many changes to both, with a compaction. */
async function use(db: LevelStorage, model: NaiveStore, changes: number, keyLength = 0): Promise<void> {
  const backend = await openLevelBackend({ db });
  const store = await MvccStore.open({ backend, clock, compactionPauseMs: 0 });
  expect([store.revision, (await store.hash()).hash]).toEqual([model.revision, model.hash().hash]);
  for (const revision of [Math.max(model.compactedRevision, 1), model.revision])
    expect(store.range(all(), { revision }).kvs.map(textOf)).toEqual(model.range(all(), { revision }).kvs.map(textOf));
  const random = new SeededRandom(model.revision);
  for (let i = 0; i < changes; i++) {
    const key = `k${random.int(40)}`;
    const value = fromLatin1(`value ${i}`);
    const op: Op =
      i % 9 === 8 ? { kind: 'delete', range: prefix(key) } : { kind: 'put', key: key.padEnd(keyLength), value };
    for (const each of [store, model]) each.txn({ compares: [], success: [op], failure: [] });
  }
  if (changes > 0) {
    model.compact(model.revision - Math.floor(changes / 2));
    await store.compact(model.compactedRevision).done;
  }
  await store.close();
  await backend.close();
}

it.each(Object.keys(STORED))('opens a stored database %s, and again after new writes', async (format) => {
  const [folder, model] = [newFolder(), new NaiveStore()];
  // The model gets the changes that the stored database has had.
  const scratch = simulatedDisk();
  for (const changes of [60, 60]) await use(scratch, model, changes);
  const db = new Level<Uint8Array, Uint8Array>(folder, { keyEncoding: 'view', valueEncoding: 'view' });
  for (const [key, value] of STORED[format]!) await db.put(fromLatin1(key), fromLatin1(value));
  await db.close();
  for (const changes of [60, 0]) await use(new Level(folder), model, changes);
});

/** Shortens the record of the last commit, as a release without headers and checksums writes it. */
async function useAsEarlier(
  db: ReturnType<typeof simulatedDisk>,
  model: NaiveStore,
  changes: number,
  keyLength = 0,
): Promise<void> {
  await use(withoutGetSync(db), model, changes, keyLength);
  await db.open();
  const options = { valueEncoding: 'view' };
  await db.put('n', (await db.get<string, Uint8Array>('n', options))!.slice(0, 8), options);
  await db.clear({ gte: 'h', lt: 'i', limit: 2 });
}

it('builds headers and checksums again after a crash at any batch of that, also if an earlier release writes in between', async () => {
  let crashes = 0;
  for (let isDone = false; !isDone; crashes++) {
    const [db, model] = [simulatedDisk(), new NaiveStore()];
    await use(db, model, 40);
    // The headers of these need more than one batch.
    await useAsEarlier(db, model, 120, 5000);
    let batches = 0;
    interceptBatches(db, (write) => (batches++ < crashes ? write() : Promise.reject(new Error('killed'))));
    isDone = await openLevelBackend({ db }).then(
      (backend) => backend.close().then(() => true),
      () => false,
    );
    interceptBatches(db, (write) => write());
    if (crashes % 2 === 0) await useAsEarlier(db, model, 20);
    await use(db, model, 0);
  }
  expect(crashes).toBeGreaterThan(3);
});
