import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { run } from './schedule.js';

describe('Raft keeps its guarantees under network, disk and process faults', () => {
  it.each([1, 2, 3, 5])('with %i voters', async (size) => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        run(seed, size, 1500);
      }),
      { numRuns: 30 },
    );
  });

  it('without pre-vote and quorum checks', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        run(seed, 3, 1500, { preVote: false, checkQuorum: false });
      }),
      { numRuns: 30 },
    );
  });

  it.each([1, 3])('with %i voters and membership changes', async (size) => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        run(seed, size, 1500, {}, true);
      }),
      { numRuns: 30 },
    );
  });

  it('the schedules reach the intended situations', () => {
    const total = { answeredReads: 0, leaders: 0, restarts: 0, snapshots: 0, configurations: 0, stranded: 0 };
    let [earlyCommits, missedChanges] = [0, 0];
    for (let seed = 0; seed < 40; seed++) {
      const { counts } = run(seed, 3, 1500, {}, seed % 2 === 0);
      total.answeredReads += counts.answeredReads;
      total.leaders += counts.leaders.size;
      total.restarts += counts.restarts;
      total.snapshots += counts.snapshots;
      total.configurations += counts.configurations.size;
      earlyCommits += counts.earlyCommits;
      missedChanges += counts.missedChanges;
      total.stranded += counts.stranded;
    }
    expect(total.answeredReads).toBeGreaterThan(50);
    expect(total.leaders).toBeGreaterThan(80);
    expect(total.restarts).toBeGreaterThan(50);
    expect(total.snapshots).toBeGreaterThan(20);
    expect(total.configurations).toBeGreaterThan(40);
    expect(earlyCommits).toBeGreaterThan(20);
    expect(missedChanges).toBeGreaterThan(2);
    expect(total.stranded).toBeLessThan(3);
  });
});
