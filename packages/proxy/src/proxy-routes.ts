import { request as requestSecure } from 'node:https';
import type { ConnectionOptions } from 'node:tls';
import { type HttpHandler, type HttpResponse, onlyGet, type Routes, textResponse } from '@kontiki/daemon/http';
import { EXPOSITION_CONTENT_TYPE } from '@kontiki/daemon/metrics';
import { systemResolver } from '@kontiki/std/node';
import { type ProxiedEndpoint, splitAddress } from './endpoints.js';
import type { RangeCache } from './range-cache.js';
import type { Upstream } from './upstream.js';
import type { Watches } from './watch/watches.js';

const { request: requestPlain } = process.getBuiltinModule('node:http');

export interface ProxyRoutesOptions {
  readonly upstream: Upstream;
  readonly tls: ConnectionOptions;
  readonly watches: Watches;
  readonly cache: RangeCache | undefined;
}

const TIMEOUT_MS = 5000;

/** The paths of etcd's proxy: metrics and health of a server, and of the proxy itself. */
export function proxyRoutes({ upstream, tls, watches, cache }: ProxyRoutesOptions): Routes {
  const health = onlyGet(async () => {
    const problem = await upstream.check();
    const reason = problem === undefined ? '' : `GET ERROR:${problem.message}`;
    return {
      status: reason === '' ? 200 : 503,
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ health: String(reason === ''), reason }),
    };
  });
  const metric = (type: string, name: string, help: string, value: number): string =>
    `# HELP etcd_grpc_proxy_${name} ${help}\n# TYPE etcd_grpc_proxy_${name} ${type}\netcd_grpc_proxy_${name} ${value}\n`;
  const own: HttpHandler = () => ({
    status: 200,
    headers: { 'Content-Type': EXPOSITION_CONTENT_TYPE },
    body: [
      metric(
        'gauge',
        'watchers_coalescing_total',
        'Total number of current watchers coalescing',
        watches.shared.watchers,
      ),
      metric('counter', 'events_coalescing_total', 'Total number of events coalescing', watches.shared.events),
      metric('gauge', 'cache_keys_total', 'Total number of keys/ranges cached', cache?.size ?? 0),
      metric('gauge', 'cache_hits_total', 'Total number of cache hits', cache?.hits ?? 0),
      metric('gauge', 'cache_misses_total', 'Total number of cache misses', cache?.misses ?? 0),
    ].join(''),
  });
  return new Map<string, HttpHandler>([
    ['/health', health],
    ['/proxy/health', health],
    ['/proxy/metrics', onlyGet(own)],
    ['/metrics', onlyGet(() => metricsOf(upstream.current.endpoint, tls))],
  ]);
}

/** The metrics of the server in use, as they are. */
async function metricsOf({ address, secure }: ProxiedEndpoint, tls: ConnectionOptions): Promise<HttpResponse> {
  const target = { ...splitAddress(address), path: '/metrics', timeout: TIMEOUT_MS };
  const { lookup } = systemResolver;
  // An agent would make the connection itself.
  const agent = secure && 'createConnection' in tls ? undefined : false;
  return new Promise((resolve) => {
    const failed = (): void => resolve(textResponse(500, 'Internal server error'));
    const request = secure
      ? requestSecure({ ...tls, ...target, agent, lookup })
      : requestPlain({ ...target, agent, lookup });
    request.once('error', failed);
    request.once('timeout', () => request.destroy(new Error('timeout')));
    request.once('response', async (response) => {
      try {
        const body = Buffer.concat(await response.toArray());
        if (response.statusCode !== 200) return failed();
        resolve({ status: 200, headers: { 'Content-Type': EXPOSITION_CONTENT_TYPE }, body });
      } catch {
        failed();
      }
    });
    request.end();
  });
}
