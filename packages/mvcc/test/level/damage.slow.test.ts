import { SeededRandom } from '@kontiki/std';
import { runDamageSeeds } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { BINARY } from '../../src/adapters/level-records.js';
import { check, read, write } from './damage-scenario.js';
import { newFolder, simulatedDisk, withoutGetSync } from './databases.js';

it('gives no wrong answer if any record is lost, altered, outdated or no longer deleted', async () => {
  const [source, random] = [simulatedDisk(), new SeededRandom(1)];
  const writeAndList = async (): Promise<[Uint8Array, Uint8Array][]> => {
    await write(source, random, 20);
    await source.open();
    return source.iterator<Uint8Array, Uint8Array>(BINARY).all();
  };
  const [earlier, records] = [await writeAndList(), await writeAndList()];
  const expected = await read(source);
  const altered = records.map(([key, value]) => [key, value.map((byte, i) => byte ^ Number(i === value.length - 1))]);
  for (const [key, value] of [...earlier, ...altered, ...records.map(([key]) => [key])]) {
    const db = simulatedDisk();
    await db.batch(
      records.map(([key, value]) => ({ type: 'put', key, value })),
      BINARY,
    );
    await check(
      read(db, () => (value === undefined ? db.del(key, BINARY) : db.put(key, value, BINARY))),
      expected,
    );
    await check(read(db), expected);
    await check(read(withoutGetSync(db)), expected);
  }
});

it('gives no wrong answer after random damage to the files of LevelDB', () => {
  expect(runDamageSeeds(new URL('./damage-main.ts', import.meta.url), newFolder(), 40)).toContain('reported');
});
