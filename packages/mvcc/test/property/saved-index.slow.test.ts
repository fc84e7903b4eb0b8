/**
 * The index is saved while few keys are put, deleted and compacted, and the process is killed or the power is cut. What is opened from it is the same as in the
 * reference model: above all, a deleted key does not exist again because the saved index contains it.
 */
import { fromLatin1 } from '@kontiki/std';
import type { PowerCutMode } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { single } from '../../src/range.js';
import type { Op } from '../../src/txn/txn.js';
import { StoreScenario } from './store-scenario.js';

type Step =
  | { readonly kind: 'put' | 'delete'; readonly key: number }
  | { readonly kind: 'compact' | 'pass' | 'kill' }
  | { readonly kind: 'power cut'; readonly tear: PowerCutMode; readonly seed: number };

const of = <K extends Step['kind']>(kind: K) => ({ kind: fc.constant(kind) });
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 5, arbitrary: fc.record({ ...of('put'), key: fc.nat(4) }) },
  { weight: 5, arbitrary: fc.record({ ...of('delete'), key: fc.nat(4) }) },
  { weight: 3, arbitrary: fc.record(of('compact')) },
  { weight: 4, arbitrary: fc.record(of('pass')) },
  { weight: 2, arbitrary: fc.record(of('kill')) },
  {
    weight: 1,
    arbitrary: fc.record({
      ...of('power cut'),
      tear: fc.constantFrom<PowerCutMode[]>('any', 'lost', 'kept', 'bytes', 'sectors'),
      seed: fc.nat(),
    }),
  },
);

it('a store is opened from the last saved index after a crash', async () => {
  let opened = 0;
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 50, size: 'max' }), async (steps) => {
      const scenario = await StoreScenario.open();
      for (const step of steps) {
        const { clock, store, backend, model } = scenario;
        if (step.kind === 'put' || step.kind === 'delete') {
          const key = `k${step.key}`;
          const op: Op =
            step.kind === 'put'
              ? { kind: 'put', key, value: fromLatin1(String(model.revision)) }
              : { kind: 'delete', range: single(key) };
          scenario.apply({ kind: 'txn', txn: { compares: [], success: [op], failure: [] } });
        } else if (step.kind === 'compact') {
          scenario.apply({ kind: 'compact', revision: model.revision });
          await clock.until(store.compacted());
        } else if (step.kind === 'pass') await scenario.pass(60);
        else {
          await clock.until(backend.commit());
          await ('tear' in step ? scenario.crash(step.tear, step.seed) : scenario.crash(undefined, 0));
          if (scenario.openedFromIndex) opened++;
        }
      }
      await scenario.checkEverything();
    }),
    { numRuns: Number(process.env['MVCC_RUNS'] ?? 100) },
  );
  expect(opened).toBeGreaterThan(25);
});
