import { forCell } from '../formats/text.js';
import type { Rows } from './rows.js';

const GAP = '  ';

/**
 * Columns without lines between them, for a terminal. A row may end early: its last cell, such as an error, then takes the
 * rest of the line.
 *
 * @param dispensable  titles of columns, which are left out in this order until the rest fits
 */
export function fittedTable({ header, rows }: Rows, maxWidth: number, dispensable: readonly string[]): string {
  const lines = [header.map((title) => title.toUpperCase()), ...rows.map((row) => row.map(forCell))];
  const isRest = (line: readonly string[], at: number): boolean => line.length < header.length && at >= line.length - 1;
  let columns = header.map((title, at) => ({
    title,
    at,
    width: Math.max(...lines.map((line) => (isRest(line, at) ? 0 : line[at]!.length))),
  }));
  for (const left of dispensable) {
    if (columns.reduce((sum, { width }) => sum + GAP.length + width, -GAP.length) <= maxWidth) break;
    columns = columns.filter(({ title }) => title !== left);
  }
  return lines
    .map((line) =>
      columns.map(({ at, width }) => (at === 0 ? line[at]!.padEnd(width) : (line[at] ?? '').padStart(width))),
    )
    .map((cells) => cells.join(GAP).trimEnd().slice(0, maxWidth))
    .join('\n');
}
