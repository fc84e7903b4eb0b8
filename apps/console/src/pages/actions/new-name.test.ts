import { expect, it } from 'vitest';
import { newNameOf } from './new-name.js';

it.each([
  ['m/x', 'app/', true, 'app/x'],
  ['x', 'app/', true, 'app/x'],
  ['m/x', 'app', true, 'app'],
  ['m/', 'app/', true, 'app/'],
  ['m/', 'app', false, 'app/'],
  ['m/', '', false, ''],
])('moves %s to %s', (from, typed, isKey, expected) => {
  expect(newNameOf(from, typed, { isKey, separator: '/' })).toBe(expected);
});
