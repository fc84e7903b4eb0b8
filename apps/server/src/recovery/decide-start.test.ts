import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decideStart, type StartDecision, type StartFacts } from './decide-start.js';

const flag = fc.boolean();
const facts: fc.Arbitrary<StartFacts> = fc.record({
  hasForceFlag: flag,
  data: fc.constantFrom('empty', 'new', 'present', 'present', 'present'),
  forceRecord: fc.constantFrom('none', 'pending', 'here', 'elsewhere'),
  marks: fc.record({
    refused: fc.constantFrom(false, false, true),
    removed: flag,
    exported: fc.constantFrom(false, false, true),
  }),
  cluster: fc.constantFrom('alone', 'pair', 'several'),
  isRenamed: flag,
});
const world = fc.record({ 'partner is gone': flag, 'original runs': flag });

function forAllStarts(check: (given: StartFacts, decision: StartDecision, truth: Record<string, boolean>) => void) {
  return fc.assert(
    fc.property(facts, world, (given, truth) => {
      const answers: Record<string, boolean> = {};
      let decision = decideStart(given);
      for (; decision.kind === 'ask'; decision = decideStart({ ...given, answers })) {
        expect(answers).not.toHaveProperty([decision.question]);
        answers[decision.question] = truth[decision.question];
      }
      check(given, decision, truth);
    }),
    { numRuns: 2000 },
  );
}

it('a flag that has acted removes no member again, except the lost one of a pair', () =>
  forAllStarts(({ forceRecord, cluster, marks }, { kind }, truth) => {
    if (kind !== 'force' || forceRecord === 'none' || forceRecord === 'pending') return;
    expect([cluster, truth['partner is gone'], marks!.removed]).toEqual(['pair', true, false]);
  }));

it('marked data never runs, and only a force overrides a removal', () =>
  forAllStarts(({ data, marks }, { kind }) => {
    if (data !== 'present') return;
    if (marks!.refused || marks!.exported) expect(['refuse', 'stay stopped']).toContain(kind);
    if (marks!.removed) expect(kind).not.toBe('run');
  }));

it('without the flag, a mark or a second process, every member runs', () =>
  forAllStarts(({ hasForceFlag, marks, forceRecord }, { kind }, truth) => {
    if (hasForceFlag || Object.values(marks!).includes(true) || truth['original runs']) return;
    expect(forceRecord === 'pending' ? ['run', 'force'] : ['run']).toContain(kind);
  }));

it('the flag bootstraps no cluster, and forces no member that has just joined', () =>
  forAllStarts(({ hasForceFlag, data }, { kind }) => {
    if (hasForceFlag && data !== 'present') expect(kind).toBe(data === 'empty' ? 'refuse' : 'run');
  }));
