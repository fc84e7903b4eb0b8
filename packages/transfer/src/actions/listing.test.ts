import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MemoryStore } from '../testing/memory-store.js';
import { findPresent, readEarlier, readRevisions } from './listing.js';
import { planMove } from './move.js';
import { runPlan } from './run.js';
import { planUndo, readWrites } from './undo.js';

const keys = fc.uniqueArray(fc.string({ unit: fc.constantFrom('a', 'b', '\xff'), minLength: 1, maxLength: 3 }));
const filled = (count: number): MemoryStore =>
  new MemoryStore().put(Array.from({ length: count }, (_, i) => [`a/${1000 + i}`, 'v']));

it('finds what reads of single keys find, among other keys and without a permission for those', async () => {
  await fc.assert(
    fc.property(keys, keys, fc.boolean(), async (stored, wanted, isDenied) => {
      const store = new MemoryStore();
      for (const key of stored) store.put([[key, key]]);
      if (isDenied) store.range = () => Promise.reject(new Error('etcdserver: permission denied'));
      const options = { maxTxnOps: 2 };
      const revisionOf = await readRevisions(store, [wanted], options);
      expect(wanted.map(revisionOf)).toEqual(wanted.map((key) => store.at().get(key)?.modRevision ?? 0));
      const present = await store.read(wanted.toSorted());
      expect(wanted.filter(await findPresent(store, wanted, options))).toEqual(
        expect.arrayContaining(present.map(({ key }) => key)),
      );
      const { revision } = store;
      for (const key of stored.slice(1)) store.delete(key);
      const selection = wanted.map((key) => ({ key }));
      expect(await readEarlier(store, selection, { ...options, revision })).toEqual(present);
    }),
    { numRuns: 500 },
  );
});

it('moves many keys with few requests other than its writes', async () => {
  const store = filled(2000);
  const plan = await planMove(store, { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'b/' });
  expect(await runPlan(store, plan)).toMatchObject({ ending: 'complete', done: 2000, changedSince: [] });
  expect(store.requests - plan.transactions).toBeLessThan(20);
});

it('plans the undo of a deleted folder with few requests', async () => {
  const store = filled(4000);
  store.commit({ conditions: [], operations: [{ type: 'delete', key: 'a/', end: 'a0' }] });
  const writes = await readWrites(store, store.revision);
  const plan = await planUndo(store, { writes, recreatesLeased: false, dropsEndedLeases: false });
  expect(plan.count).toBe(4000);
  expect(store.requests).toBeLessThan(20);
});
