import { expect, it } from 'vitest';
import { heapGrowthPercent } from './v8-settings.js';

it('lets a small heap grow by a larger share than a large one', () => {
  expect([10, 64, 2_000].map((mebibytes) => heapGrowthPercent(mebibytes * 2 ** 20))).toEqual([200, 100, 50]);
});
