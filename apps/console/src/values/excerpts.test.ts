import { expect, it } from 'vitest';
import { excerptsOf, summaryOf } from './excerpts.js';

it('shows where two values differ, also if that is late or invisible', () => {
  const same = 'x'.repeat(1000);
  expect(excerptsOf([`${same}a`, `${same}b`])).toEqual([`…${'x'.repeat(20)}a`, `…${'x'.repeat(20)}b`]);
  expect(excerptsOf([`${same.repeat(99)}a`, `${same.repeat(99)}b`])).toEqual([
    `…${'x'.repeat(20)}a`,
    `…${'x'.repeat(20)}b`,
  ]);
  expect(excerptsOf(['a\r\n', 'a\n'])).toEqual(['a␍\n', 'a\n']);
  expect(excerptsOf(['a', '\xff'])).toEqual(['61', 'ff']);
  expect(excerptsOf([same])).toEqual([`${'x'.repeat(160)}…`]);
});

it.each([
  ['{\r\n  "a": 1\r\n}', 14, '{ "a": 1 }'],
  ['ab\xe4\xb8', 99, 'ab…'],
  ['ab\xe4\xb8', 4, undefined],
  ['a\0b', 3, undefined],
  ['k8s\0\n\x09\n\x02v1\x12\x03Pod\x12\xff', 900, 'Pod (v1)'],
  ['k8s\0\n\x7f', 6, undefined],
])('a value that begins with %j and has %i bytes is summed up as %j', (start, size, summary) => {
  expect(summaryOf(start, size)).toBe(summary);
});
