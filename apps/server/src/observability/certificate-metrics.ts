import type { MetricFamily } from '@kontiki/daemon/metrics';
import type { TlsHandshaker } from '@kontiki/daemon/tls';

/** Clients choose how many names there are. Further ones are counted as `other`. */
const MAX_CLIENT_NAMES = 100;
/** A client has its own series only when its certificate is about to expire. */
const NAMED_BEFORE_EXPIRY_MS = 30 * 86_400_000;

type Side = Pick<TlsHandshaker, 'lifetimes' | 'clients' | 'hasInvalidFiles'> | undefined;

/**
 * Replaces the series about certificates by those of this moment.
 * @param showsNames  whether the reader may learn the common names of clients, which are the names of users
 */
export function collectCertificates(
  family: (name: string) => MetricFamily,
  sides: { readonly client: Side; readonly peer: Side },
  nowMs: number,
  showsNames: boolean,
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
  collectClientExpiries(family, sides.client, nowMs, showsNames);
  // The names of users are shown only while they are needed: to see who has not changed to a new CA.
  const authorities = (sides.client?.lifetimes() ?? []).filter(({ kind }) => kind === 'ca');
  if (authorities.length === 0) return;
  const names = new Set<string>();
  for (const { ca, name } of sides.client!.clients()) {
    if (authorities.length === 1 && ca === authorities[0]!.key) continue;
    if (names.size < MAX_CLIENT_NAMES) names.add(name);
    connections.value(ca, !showsNames ? '(hidden)' : names.has(name) ? name : 'other').add();
  }
}

/** For each name, the certificate that expires first. Clients that are not named share the empty name. */
function collectClientExpiries(
  family: (name: string) => MetricFamily,
  side: Side,
  nowMs: number,
  showsNames: boolean,
): void {
  const starts = family('kontiki_server_client_certificate_start_timestamp_seconds');
  const expiries = family('kontiki_server_client_certificate_expiry_timestamp_seconds');
  for (const each of [starts, expiries]) each.clear();
  const labels = new Set<string>();
  for (const { name, fromMs, untilMs } of [...(side?.clients() ?? [])].sort((a, b) => a.untilMs - b.untilMs)) {
    // In a shared series, a short-lived certificate would conceal one that needs an alert.
    const shown = showsNames ? name : `(hidden, until ${new Date(untilMs).toISOString()})`;
    const label = untilMs - nowMs < NAMED_BEFORE_EXPIRY_MS && labels.size < MAX_CLIENT_NAMES ? shown : '';
    if (labels.has(label)) continue;
    labels.add(label);
    starts.value(label).set(fromMs / 1000);
    expiries.value(label).set(untilMs / 1000);
  }
}
