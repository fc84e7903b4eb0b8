import { expect, it } from 'vitest';
import { excerptsOf } from './excerpts.js';

it('shows where two values differ, also if that is late or invisible', () => {
  const same = 'x'.repeat(1000);
  expect(excerptsOf([`${same}a`, `${same}b`])).toEqual([`…${'x'.repeat(20)}a`, `…${'x'.repeat(20)}b`]);
  expect(excerptsOf(['a\r\n', 'a\n'])).toEqual(['a␍\n', 'a\n']);
  expect(excerptsOf(['a', '\xff'])).toEqual(['61', 'ff']);
  expect(excerptsOf([same])).toEqual([`${'x'.repeat(160)}…`]);
});
