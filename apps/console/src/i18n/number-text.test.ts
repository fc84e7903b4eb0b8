import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { numberText } from './number-text.js';

it('groups the digits as browsers do in English', async () => {
  await fc.assert(
    fc.property(fc.nat(), (value) => {
      expect(numberText(value)).toBe(value.toLocaleString('en'));
    }),
  );
});

it('has a decimal for small numbers only', () => {
  expect([0.04, 7, 7.26, 99.6, 1234.56].map(numberText)).toEqual(['0', '7', '7.3', '100', '1,235']);
});
