import { execFileSync, spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { buildSync } from 'esbuild';
import { Level } from 'level';
import { expect, it } from 'vitest';
import { portableClock as clock, type LevelStorage, openLevelBackend } from '../../src/adapters/level.js';
import { all, prefix } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { NaiveStore } from '../../src/testing/model.js';
import type { Op } from '../../src/txn/txn.js';
import type { KeyValue } from '../../src/types.js';
import { interceptBatches, newFolder, simulatedDisk, withoutGetSync } from './databases.js';

/** Those that have a backend on `level`, but no checksums; the first two have no headers. */
const RELEASES = ['b909698', 'ce01eb0', '31dd2cf'];
const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const hasReleases = RELEASES.every(
  (id) => spawnSync('git', ['cat-file', '-e', `${id}^{commit}`], { cwd: ROOT }).status === 0,
);
const TODAY = { MvccStore, openLevelBackend };

/** Builds a release from the history of the repository. */
function loadRelease(id: string): typeof TODAY {
  const folder = newFolder();
  const input = execFileSync('git', ['archive', id, 'packages/mvcc/src', 'packages/std/src'], {
    cwd: ROOT,
    maxBuffer: 2 ** 28,
  });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  const contents =
    "export * from './packages/mvcc/src/store.ts'; export * from './packages/mvcc/src/adapters/level.ts';";
  const alias = { '@kontiki/std': join(folder, 'packages/std/src/index.ts') };
  const outfile = join(folder, 'mvcc.cjs');
  buildSync({
    stdin: { contents, resolveDir: folder },
    alias,
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
  });
  return createRequire(import.meta.url)(outfile) as typeof TODAY;
}

const textOf = ({ key, value, modRevision, version }: KeyValue): string =>
  `${toLatin1(key)}@${modRevision}v${version}=${toLatin1(value)}`;

/** Opens the store, compares it with the model, and makes so many changes to both, with a compaction. */
async function use(
  release: typeof TODAY,
  db: LevelStorage,
  model: NaiveStore,
  changes: number,
  keyLength = 0,
): Promise<void> {
  const backend = await release.openLevelBackend({ db });
  const store = await release.MvccStore.open({ backend, clock, compactionPauseMs: 0 });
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

it.skipIf(!hasReleases).each(RELEASES)('shares a database with the release %s, in turns', async (id) => {
  const [folder, earlier, model] = [newFolder(), loadRelease(id), new NaiveStore()];
  for (const release of [earlier, TODAY, TODAY, earlier, TODAY, earlier])
    await use(release, new Level(folder), model, 60);
  await use(TODAY, new Level(folder), model, 0);
});

/** Shortens the record of the last commit, as a release without headers and checksums writes it. */
async function useAsEarlier(
  db: ReturnType<typeof simulatedDisk>,
  model: NaiveStore,
  changes: number,
  keyLength = 0,
): Promise<void> {
  await use(TODAY, withoutGetSync(db), model, changes, keyLength);
  await db.open();
  const options = { valueEncoding: 'view' };
  await db.put('n', (await db.get<string, Uint8Array>('n', options))!.slice(0, 8), options);
  await db.clear({ gte: 'h', lt: 'i', limit: 2 });
}

it('builds headers and checksums again after a crash at any batch of that, also if an earlier release writes in between', async () => {
  let crashes = 0;
  for (let isDone = false; !isDone; crashes++) {
    const [db, model] = [simulatedDisk(), new NaiveStore()];
    await use(TODAY, db, model, 40);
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
    await use(TODAY, db, model, 0);
  }
  expect(crashes).toBeGreaterThan(3);
});
