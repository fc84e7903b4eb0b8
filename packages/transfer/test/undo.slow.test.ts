import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planMove } from '../src/actions/move.js';
import { resumePlan, runPlan } from '../src/actions/run.js';
import { planUndo, readWrites, writesOf } from '../src/actions/undo.js';
import { type Disturbance, DisturbedStore } from '../src/testing/disturbed-store.js';
import { MemoryStore } from '../src/testing/memory-store.js';

const NAMES = [...'01234'];
const key = fc.constantFrom(...NAMES.flatMap((name) => [`a/${name}`, `b/${name}`]));
const disturbance = fc.oneof<fc.WeightedArbitrary<Disturbance>[]>(
  { weight: 10, arbitrary: fc.constant({ kind: 'none' }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('put'), key, value: fc.constant('theirs') }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete'), key }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('refused', 'lost response', 'delayed', 'arrive') }) },
);
const scenario = fc.record({
  leases: fc.array(fc.constantFrom('', '', 'a1'), { minLength: NAMES.length, maxLength: NAMES.length }),
  maxTxnOps: fc.constantFrom(2, 3, 4, 128),
  isFromHistory: fc.boolean(),
  disturbances: fc.array(disturbance, { maxLength: 40, size: 'max' }),
});

it('an undo of a move loses neither a moved value nor a write of others, whatever interferes', async () => {
  await fc.assert(
    fc.property(scenario, async ({ leases, maxTxnOps, isFromHistory, disturbances }) => {
      const memory = Object.assign(new MemoryStore(), { maxTxnOps });
      memory.stated = { ...memory.stated, maxTxnOps };
      for (const [i, name] of NAMES.entries()) memory.put([[`a/${name}`, name]], leases[i]);
      const move = await planMove(memory, { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'b/' });
      const { doneSteps } = await runPlan(memory, move);
      const writes = isFromHistory ? await readWrites(memory, doneSteps[0]!.revision) : writesOf(doneSteps);
      const store = new DisturbedStore(memory, disturbances);
      const plan = await planUndo(store, { writes, recreatesLeased: false, dropsEndedLeases: false });
      let report = await runPlan(store, plan);
      while (report.ending !== 'complete') report = await resumePlan(store, report, 'without');
      store.arrive();

      const restored = new Set<string>();
      for (const revision of store.ownRevisions) {
        const [before, after] = [memory.at(revision - 1), memory.at(revision)];
        for (const name of NAMES) if (after.get(`a/${name}`)?.value === name) restored.add(name);
        for (const [key, kv] of before) {
          if (after.get(key) === kv) continue;
          expect([key, restored.has(kv.value)]).toEqual([`b/${kv.value}`, true]);
        }
      }
      if (store.touched.size === 0 && !isFromHistory)
        expect([...memory.at().values()].map(({ key, lease }) => key + lease).sort()).toEqual(
          NAMES.map((name, i) => `a/${name}${leases[i]}`),
        );
    }),
    { numRuns: 300 },
  );
});
