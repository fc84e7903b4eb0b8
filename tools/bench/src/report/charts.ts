import { type Figure, workFigures } from '../figure.js';
import type { Spread } from '../spread.js';
import { type BarChart, type BarRow, barsSvg } from './bars.js';
import { REFERENCE, type Row, type Summary } from './summary.js';

/** The figures of each load in the chart of all loads. */
const SHOWN = [
  { name: 'perSecond', title: 'throughput' },
  { name: 'p99Ms', title: 'p99 latency' },
  { name: 'cpuMicros', title: 'CPU time for each' },
] as const;

/** A chart of the repeated operations, and one of all other figures; each only if there are servers to compare. */
export function charts(summaries: readonly Summary[]): { readonly name: string; readonly svg: string }[] {
  return [
    { name: 'requests', chart: workChart(summaries) },
    { name: 'others', chart: ownChart(summaries) },
  ].flatMap(({ name, chart }) => (chart.rows.length === 0 ? [] : [{ name, svg: barsSvg(chart) }]));
}

function workChart(summaries: readonly Summary[]): BarChart {
  const rows = summaries.flatMap(({ title, rows: contestants }) =>
    compared(contestants).flatMap((row, i): BarRow[] => {
      const bars = SHOWN.map(({ name }) => betterBy(workFigures.find((figure) => figure.name === name)!, row));
      if (bars.every((bar) => bar === undefined)) return [];
      return [i === 0 ? { label: title, bars } : { label: row.contestant, kind: 'variant', bars }];
    }),
  );
  return { title: `How many times better than ${REFERENCE}`, columns: SHOWN.map(({ title }) => title), rows };
}

/** A column for each server, a row for each figure. */
function ownChart(summaries: readonly Summary[]): BarChart {
  const contestants = [...new Set(summaries.flatMap(({ rows }) => compared(rows).map((row) => row.contestant)))];
  const rows = summaries.flatMap(({ title, own, rows: all }): BarRow[] => {
    const figures = own.map((figure) => ({
      label: figure.title,
      bars: contestants.map((name) => {
        const row = compared(all).find(({ contestant }) => contestant === name);
        return row && betterBy(figure, row);
      }),
    }));
    const some = figures.some(({ bars }) => bars.some((bar) => bar !== undefined));
    return some ? [{ label: title, kind: 'head', bars: [] }, ...figures] : [];
  });
  return { title: `How many times better than ${REFERENCE}`, columns: contestants, rows };
}

function compared(rows: readonly Row[]): readonly Row[] {
  return rows.filter(({ ratios }) => ratios !== undefined);
}

/** The ratio, inverted if necessary so that above 1 is better. */
function betterBy({ name, better }: Figure, { ratios }: Row): Spread | undefined {
  const spread = ratios?.[name];
  // The scale is logarithmic.
  if (spread === undefined || spread.min === 0) return undefined;
  if (better === 'more') return spread;
  return { median: 1 / spread.median, min: 1 / spread.max, max: 1 / spread.min };
}
