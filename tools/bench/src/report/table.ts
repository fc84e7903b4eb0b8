import type { Figure } from '../figure.js';
import type { Limit } from '../limits/limit.js';
import type { Spread } from '../spread.js';
import { REFERENCE, type Row, type Spreads, type Summary } from './summary.js';

/** The cells as text; the first row is the header. The first `left` columns are text, the others numbers. */
export interface Table {
  readonly rows: readonly (readonly string[])[];
  readonly left: number;
  /** Sentences that say how it was measured. */
  readonly conditions?: string | undefined;
}

/** A row per load and server, and one with the ratios. Medians. @param withRange  names of figures */
export function workTable(
  summaries: readonly Summary[],
  figures: readonly Figure[],
  withRange: readonly string[],
): Table {
  const cells = (spreads: Spreads, format: Format): string[] =>
    figures.map(({ name }) => (withRange.includes(name) ? cellWithRange : cell)(spreads[name], format));
  const rows = summaries.flatMap(({ load, rows: contestants }) =>
    [
      ...contestants.map(({ contestant, figures: spreads }) => [contestant, ...cells(spreads, figure)]),
      ...contestants.flatMap((row) =>
        row.ratios === undefined ? [] : [[ratioTitle(row), ...cells(row.ratios, ratio)]],
      ),
    ].map((row, i) => [i === 0 ? load.title : '', ...row]),
  );
  return { rows: [['load', 'server', ...figures.map(titleOf)], ...rows], left: 2 };
}

/** The other figures of a load: a row per figure, a column per server. */
export function ownTable({ load, rows }: Summary): Table {
  const compared = rows.filter(({ ratios }) => ratios !== undefined);
  const head = [load.title, ...rows.map(({ contestant }) => contestant), ...compared.map(ratioTitle)];
  const body = (load.figures ?? []).map((each) => [
    titleOf(each),
    ...rows.map(({ figures }) => cellWithRange(figures[each.name], figure)),
    ...compared.map(({ ratios }) => cell(ratios?.[each.name], ratio)),
  ]);
  return { rows: [head, ...body], left: 1 };
}

function titleOf({ title, unit }: Figure): string {
  return unit === undefined ? title : `${title}, ${unit}`;
}

function ratioTitle({ contestant, reference }: Row): string {
  return `${contestant} / ${reference === REFERENCE ? REFERENCE : 'baseline'}`;
}

type Format = (value: number) => string;

function cell(spread: Spread | undefined, format: Format): string {
  return spread === undefined ? '' : format(spread.median);
}

export function cellWithRange(spread: Spread | undefined, format: Format): string {
  if (spread === undefined) return '';
  const [median, min, max] = [format(spread.median), format(spread.min), format(spread.max)];
  return min === max ? median : `${median} (${min}-${max})`;
}

export function limitsTable(limits: readonly Limit[]): Table {
  const rows = limits.map(({ name, perSecond, p50Ms, p99Ms, cpuMicrosPerRequest }) => [
    name,
    figure(perSecond),
    figure(p50Ms),
    figure(p99Ms),
    cpuMicrosPerRequest === undefined ? '' : figure(cpuMicrosPerRequest),
  ]);
  return { rows: [['limit of this machine', 'per s', 'p50 ms', 'p99 ms', 'CPU µs'], ...rows], left: 1 };
}

/** For a terminal: columns separated by two spaces. */
export function plain({ rows, left }: Table): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const line = (row: readonly string[]): string =>
    row
      .map((cell, i) => (i < left ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!)))
      .join('  ')
      .trimEnd();
  return rows.map(line).join('\n');
}

export function markdown({ rows, left }: Table): string {
  const [head, ...body] = rows;
  const line = (row: readonly string[]): string => `| ${row.join(' | ')} |`;
  return [line(head!), line(head!.map((_, i) => (i < left ? '---' : '--:'))), ...body.map(line)].join('\n');
}

/** A number with three significant digits, more if it is large. */
export function figure(value: number): string {
  const digits = value >= 100 ? 0 : value >= 10 ? 1 : 2;
  return value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

export function ratio(value: number): string {
  return `${value.toFixed(2)}x`;
}
