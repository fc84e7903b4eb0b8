/* Damages copies of a database, and fails at a wrong answer. See `runDamageSeeds`. */

import assert from 'node:assert/strict';
import { cpSync, writeSync } from 'node:fs';
import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { damageLevelFile } from '@kontiki-tools/harness';
import { Level } from 'level';
import { CheckedStore } from '../../src/level/checked-store.js';

const [home, first, end] = process.argv.slice(2);
const HISTORY = { id: 'owner', includes: () => true };
const random = new SeededRandom(1);
const keys = Array.from({ length: 300 }, (_, i) => `k${100 + i}`);
const states = [new Map<string, string | undefined>()];
const levelAt = (name: string): Level<Uint8Array, Uint8Array> => new Level(`${home}/${name}`, { compression: false });
// Each open turns the log into a table.
for (let opens = 0; opens < 3; opens++) {
  await using level = levelAt('intact');
  const store = new CheckedStore(level);
  await store.open('owner', HISTORY);
  for (let batches = 0; batches < 10; batches++) {
    const state = new Map(states.at(-1));
    const changes = Array.from({ length: 30 }, (_, i) => {
      const [key, value] = [
        keys[random.int(300)]!,
        i % 4 === 0 ? undefined : `${random.bits64()}`.repeat(opens ** 4 + 1),
      ];
      state.set(key, value);
      return { key: fromLatin1(key), value: value === undefined ? undefined : fromLatin1(value) };
    });
    await store.write(changes, states.push(state) - 1);
  }
}

async function isReported(seed: number): Promise<boolean> {
  const random = new SeededRandom(seed);
  let reports = 0;
  const onError = (error: { code?: string }): void => {
    if (error.code !== 'CORRUPT') throw error;
    reports++;
  };
  const folder = `${home}/copy-${seed}`;
  cpSync(`${home}/intact`, folder, { recursive: true });
  if (seed % 2 === 0) damageLevelFile(folder, random);
  await using level = levelAt(`copy-${seed}`);
  const store = new CheckedStore(level);
  const index = await store.open('owner', HISTORY).catch(onError);
  if (index === undefined) return true;
  if (seed % 2 === 1) damageLevelFile(folder, random);
  const state = states[index]!;
  const get = async (key: string): Promise<void> => {
    const [value] = await store.getMany([fromLatin1(key)]);
    assert.deepEqual(value && toLatin1(value), state.get(key));
  };
  const list = async (reverse: boolean): Promise<void> => {
    const cursor = await store.cursor({ reverse });
    for (const key of reverse ? keys.toReversed() : keys) {
      if (state.get(key) === undefined) continue;
      assert.deepEqual(
        (await cursor.nextv(1)).flat().map((bytes) => toLatin1(bytes)),
        [key, state.get(key)],
      );
    }
    assert.deepEqual(await cursor.nextv(1), []);
  };
  await Promise.all([...keys.map(get), list(false), list(true)].map((read) => read.catch(onError)));
  return reports > 0;
}

for (let seed = Number(first); seed < Number(end); seed++)
  writeSync(1, (await isReported(seed)) ? 'reported\n' : 'correct\n');
