import type { HttpHandler, Routes } from '@kontiki/daemon/http';
import type { Logger } from '@kontiki/std';
import type { ServerMetrics } from '../observability/server-metrics.js';
import { debugVarsHandler, type RaftStatus } from './debug-vars.js';
import { type HealthProbe, healthRoutes } from './health.js';
import { metricsHandler } from './metrics.js';
import { type Versions, versionHandler } from './version.js';

export interface EndpointDependencies {
  readonly probe: HealthProbe;
  readonly metrics: Pick<ServerMetrics, 'health' | 'scrape' | 'expose' | 'exposeProtobuf'>;
  readonly versions: Versions;
  readonly raftStatus: () => RaftStatus;
  readonly logger: Logger;
}

/** Routes of `--listen-metrics-urls`. */
export function metricsRoutes({ probe, metrics, logger }: EndpointDependencies): Routes {
  return new Map<string, HttpHandler>([
    ...healthRoutes(probe, metrics.health, logger),
    ['/metrics', metricsHandler(metrics, 'monitoring')],
  ]);
}

/** Routes of client addresses, without the JSON gateway. */
export function clientRoutes(endpoints: EndpointDependencies): Routes {
  return new Map<string, HttpHandler>([
    ...metricsRoutes(endpoints),
    ['/metrics', metricsHandler(endpoints.metrics, 'clients')],
    ['/version', versionHandler(endpoints.versions)],
    ['/debug/vars', debugVarsHandler(endpoints.raftStatus)],
  ]);
}

/** Routes of `--listen-peer-urls` that need no member id or cluster id. */
export function peerRoutes({ versions }: EndpointDependencies): Routes {
  return new Map([['/version', versionHandler(versions)]]);
}
