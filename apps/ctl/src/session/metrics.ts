import { endpointUrl } from './endpoint-url.js';
import { get } from './http.js';
import type { Settings } from './settings.js';

/** The metrics of a server by their names; those with labels added up, and each as `name{labels}` too. */
export type Metrics = ReadonlyMap<string, number>;

/** With authentication, a member tells the names of its clients only at this path, and only to root. */
export const METRICS_WITH_NAMES = '/metrics?names=true';

/** @throws Error when the endpoint has no metrics for us */
export async function fetchMetrics(
  endpoint: string,
  tls: Settings['tls'],
  timeoutMs?: number,
  path = '/metrics',
): Promise<Metrics> {
  const url = endpointUrl(endpoint, tls !== undefined);
  const deadline = timeoutMs === undefined ? {} : { signal: AbortSignal.timeout(timeoutMs) };
  const { body, failure } = await get(url, path, /^(https|unixs):/.test(url) ? tls?.() : undefined, deadline);
  if (body === undefined) throw new Error(failure?.message);
  return parseMetrics(body);
}

export function parseMetrics(text: string): Metrics {
  const metrics = new Map<string, number>();
  for (const [, name = '', labels, value] of text.matchAll(/^(\w+)(\{.*\})? (\S+)$/gm)) {
    metrics.set(name, (metrics.get(name) ?? 0) + Number(value));
    if (labels !== undefined) metrics.set(name + labels, Number(value));
  }
  return metrics;
}

/** The series of a metric that has labels. A label that is absent reads as empty. */
export function seriesOf(
  metrics: Metrics,
  metric: string,
): readonly { readonly value: number; readonly label: (name: string) => string }[] {
  return [...metrics]
    .filter(([series]) => series.startsWith(`${metric}{`))
    .map(([series, value]) => {
      const labels = new Map([...series.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, name, text]) => [name, text]));
      return { value, label: (name) => labels.get(name)?.replace(/\\(["\\])/g, '$1') ?? '' };
    });
}
