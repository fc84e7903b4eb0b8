import type { Expiry } from '@kontiki/diagnosis';
import { fetchMetrics, METRICS_WITH_NAMES, type Metrics, seriesOf } from './metrics.js';
import type { Settings } from './settings.js';

/** What only a member of Kontiki tells about its certificates. */
export interface MemberMetrics {
  readonly expiries: readonly {
    readonly side: string;
    readonly kind: string;
    readonly name: string;
    readonly key: string;
    readonly fromMs: number;
    readonly untilMs: number;
  }[];
  /** Of connected clients. The name is empty if the member does not tell it. */
  readonly clientExpiries: readonly Expiry[];
  /** Whether it would fail to start with the files that it has on disk. */
  readonly hasInvalidFiles: boolean;
  /** etcd tells this too, and the ids, which are hexadecimal. */
  readonly lacksLeader: boolean;
  readonly id: string | undefined;
  readonly knownPeers: readonly string[];
  /** Those that it is connected to. */
  readonly activePeers: readonly string[];
  /** Open connections of clients. `ca` identifies the key of a CA. */
  readonly clients: readonly { readonly ca: string; readonly name: string }[];
}

/** Expiries and clients are empty for etcd. @throws Error if the member does not answer */
export async function readMemberMetrics(url: string, tls: Settings['tls'], timeoutMs: number): Promise<MemberMetrics> {
  return memberMetricsOf(await fetchMetrics(url, tls, timeoutMs, METRICS_WITH_NAMES));
}

export function memberMetricsOf(metrics: Metrics): MemberMetrics {
  const starts = seriesOf(metrics, 'kontiki_server_certificate_start_timestamp_seconds');
  const clientStarts = seriesOf(metrics, 'kontiki_server_client_certificate_start_timestamp_seconds');
  const labelsOf = (metric: string, name: string): readonly string[] =>
    seriesOf(metrics, metric).flatMap(({ value, label }) => (value > 0 ? [label(name)] : []));
  return {
    id: labelsOf('etcd_server_id', 'server_id')[0],
    knownPeers: labelsOf('etcd_network_known_peers', 'Remote'),
    activePeers: labelsOf('etcd_network_active_peers', 'Remote'),
    hasInvalidFiles: seriesOf(metrics, 'kontiki_server_certificate_files_invalid').some(({ value }) => value > 0),
    lacksLeader: metrics.get('etcd_server_has_leader') === 0,
    expiries: seriesOf(metrics, 'kontiki_server_certificate_expiry_timestamp_seconds').map(({ value, label }, i) => ({
      side: label('side'),
      kind: label('kind'),
      name: label('name'),
      key: label('key'),
      fromMs: (starts[i]?.value ?? 0) * 1000,
      untilMs: value * 1000,
    })),
    clientExpiries: seriesOf(metrics, 'kontiki_server_client_certificate_expiry_timestamp_seconds').map(
      ({ value, label }, i) => ({
        kind: 'client',
        name: label('name'),
        fromMs: (clientStarts[i]?.value ?? 0) * 1000,
        untilMs: value * 1000,
      }),
    ),
    clients: seriesOf(metrics, 'kontiki_server_client_connections_by_ca').map(({ label }) => ({
      ca: label('ca'),
      name: label('name'),
    })),
  };
}
