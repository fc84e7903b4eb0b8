import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { NO_ROW } from './lease-rows.js';
import { RowQueue } from './row-queue.js';

it('has the same first row as a sorted list', async () => {
  const row = fc.nat(40);
  const step = fc.oneof(
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('set' as const), row, time: fc.nat(5) }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('delete' as const), row }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('renumber' as const), row, to: row }) },
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const queue = new RowQueue();
      const twin = new Map<number, { time: number; turn: number }>();
      for (const [turn, change] of steps.entries()) {
        if (change.kind === 'set') {
          queue.set(change.row, change.time, turn);
          twin.set(change.row, { time: change.time, turn });
        } else if (change.kind === 'delete') {
          queue.delete(change.row);
          twin.delete(change.row);
        } else if (!twin.has(change.to)) {
          queue.renumber(change.row, change.to);
          const queued = twin.get(change.row);
          twin.delete(change.row);
          if (queued !== undefined) twin.set(change.to, queued);
        }
        const [first] = [...twin].sort(([, a], [, b]) => a.time - b.time || a.turn - b.turn);
        expect(queue.first).toBe(first?.[0] ?? NO_ROW);
        if (first !== undefined) expect([queue.firstTime, queue.firstTieBreaker]).toEqual(Object.values(first[1]));
      }
    }),
    { numRuns: 500 },
  );
});
