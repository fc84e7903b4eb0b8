import { EXPOSITION_CONTENT_TYPE } from '@kontiki/daemon/metrics';

export interface MetricsFormat {
  readonly protobuf: boolean;
  readonly contentType: string;
}

interface MediaRange {
  readonly type: string;
  readonly parameters: ReadonlyMap<string, string>;
}

const PROTOBUF_CONTENT_TYPE =
  'application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited';
const ESCAPINGS: ReadonlySet<string> = new Set(['allow-utf-8', 'underscores', 'dots', 'values']);

/**
 * The preferred format of a scraper, of those that etcd and Kontiki have: Prometheus' text or length-delimited protobuf.
 * Text for all others. The content type names the escaping of metric names that was asked for, and no name needs any.
 */
export function negotiateMetricsFormat(accept = ''): MetricsFormat {
  let escaping = 'underscores';
  for (const { type, parameters } of mediaRanges(accept)) {
    const wanted = parameters.get('escaping');
    if (wanted !== undefined && ESCAPINGS.has(wanted)) escaping = wanted;
    const isProtobuf =
      type === 'application/vnd.google.protobuf' &&
      parameters.get('proto') === 'io.prometheus.client.MetricFamily' &&
      parameters.get('encoding') === 'delimited';
    if (isProtobuf) return { protobuf: true, contentType: `${PROTOBUF_CONTENT_TYPE}; escaping=${escaping}` };
    if (type === 'text/plain' && (parameters.get('version') ?? '0.0.4') === '0.0.4') break;
  }
  return { protobuf: false, contentType: `${EXPOSITION_CONTENT_TYPE}; escaping=${escaping}` };
}

/** By preference. Those with a weight of 0 are omitted. */
function mediaRanges(accept: string): readonly MediaRange[] {
  const ranges = accept.split(',').map((text) => {
    const [type = '', ...pairs] = text.split(';').map((part) => part.trim());
    const parameters = new Map(pairs.map((pair) => splitPair(pair)));
    return { type: type.toLowerCase(), parameters, weight: Number(parameters.get('q') ?? 1) };
  });
  return ranges.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight);
}

function splitPair(pair: string): readonly [string, string] {
  const [name = '', value = ''] = pair.split('=', 2);
  return [name.trim().toLowerCase(), value.trim().replace(/^"(.*)"$/, '$1')];
}
