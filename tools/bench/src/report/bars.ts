import type { Spread } from '../spread.js';

/** Columns of bar charts with a common scale, with a row for each measurement. */
export interface BarChart {
  readonly title: string;
  /** The titles of the columns. */
  readonly columns: readonly string[];
  readonly rows: readonly BarRow[];
}

export interface BarRow {
  readonly label: string;
  /** `head`: a heading for the rows that follow, without bars. `variant`: of the row before. */
  readonly kind?: 'head' | 'variant';
  /** The ratio to the reference, above 1 if it is better; one for each column, undefined if there is none. */
  readonly bars: readonly (Spread | undefined)[];
}

const ROW = 22;
const HEAD = 62;
const LABEL = 270;
const COLUMN = 210;
/** The width of the number next to a bar. */
const NUMBER = 40;
const GAP = 18;

const STYLE = `text{font:12px system-ui,"DejaVu Sans",sans-serif;fill:#24292f}.title{font-size:15px;font-weight:600}
.head{font-weight:600}.small{font-size:10px;fill:#6e7781}.one{stroke:#6e7781}.grid{stroke:#6e778133}.spread{stroke:#24292f99}
.better{fill:#2a9d8f}.worse{fill:#e07a3f}.variant{opacity:.6}@media(prefers-color-scheme:dark){text{fill:#e6edf3}.small{fill:#9198a1}
.one{stroke:#9198a1}.grid{stroke:#9198a133}.spread{stroke:#e6edf399}}`;

/** Draws better ratios to the right and worse ones to the left, on a logarithmic scale. @returns an SVG document */
export function barsSvg({ title, columns, rows }: BarChart): string {
  const values = rows.flatMap(({ bars }) => bars.flatMap((bar) => (bar === undefined ? [] : [bar.median])));
  const from = Math.floor(Math.log2(Math.min(1, ...values)));
  const to = Math.max(1, Math.ceil(Math.log2(Math.max(1, ...values))));
  const width = LABEL + columns.length * (COLUMN + GAP);
  const height = HEAD + rows.length * ROW + 10;
  const left = (column: number): number => LABEL + column * (COLUMN + GAP);
  const x = (column: number, value: number): number => {
    const share = (Math.log2(value) - from) / (to - from);
    return round(left(column) + Math.min(1, Math.max(0, share)) * (COLUMN - NUMBER));
  };
  const marks = marksOf(from, to);
  const axes = columns.flatMap((name, column) => [
    `<text class="head" x="${left(column)}" y="38">${escaped(name)}</text>`,
    ...marks.flatMap((power) => {
      const at = x(column, 2 ** power);
      return [
        `<line class="${power === 0 ? 'one' : 'grid'}" x1="${at}" x2="${at}" y1="${HEAD - 4}" y2="${height - 8}"/>`,
        `<text class="small" x="${at}" y="${HEAD - 8}" text-anchor="middle">${power < 0 ? `1/${2 ** -power}` : 2 ** power}</text>`,
      ];
    }),
  ]);
  const drawn = rows.flatMap(({ label, kind, bars }, row) => {
    const y = HEAD + row * ROW;
    const name = `<text${kind === 'head' ? ' class="head"' : ''} x="${kind === 'variant' ? 24 : 8}" y="${y + 15}">${escaped(label)}</text>`;
    return [
      name,
      ...bars.flatMap((bar, column) =>
        bar === undefined ? [] : drawBar(bar, y, kind === 'variant', (value) => x(column, value)),
      ),
    ];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
    `<title>${escaped(title)}</title><style>${STYLE}</style>`,
    `<text class="title" x="8" y="18">${escaped(title)}</text>`,
    ...axes,
    ...drawn,
    '</svg>\n',
  ].join('\n');
}

/** The bar, a line from the minimum to the maximum of all runs, and the median as a number. */
function drawBar({ median, min, max }: Spread, y: number, isVariant: boolean, x: (value: number) => number): string[] {
  const [one, end] = [x(1), x(median)];
  const start = Math.min(one, end);
  const middle = y + 10;
  return [
    `<rect class="${median >= 1 ? 'better' : 'worse'}${isVariant ? ' variant' : ''}" x="${start}" y="${y + 3}" width="${round(Math.max(1, Math.abs(end - one)))}" height="14" rx="2"/>`,
    `<line class="spread" x1="${x(min)}" x2="${x(max)}" y1="${middle}" y2="${middle}"/>`,
    `<text x="${round(Math.max(one, end, x(max)) + 5)}" y="${y + 14}">${times(median)}</text>`,
  ];
}

/** At most six powers of two, including 1. */
function marksOf(from: number, to: number): number[] {
  const step = Math.ceil((to - from) / 5);
  const marks: number[] = [];
  for (let power = Math.ceil(from / step) * step; power <= to; power += step) marks.push(power);
  return marks;
}

/** `3.1x`, `12x`. */
function times(value: number): string {
  return `${value >= 10 ? value.toFixed(0) : value >= 0.1 ? value.toFixed(1) : value.toFixed(2)}x`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

function escaped(text: string): string {
  return text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!);
}
