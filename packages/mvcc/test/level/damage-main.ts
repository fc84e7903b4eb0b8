/* Damages copies of a database, and fails at a wrong answer. See `runDamageSeeds`. */
import { cpSync, writeSync } from 'node:fs';
import { SeededRandom } from '@kontiki/std';
import { damageLevelFile } from '@kontiki-tools/harness';
import { Level } from 'level';
import { check, read, write } from './damage-scenario.js';

const [home, first, end] = process.argv.slice(2);
const intact = `${home}/intact`;
for (const compression of [true, false])
  await write(new Level(intact, { compression }), new SeededRandom(Number(compression)), 200);
const expected = await read(new Level(copy('expected')));

function copy(name: string): string {
  cpSync(intact, `${home}/${name}`, { recursive: true });
  return `${home}/${name}`;
}

async function isReported(seed: number): Promise<boolean> {
  const folder = copy(`${seed}`);
  const damage = (): void => damageLevelFile(folder, new SeededRandom(seed));
  if (seed % 2 === 0) damage();
  await using db = new Level(folder);
  return await check(read(db, seed % 2 === 1 ? damage : undefined), expected);
}

for (let seed = Number(first); seed < Number(end); seed++)
  writeSync(1, (await isReported(seed)) ? 'reported\n' : 'correct\n');
