import { HistogramData, type Labels, type MetricFamily, type Series } from './metric-family.js';

/** Prometheus' text format 0.0.4, which {@link expose} writes and etcd uses by default. */
export const EXPOSITION_CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/**
 * The lines of a series up to their values, which are all that changes. Requests wait while the metrics are written, and there are thousands of
 * lines.
 */
const lineStarts = new WeakMap<Series, readonly string[]>();

/** Formats families in the given order. Those without series are omitted. */
export function expose(families: Iterable<MetricFamily>): string {
  let text = '';
  for (const family of families) {
    const series = family.series();
    if (series.length === 0) continue;
    const { name, help, type } = family.spec;
    text += `# HELP ${name} ${escapeText(help)}\n# TYPE ${name} ${type}\n`;
    for (const one of series) {
      const starts = startsOf(name, one);
      const values = valuesOf(one.cell);
      for (let i = 0; i < starts.length; i++) text += `${starts[i]!}${valueText(values[i]!)}\n`;
    }
  }
  return text;
}

function startsOf(name: string, series: Series): readonly string[] {
  return lineStarts.getOrInsertComputed(series, ({ labels, cell }) =>
    cell instanceof HistogramData ? histogramStarts(name, labels, cell.bounds) : [lineStart(name, labels)],
  );
}

function histogramStarts(name: string, labels: Labels, bounds: readonly number[]): readonly string[] {
  const buckets = [...bounds, Number.POSITIVE_INFINITY].map((bound) =>
    lineStart(`${name}_bucket`, { ...labels, le: boundText(bound) }),
  );
  return [...buckets, lineStart(`${name}_sum`, labels), lineStart(`${name}_count`, labels)];
}

function valuesOf(cell: Series['cell']): readonly number[] {
  if (!(cell instanceof HistogramData)) return [cell.value];
  const counts = cell.cumulative();
  return [...counts, cell.sum, counts.at(-1)!];
}

function lineStart(name: string, labels: Labels): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escapeText(text).replaceAll('"', '\\"')}"`);
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join()}}`} `;
}

/** Escapes backslashes and line ends. Label values also need escaped quotes. */
function escapeText(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
}

function valueText(value: number): string {
  if (Number.isFinite(value)) return String(value);
  return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
}

/**
 * Formats a bucket bound as Go does, with an exponent from 1e6 on and below 1e-4. As a label value it identifies the
 * series, so it must equal etcd's text, not only the number.
 */
export function boundText(bound: number): string {
  if (bound === Number.POSITIVE_INFINITY) return '+Inf';
  if (bound >= 1e-4 && bound < 1e6) return String(bound);
  return bound.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}
