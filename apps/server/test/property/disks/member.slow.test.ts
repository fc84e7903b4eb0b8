/**
 * The member that the server runs, on disks that fail in every way a real one does: whatever happens, it starts again by itself and has
 * everything that it acknowledged.
 *
 * `KONTIKI_HISTORIES` sets how many histories are tried: 500 take some minutes.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FAULTS, type Fault } from './faults.js';
import { MemberHistory } from './member-history.js';

it('a member keeps what it acknowledged, whatever its disk does', async () => {
  const counts = Object.fromEntries(FAULTS.map((fault) => [fault, 0])) as Record<Fault, number>;
  let acknowledged = 0;
  await fc.assert(
    fc.property(fc.noShrink(fc.nat()), async (seed) => {
      acknowledged += await new MemberHistory(seed, FAULTS, counts).run();
    }),
    { numRuns: Number(process.env['KONTIKI_HISTORIES'] ?? 10), endOnFailure: true },
  );
  // It would be no proof if nothing had gone wrong.
  expect(Math.min(...Object.values(counts)), JSON.stringify(counts)).toBeGreaterThan(0);
  expect(acknowledged).toBeGreaterThan(100);
});
