import type { Step } from '@kontiki/diagnosis';
import { expect, it } from 'vitest';
import { type Choices, planRemedy } from './remedy-operator.js';

const stop = (text: string, condition?: string): Step => ({
  text,
  action: { kind: 'stop' },
  ...(condition && { condition }),
});
const REMEDY: Step[] = [
  { text: 'a', action: { kind: 'start' } },
  stop('b', 'hangs'),
  stop('c', 'otherwise'),
  stop('d', 'full'),
];
const plan = (choices: Choices, remedy = REMEDY) => planRemedy(remedy, choices).map(({ text }) => text);

it('takes the steps that apply', () => {
  expect(plan({ conditions: ['hangs'] })).toEqual(['a', 'b']);
  expect(plan({ conditions: ['full'], impossible: 'start' })).toEqual(['c', 'd']);
});

it('rejects a step that a program cannot perform', () => {
  expect(() => plan({}, [{ text: 'Halt m1' }])).toThrow('neither an action nor a command');
});

it.for<Choices>([{ conditions: ['frozen'] }, { impossible: 'force' }, { actions: { force() {} } }])(
  'rejects a decision about a step that is not printed: %o',
  (choices) => {
    expect(() => plan(choices)).toThrow(/no step has (frozen|force)/);
  },
);
