import { expect, it } from 'vitest';
import { booleanFromYaml, durationFromYaml, integerFromYaml } from './yaml-forms.js';

it('converts the booleans of YAML 1.1', () => {
  for (const text of ['yes', 'Yes', 'on', 'ON', 'y', 'TRUE', 'True']) expect(booleanFromYaml(text)).toBe('true');
  for (const text of ['no', 'Off', 'n', 'FALSE']) expect(booleanFromYaml(text)).toBe('false');
  expect(booleanFromYaml('maybe')).toBe('maybe');
});

it.each([
  ['8e9', '8000000000'],
  ['8.0E+9', '8000000000'],
  ['10000.0', '10000'],
  ['-1e3', '-1000'],
  ['1_000.', '1000'],
  ['08', '8'],
  // Go reads these itself, and an error message shows what was written.
  ['010', '010'],
  ['0x1e3', '0x1e3'],
  ['10_000', '10_000'],
  ['1.5', '1.5'],
  ['1e30', '1e30'],
  ['10,000', '10,000'],
  ['abc', 'abc'],
])('takes %s for the whole number %s', (text, expected) => {
  expect(integerFromYaml(text)).toBe(expected);
});

it('adds nanoseconds to durations without a unit', () => {
  expect(['5000000000', '5e9', '5_000', '10m', '1.5'].map(durationFromYaml)).toEqual([
    '5000000000ns',
    '5000000000ns',
    '5000ns',
    '10m',
    '1.5',
  ]);
});
