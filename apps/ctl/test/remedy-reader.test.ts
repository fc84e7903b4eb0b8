import { expect, it } from 'vitest';
import { type Action, type Decisions, planRemedy } from './remedy-reader.js';

/** Returns the members that a remedy stops. */
function follow(texts: readonly string[], decisions: Decisions = {}): readonly unknown[] {
  const stop: Action = [/Stop (m\d)/, (name) => name];
  const remedy = texts.map((text) => ({ text }));
  return planRemedy(remedy, [stop], decisions).flatMap(({ tasks }) => tasks.map((task) => task()));
}

it('performs each sentence of the steps that apply', () => {
  const remedy = ['Stop m1. Stop m2', 'If it hangs, stop m3', 'Otherwise stop m4', 'Only if it is full: stop m5'];
  expect(follow(remedy, { conditions: /hangs/ })).toEqual(['m1', 'm2', 'm3']);
  expect(follow(remedy, { conditions: /full/, impossible: /m1/ })).toEqual(['m4', 'm5']);
});

it.for(['Halt m1', 'Stop m1, and delete its data', 'Stop m1. Delete its data', 'Never stop m1'])(
  'rejects "%s"',
  (text) => {
    expect(() => follow([text])).toThrow('unknown advice');
  },
);

it.for<Decisions>([{ conditions: /hangs/ }, { impossible: /hangs/ }, { actions: [[/hangs/, () => {}]] }])(
  'rejects a decision about a step that is not printed: %o',
  (decisions) => {
    expect(() => follow(['If it is frozen, stop m1'], decisions)).toThrow('no step matches /hangs/');
  },
);
