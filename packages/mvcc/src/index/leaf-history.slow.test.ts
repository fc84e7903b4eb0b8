import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LeafHistory, NOT_FOUND } from './leaf-history.js';

const WIDTH = 8;

const entry = fc.nat(WIDTH - 1);
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constant('append' as const), entry, count: fc.integer({ min: 1, max: 20 }) }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('drop oldest' as const), entry, count: fc.nat(50) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('insert' as const), entry }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('remove' as const), entry }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('split' as const), entry }) },
);

/** Compares all that can be asked with the reference model: an array of values for each entry. */
function expectSame(history: LeafHistory, model: readonly (readonly number[])[], revision: number) {
  for (const [at, values] of model.entries()) {
    expect(history.count(at)).toBe(values.length / 2);
    const older = history.get(at);
    expect(Array.from({ length: older?.length ?? 0 }, (_, i) => older!.at(i))).toEqual(values);
    const skipped = values.length > 2 ? 2 : 0;
    const copied = new Float64Array(values.length);
    expect(history.copy(at, skipped, copied, 0)).toBe(values.length - skipped);
    expect([...copied.subarray(0, values.length - skipped)]).toEqual(values.slice(skipped));
    const meant = values.findLastIndex((value, i) => i % 2 === 0 && value <= revision);
    const position = history.find(at, revision);
    if (meant < 0) expect(position).toBe(NOT_FOUND);
    else expect([history.mainAt(at, position), history.codeAt(at, position)]).toEqual(values.slice(meant, meant + 2));
  }
}

it('has the same older versions as an array for each entry', async () => {
  let longest = 0;
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), fc.nat(400), (steps, revision) => {
      let history = new LeafHistory(WIDTH);
      let model: number[][] = [[]];
      let main = 1;
      for (const change of steps) {
        const at = change.entry % model.length;
        if (change.kind === 'append') {
          for (let i = 0; i < change.count; i++, main++) {
            history.append(at, main, main + 0.5, 16);
            model[at]!.push(main, main + 0.5);
          }
          longest = Math.max(longest, model[at]!.length);
        } else if (change.kind === 'drop oldest') {
          model[at] = model[at]!.slice(2 * change.count);
          history.set(at, model[at]!.length === 0 ? undefined : [...model[at]!]);
        } else if (change.kind === 'insert' && model.length < WIDTH) {
          history.insertEntry(at, model.length);
          model.splice(at, 0, []);
        } else if (change.kind === 'remove' && model.length > 1) {
          history.removeEntry(at, model.length);
          model.splice(at, 1);
        } else if (change.kind === 'split' && at > 0) {
          const right = new LeafHistory(WIDTH);
          right.take(history, at, model.length, 0);
          expectSame(history, [...model.slice(0, at), ...model.slice(at).map(() => [])], revision);
          history = right;
          model = model.slice(at);
        }
        expectSame(history, model, revision);
      }
    }),
    { numRuns: 150 },
  );
  expect(longest).toBeGreaterThan(100);
});
