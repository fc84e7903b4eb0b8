import { SeededRandom } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LeaseRows, NO_ROW } from './lease-rows.js';

const id = fc.oneof(fc.bigInt(-20n, 20n), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n));

function expectSame(rows: LeaseRows, twin: Map<bigint, { ttlSeconds: number; remainingSeconds?: number }>) {
  expect(rows.size).toBe(twin.size);
  const ids = Array.from({ length: rows.size }, (_, row) => rows.idOf(row));
  expect(new Set(ids)).toEqual(new Set(twin.keys()));
  for (const [row, found] of ids.entries()) {
    expect(rows.find(found)).toBe(row);
    expect(rows.leaseOf(row)).toEqual({ id: found, ...twin.get(found) });
  }
}

it('has the same leases as a map, in rows without gaps', async () => {
  const step = fc.tuple(fc.constantFrom('add', 'add', 'remove', 'checkpoint'), id, fc.integer({ min: 1, max: 1e9 }));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), fc.array(id), (steps, others) => {
      const rows = new LeaseRows();
      const twin = new Map();
      for (const [kind, leaseId, seconds] of steps) {
        const row = rows.find(leaseId);
        expect(row !== NO_ROW).toBe(twin.has(leaseId));
        if (kind === 'add' && row === NO_ROW) {
          expect(rows.add(leaseId, seconds, 0)).toBe(twin.size);
          twin.set(leaseId, { ttlSeconds: seconds });
        } else if (kind === 'remove' && row !== NO_ROW) {
          rows.remove(row);
          twin.delete(leaseId);
        } else if (kind === 'checkpoint' && row !== NO_ROW) {
          rows.setRemainingSeconds(row, seconds);
          twin.set(leaseId, { ...twin.get(leaseId), remainingSeconds: seconds });
        }
      }
      expectSame(rows, twin);
      for (const other of others) expect(rows.find(other) !== NO_ROW).toBe(twin.has(other));
    }),
    { numRuns: 500 },
  );
});

it('grows to many leases and shrinks again', () => {
  const random = new SeededRandom(1);
  const rows = new LeaseRows();
  const twin = new Map();
  for (const size of [20_000, 100, 5000, 0, 3]) {
    while (twin.size < size) {
      // As etcd's: most bits are the same.
      const leaseId = 0x326963a1b0000000n + BigInt(random.int(2 ** 31));
      if (twin.has(leaseId)) continue;
      rows.add(leaseId, twin.size + 1, 0);
      twin.set(leaseId, { ttlSeconds: twin.size + 1 });
    }
    while (twin.size > size) {
      const row = random.int(rows.size);
      twin.delete(rows.idOf(row));
      rows.remove(row);
    }
    expectSame(rows, twin);
  }
});

it('does not confuse ids with more than 64 bits, or numbers, with the ids of leases', () => {
  const rows = new LeaseRows();
  rows.add(7n, 60, 0);
  for (const other of [7n + 2n ** 64n, 7n - 2n ** 64n, 7, '7', undefined])
    expect(rows.find(other as bigint)).toBe(NO_ROW);
});
