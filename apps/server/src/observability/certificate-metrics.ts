import type { MetricFamily } from '@kontiki/daemon/metrics';
import type { TlsHandshaker } from '@kontiki/daemon/tls';

/** Clients choose how many names there are. Further ones are counted as `other`. */
const MAX_CLIENT_NAMES = 100;

type Side = Pick<TlsHandshaker, 'lifetimes' | 'clients' | 'hasInvalidFiles'> | undefined;

/** Replaces the series about certificates by those of this moment. */
export function collectCertificates(
  family: (name: string) => MetricFamily,
  sides: { readonly client: Side; readonly peer: Side },
): void {
  const starts = family('kontiki_server_certificate_start_timestamp_seconds');
  const expiries = family('kontiki_server_certificate_expiry_timestamp_seconds');
  const connections = family('kontiki_server_client_connections_by_ca');
  const invalid = family('kontiki_server_certificate_files_invalid');
  for (const each of [starts, expiries, connections]) each.clear();
  for (const side of ['client', 'peer'] as const) {
    invalid.value(side).set(sides[side]?.hasInvalidFiles ? 1 : 0);
    for (const { kind, name, key, fromMs, untilMs } of sides[side]?.lifetimes() ?? []) {
      starts.value(side, kind, name, key).set(fromMs / 1000);
      expiries.value(side, kind, name, key).set(untilMs / 1000);
    }
  }
  // The names of users are shown only while they are needed: to see who has not changed to a new CA.
  if ((sides.client?.lifetimes() ?? []).filter(({ kind }) => kind === 'ca').length < 2) return;
  const names = new Set<string>();
  for (const { ca, name } of sides.client!.clients()) {
    if (names.size < MAX_CLIENT_NAMES) names.add(name);
    connections.value(ca, names.has(name) ? name : 'other').add();
  }
}
