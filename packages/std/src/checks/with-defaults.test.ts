import { expect, it } from 'vitest';
import { withDefaults } from './with-defaults.js';

it('adds defaults for options that are missing or undefined', () => {
  const defaults = { a: 1, b: true, c: 'c' };
  expect(withDefaults(defaults, { a: undefined, b: false })).toEqual({ a: 1, b: false, c: 'c' });
  expect(withDefaults(defaults)).toEqual(defaults);
});
