import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { type HttpHandler, type HttpRequest, textResponse } from '@kontiki/daemon/http';
import { Semaphore } from '@kontiki/std';
import type { ScrapeScope, ServerMetrics } from '../observability/server-metrics.js';
import { negotiateMetricsFormat } from './metrics-format.js';

const compress = promisify(gzip);

/**
 * `/metrics`, for any method as in etcd. Compressed if the client accepts gzip.
 * @param isAdministrator  is asked only for `?names=true`, which a proxy never sends with its own certificate
 */
export function metricsHandler(
  metrics: Pick<ServerMetrics, 'scrape' | 'expose' | 'exposeProtobuf'>,
  usualScope?: ScrapeScope,
  isAdministrator?: (request: HttpRequest) => Promise<boolean>,
): HttpHandler {
  // One at a time: each compression holds its text and 300 KB of zlib's.
  const compressions = new Semaphore(1);
  return async (request) => {
    const { inFlight, handled } = metrics.scrape;
    inFlight.add(1);
    try {
      const showsNames = isAdministrator && request.query.get('names') === 'true' && (await isAdministrator(request));
      const scope = showsNames ? 'administrator' : usualScope;
      const { protobuf, contentType } = negotiateMetricsFormat(request.headers.accept);
      const expose = (): string | Uint8Array => (protobuf ? metrics.exposeProtobuf(scope) : metrics.expose(scope));
      const headers = { 'Content-Type': contentType };
      if (!acceptsGzip(request.headers['accept-encoding'])) {
        const body = expose();
        handled(200).add();
        return { status: 200, headers, body };
      }
      const body = await compressions.run(() => compress(expose()));
      handled(200).add();
      return { status: 200, headers: { ...headers, 'Content-Encoding': 'gzip' }, body };
    } catch (error) {
      handled(500).add();
      return textResponse(500, `An error has occurred while serving metrics:\n\n${String(error)}`);
    } finally {
      inFlight.add(-1);
    }
  };
}

function acceptsGzip(header: string | string[] | undefined): boolean {
  const codings = String(header ?? '')
    .split(',')
    .map((coding) => coding.replaceAll(' ', '').toLowerCase());
  return codings.some((coding) => coding === 'gzip' || (coding.startsWith('gzip;q=') && Number(coding.slice(7)) > 0));
}
