import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { run } from './twin.js';

describe('drivers under crashes, message loss and slow disks match the reference model', () => {
  it.each([1, 3])('with %i members', async (size) => {
    await fc.assert(
      fc.property(fc.integer(), async (seed) => {
        await run(seed, size, 400);
      }),
      { numRuns: 25 },
    );
  });

  it('a single member allows local reads, except while committed entries are unapplied', async () => {
    const { readsAtOnce } = await run(1, 1, 400);
    expect(readsAtOnce).toBeGreaterThan(50);
    expect(readsAtOnce).toBeLessThan(2 * 61);
  });

  it('the schedules include enough successful calls', async () => {
    let [acknowledged, reads, failures] = [0, 0, 0];
    for (let seed = 1; seed <= 15; seed++) {
      const history = await run(seed, 3, 400);
      acknowledged += history.acknowledged.size;
      reads += history.reads;
      failures += history.failures;
    }
    expect(acknowledged).toBeGreaterThan(100);
    expect(reads).toBeGreaterThan(50);
    expect(failures).toBeGreaterThan(20);
  });
});
