import { cellWithRange, markdown } from '../report/table.js';
import { spread } from '../spread.js';

/** The CPU time of one operation on all members, in microseconds, from one run. */
export interface Pair {
  readonly current: number;
  readonly baseline: number;
}

/** A Markdown table. Ratios are taken within each run, because the machine's speed differs between runs. */
export function pairedText(loads: ReadonlyMap<string, readonly Pair[]>): string {
  const rows = [...loads].map(([name, pairs]) => {
    const cell = (of: (pair: Pair) => number, digits: number): string =>
      cellWithRange(spread(pairs.map(of)), (value) => value.toFixed(digits));
    return [
      name,
      cell(({ current }) => current, 1),
      cell(({ baseline }) => baseline, 1),
      cell(({ current, baseline }) => current / baseline, 3),
    ];
  });
  return markdown({ rows: [['load', 'CPU, µs', 'baseline, µs', 'ratio'], ...rows], left: 1 });
}
