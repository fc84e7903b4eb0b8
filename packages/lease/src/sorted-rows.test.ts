import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LeaseRows } from './lease-rows.js';
import { sortedRows } from './sorted-rows.js';

it('sorts as Array.sort does, by number and then by id', async () => {
  const number = fc.oneof(fc.constantFrom(0, -0, 60, 3600), fc.double({ noNaN: true }), fc.integer());
  const id = fc.oneof(fc.bigInt(-5n, 5n), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n));
  const entries = fc.uniqueArray(fc.record({ id, number }), { selector: (entry) => entry.id, maxLength: 100 });
  await fc.assert(
    fc.property(entries, (all) => {
      const leases = new LeaseRows();
      for (const entry of all) leases.add(entry.id, 60, 0);
      const found = sortedRows(leases, (row) => all[row]!.number);
      const meant = [...all.keys()].sort((a, b) => {
        const [one, other] = [all[a]!, all[b]!];
        if (one.number !== other.number) return one.number < other.number ? -1 : 1;
        return one.id < other.id ? -1 : 1;
      });
      expect([...found]).toEqual(meant);
    }),
    { numRuns: 500 },
  );
});
