import { expect, it } from 'vitest';
import { pairedText } from './report.js';

it('takes the ratio within each run, not that of the medians', () => {
  const pairs = [
    { current: 10, baseline: 20 },
    { current: 15, baseline: 10 },
    { current: 44, baseline: 40 },
  ];
  expect(pairedText(new Map([['put', pairs]]))).toContain(
    '| put | 15.0 (10.0-44.0) | 20.0 (10.0-40.0) | 1.100 (0.500-1.500) |',
  );
});
