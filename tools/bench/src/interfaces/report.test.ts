import { expect, it } from 'vitest';
import type { Machine } from '../machine.js';
import { type Row, type Section, timePair } from './part.js';
import { failuresIn, pageOf, tableOf } from './report.js';

const sectionOf = (...results: Row['results']): Section => ({
  title: 'tool',
  inputs: ['1 key', '9 keys'],
  rows: [{ name: 'get', versus: 'peer', results }],
});

it('shows the ratio and both times, and no time after a failure', () => {
  const sections = [sectionOf({ oursMs: 30, theirsMs: 20 }, new Error('wrong'))];
  expect(tableOf(sections).rows.at(-1)).toEqual(['get', '1.50x (30.0/20.0)', 'failed', 'peer']);
  expect(failuresIn(sections)).toEqual(['tool, get, 9 keys: wrong']);
});

it('lists the workloads of sweeps that are behind, worst first, below one heading', () => {
  const sweepOf = (behind: Record<string, number>): Section =>
    sectionOf(undefined, { oursMs: 1, theirsMs: 2, behind: new Map(Object.entries(behind)) });
  const { rows } = tableOf([sweepOf({ a: 1.1, b: 2 }), sweepOf({}), sweepOf({ a: 2, b: 3, c: 4, d: 5 })]);
  expect(rows.slice(1).map(([, cell]) => cell)).toEqual([
    '**1 key**',
    'b 2.00x, a 1.10x',
    'none',
    'd 5.00x, c 4.00x, b 3.00x, and 1 more',
  ]);
});

it('replaces the figures of a page, and keeps its causes', () => {
  const pageWith = (oursMs: number, previous?: string): string =>
    pageOf([sectionOf({ oursMs, theirsMs: 1 })], {} as Machine, '2030-01-01', previous);
  const causes = '\n## Causes\n\nNode starts slowly.\n';
  expect(pageWith(3, pageWith(2) + causes)).toBe(pageWith(3) + causes);
});

it('lets the sides take turns to begin, and takes their medians', async () => {
  let calls = 0;
  const side = async (): Promise<number> => ++calls;
  expect(await timePair({ name: '', versus: '', ours: side, theirs: side }, 3)).toEqual({ oursMs: 4, theirsMs: 3 });
});
