import { Level } from 'level';
import { MemoryLevel } from 'memory-level';
import { describe, it } from 'vitest';
import { type LevelBackendOptions, openLevelBackend } from '../../src/adapters/level.js';
import { BINARY } from '../../src/adapters/level-records.js';
import { backendSuite } from '../../src/testing/backend-suite.js';
import { damageBytes } from '../damage-files.js';
import { newFolder, withoutGetSync } from './databases.js';

/** For each kind, a new place: a function that is called at each open. LevelDB itself is in `level-backend.test.ts`. */
const KINDS: Record<string, () => (opens: number) => LevelBackendOptions> = {
  'a sublevel of LevelDB, without a cache'() {
    const folder = newFolder();
    return () => {
      const root = new Level(folder);
      const db = root.sublevel('a').sublevel('b');
      db.once('closed', () => closing.push(root.close()));
      return { db, cacheBytes: 0 };
    };
  },
  'LevelDB without and with getSync in turns'() {
    const folder = newFolder();
    return (opens) => ({ db: opens % 2 === 0 ? withoutGetSync(new Level(folder)) : new Level(folder) });
  },
  'memory-level'() {
    const db = new MemoryLevel();
    return () => ({ db });
  },
};
const closing: Promise<void>[] = [];

describe.each(Object.entries(KINDS))('the backend on %s', (_, newPlace) => {
  const place = () => {
    const optionsOf = newPlace();
    let opens = 0;
    const remove = async (): Promise<void> => void (await Promise.all(closing.splice(0)));
    const damage = async (bytes: Uint8Array): Promise<void> => {
      await remove();
      const { db } = optionsOf(opens);
      await db.open();
      const records = await db.iterator({ ...BINARY, gte: Uint8Array.of(0), lt: Uint8Array.of(0xff) }).nextv(100);
      await db.batch(
        records.map(([key, value]) => ({ type: 'put', key, value: damageBytes(Buffer.from(value), bytes) })),
        { ...BINARY, sync: true },
      );
      await db.close();
    };
    return { remove, damage, open: () => remove().then(() => openLevelBackend(optionsOf(opens++))) };
  };
  for (const { name, run } of backendSuite(place, { durable: true, integrity: true })) it(name, run);
});
