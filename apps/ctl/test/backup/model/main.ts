/*
 * The histories of the model test without the test runner: main.ts KIND FIRST_SEED COUNT.
 */
import { type PlaceKind, runHistories } from './history.js';

const [kind, firstSeed, count] = process.argv.slice(2);
try {
  const restores = await runHistories(kind as PlaceKind, Number(firstSeed), Number(count));
  console.log(`${kind}: ${count} histories from seed ${firstSeed} on, ${restores} restores compared, none wrong`);
} catch (error) {
  console.log((error as Error).message);
  process.exitCode = 1;
}
