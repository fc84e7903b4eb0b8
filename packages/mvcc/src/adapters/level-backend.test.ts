import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { Level } from 'level';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { damageFiles } from '../../test/damage-files.js';
import { rowsOf } from '../backend/rows.js';
import { prefix } from '../range.js';
import { MvccStore } from '../store.js';
import { type BackendPlace, backendSuite } from '../testing/backend-suite.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import { type LevelBackend, openLevelBackend } from './level.js';
import { INDEX } from './level-keys.js';
import { LevelRecords } from './level-records.js';

async function onDisk(): Promise<BackendPlace> {
  const directory = await mkdtemp(join(tmpdir(), 'kontiki-level-'));
  return {
    open: () => openLevelBackend({ db: new Level(directory) }),
    damage: (bytes) => damageFiles(directory, bytes),
    remove: () => rm(directory, { recursive: true }),
  };
}

describe('LevelBackend', () => {
  for (const { name, run } of backendSuite(onDisk, { durable: true, integrity: true })) it(name, run);

  let directory: string;
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'kontiki-level-'));
  });
  afterEach(() => rm(directory, { recursive: true }));

  it('stores the same history as the file backend', async () => {
    const clock = new ManualClock();
    const random = new SeededRandom(1);
    let level: LevelBackend = await openLevelBackend({ db: new Level(directory), clock });
    let store = await MvccStore.open({ backend: level, clock });
    const files = await openMemoryBackend({ clock });
    const reference = await MvccStore.open({ backend: files, clock });
    for (let step = 0; step < 400; step++) {
      const key = `k${random.int(30)}`;
      const value = new Uint8Array(random.int(50)).fill(step);
      const kind = random.int(20);
      for (const each of [store, reference]) {
        if (kind === 0) each.deleteRange(prefix(key));
        else if (kind === 1 && each.revision > each.compactedRevision + 5) await each.compact(each.revision - 3).done;
        else each.put(key, value);
      }
      if (kind !== 2) continue;
      await store.close();
      await level.close();
      level = await openLevelBackend({ db: new Level(directory), clock });
      store = await MvccStore.open({ backend: level, clock });
    }
    expect(store.revision).toBe(reference.revision);
    expect(await store.hash()).toEqual(await reference.hash());
    for (const each of [store, reference]) await each.close();
    for (const each of [level, files]) await each.close();
  });

  it('shares a database with others in a sublevel, and refuses one with other records', async () => {
    const db = new Level<string, string>(directory);
    await db.put('mine', '1');
    const backend = await openLevelBackend({ db: db.sublevel('store') });
    backend.put('t', Uint8Array.of(1), Uint8Array.of(2));
    await backend.close();
    expect(await db.get('mine')).toBe('1');
    const again = await openLevelBackend({ db: db.sublevel('store') });
    const rows: string[] = [];
    for await (const records of rowsOf(again, 't')) rows.push(...records.map(([key]) => toLatin1(key)));
    expect(rows).toEqual(['\x01']);
    await again.close();
    await expect(openLevelBackend({ db })).rejects.toMatchObject({ code: 'CORRUPT' });
    await db.close();
  });

  it('opens a database in which an earlier release has saved an index', async () => {
    await (await openLevelBackend({ db: new Level(directory) })).close();
    const records = new LevelRecords(new Level(directory));
    await records.open();
    const { next, totals, digest } = await records.state();
    await records.verify(next, totals!, digest!);
    await records.commit([
      { type: 'put', key: Uint8Array.of(INDEX), value: Uint8Array.of(0, 0, 0, 1) },
      { type: 'put', key: Uint8Array.of(INDEX, 0, 0, 0, 0), value: Uint8Array.of(7) },
    ]);
    await records.close();
    for (const value of [1, 2]) {
      await using backend = await openLevelBackend({ db: new Level(directory) });
      expect(backend.get('t', Uint8Array.of(1))?.[0] ?? 0).toBe(value - 1);
      backend.put('t', Uint8Array.of(1), Uint8Array.of(value));
    }
  });

  it('fails all calls after a commit has failed', async () => {
    const db = new Level<string, string>(directory);
    const errors: unknown[] = [];
    const backend = await openLevelBackend({ db, onError: (error) => errors.push(error) });
    backend.put('t', Uint8Array.of(1), Uint8Array.of(2));
    await db.close();
    await expect(backend.commit()).rejects.toMatchObject({ code: 'POISONED' });
    expect(() => backend.get('t', Uint8Array.of(1))).toThrow(expect.objectContaining({ code: 'POISONED' }));
    expect(errors).toHaveLength(1);
    await backend.close();
  });
});
