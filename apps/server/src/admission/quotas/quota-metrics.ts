import type { MetricFamily } from '@kontiki/daemon/metrics';
import type { QuotaTable } from './quota-table.js';
import { encodePrefix, LIMIT_NAMES } from './records.js';

/**
 * Replaces the series about prefix quotas by those of this moment.
 * @param namesPrefixes  false if tenants can read the metrics, which need no login
 */
export function collectQuotas(
  family: (name: string) => MetricFamily,
  { accounts }: QuotaTable,
  namesPrefixes: boolean,
): void {
  const limit = family('kontiki_prefix_quota_limit');
  const usage = family('kontiki_prefix_quota_usage');
  const written = family('kontiki_prefix_quota_written_total');
  const delayed = family('kontiki_prefix_quota_delayed_total');
  const refused = family('kontiki_prefix_quota_refused_total');
  for (const each of [limit, usage, written, delayed, refused]) each.clear();
  const ratio = (used: number, max: number): number => (max === 0 ? 0 : used / max);
  const highest = accounts.reduce(
    (most, { total, limits }) => Math.max(most, ratio(total.bytes, limits.maxBytes), ratio(total.keys, limits.maxKeys)),
    0,
  );
  family('kontiki_prefix_quota_highest_usage_ratio').value().set(highest);
  if (!namesPrefixes) return;
  for (const { prefix, limits, total, delayedWrites, refusedWrites } of accounts) {
    const label = encodePrefix(prefix);
    for (const [field, name] of LIMIT_NAMES) if (limits[field] > 0) limit.value(label, name).set(limits[field]);
    written.value(label, 'max-writes').set(total.puts);
    written.value(label, 'max-write-bytes').set(total.putBytes);
    delayed.value(label).set(delayedWrites);
    refused.value(label).set(refusedWrites);
    if (!total.isCounted) continue;
    usage.value(label, 'max-bytes').set(total.bytes);
    usage.value(label, 'max-keys').set(total.keys);
  }
}
