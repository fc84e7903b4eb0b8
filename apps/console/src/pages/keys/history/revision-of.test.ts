import { expect, it } from 'vitest';
import { timeText } from '../../../i18n/index.js';
import { revisionOf } from './revision-of.js';

const at = (time: string): number => new Date(`2027-03-${time}`).getTime() / 1000;
const times = [
  [5, at('01T09:00')],
  [20, at('01T23:00')],
  [30, at('02T09:00')],
  [40, at('02T13:30')],
] as const;

it.each([
  [' 25 ', 25],
  ['9', 'time.tooOld'],
  ['41', 'time.future'],
  ['13:29', 30],
  ['~1:30:00\u202fPM', 40],
  ['23:30', 20],
  ['2027-03-02', 20],
  [new Date(at('02T09:30') * 1000).toISOString(), 30],
  [timeText(new Date(at('02T09:30') * 1000)), 30],
  ['2027-03-01 23:30:00 – 09:30:00', 30],
  ['2027-03-01 10:00', 'time.tooOld'],
  ['2027-03-03 10:00', 'time.future'],
  ['2027-02-30', 'time.invalid'],
  ['25:00', 'time.invalid'],
  ['3/2/2027', 'time.invalid'],
  [' ', 'time.invalid'],
])('"%s" means %s', (text, expected) => {
  expect(revisionOf(text, { oldest: 10, newest: 40, times }, new Date(at('02T14:00') * 1000))).toBe(expected);
});
