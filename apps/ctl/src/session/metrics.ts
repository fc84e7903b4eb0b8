import { request as requestTls } from 'node:https';
import { systemResolver } from '@kontiki/std/node';
import { httpTargetOf } from './endpoint-url.js';
import type { Settings } from './settings.js';

const { request: requestPlain } = process.getBuiltinModule('node:http');

/** The metrics of a server by their names; those with labels added up, and each as `name{labels}` too. */
export type Metrics = ReadonlyMap<string, number>;

/** @throws Error when the endpoint has no metrics for us */
export async function fetchMetrics(endpoint: string, tls: Settings['tls'], timeoutMs?: number): Promise<Metrics> {
  const { origin, isTls, socketPath } = httpTargetOf(endpoint, tls !== undefined);
  const url = `${origin}/metrics`;
  const signal = timeoutMs === undefined ? undefined : AbortSignal.timeout(timeoutMs);
  const { lookup } = systemResolver;
  const text = await new Promise<string>((resolve, reject) => {
    const request = isTls
      ? requestTls(url, { ...tls?.(), defaultPort: 443, socketPath, signal, lookup })
      : requestPlain(url, { socketPath, signal, lookup });
    request.on('error', reject);
    request.on('response', (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () => resolve(Buffer.concat(chunks).toString()));
      response.on('error', reject);
    });
    request.end();
  });
  return parseMetrics(text);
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
