/*
 * The histories of the model test without the test runner: main.ts KIND FIRST_SEED COUNT.
 */
import { type PlaceKind, runHistories } from './history.js';

const REPORT_EVERY = 50;

const [kind, firstSeed, count] = process.argv.slice(2);
const [first, end] = [Number(firstSeed), Number(firstSeed) + Number(count)];
try {
  let restores = 0;
  for (let seed = first; seed < end; seed += REPORT_EVERY) {
    const histories = Math.min(REPORT_EVERY, end - seed);
    restores += await runHistories(kind as PlaceKind, seed, histories);
    console.log(`${kind}: seeds ${first} to ${seed + histories - 1}, ${restores} restores compared, none wrong`);
  }
} catch (error) {
  console.log((error as Error).message);
  process.exitCode = 1;
}
