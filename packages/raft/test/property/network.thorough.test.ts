import * as fc from 'fast-check';
import { it } from 'vitest';
import { run } from './schedule.js';

it.each([
  { voters: 3, isChanging: true, numRuns: 10_000 },
  { voters: 3, isChanging: false, numRuns: 5000 },
  { voters: 1, isChanging: true, numRuns: 2000 },
  { voters: 2, isChanging: false, numRuns: 1000 },
  { voters: 5, isChanging: false, numRuns: 2000 },
])(
  'Raft keeps its guarantees in many schedules: %o',
  { timeout: 3_600_000 },
  async ({ voters, isChanging, numRuns }) => {
    await fc.assert(
      fc.property(fc.noShrink(fc.noBias(fc.integer())), (seed) => void run(seed, voters, 1500, {}, isChanging)),
      { numRuns },
    );
  },
);
