import { showKey } from '@kontiki/transfer';
import type { Quota } from '../../api/quotas.js';
import { t } from '../../i18n/index.js';
import type { ClusterState } from './cluster-state.js';

/** The share of a limit at which the alert fires too. */
export const NEARLY_FULL = 0.8;
const MAX_NAMED = 5;

export interface Warning {
  readonly title: string;
  readonly remedy: string;
}

/** What the banner says about the quotas of the database and of prefixes. A large write fails well below 100%. */
export function quotaWarnings({ sizeBytes, quotaBytes, alarms }: ClusterState, quotas: readonly Quota[]): Warning[] {
  const warnings: Warning[] = [];
  const percent = percentOf(sizeBytes, quotaBytes);
  if (percent >= 100 * NEARLY_FULL && !alarms.some(({ name }) => name === 'NOSPACE'))
    warnings.push({ title: t('health.database', { percent }), remedy: t('health.databaseRemedy') });
  const full = quotas
    .map(({ prefix, bytes, maxBytes, keys, maxKeys }) => ({
      prefix,
      used: Math.max(percentOf(bytes, maxBytes), percentOf(keys, maxKeys)),
    }))
    .filter(({ used }) => used >= 100 * NEARLY_FULL)
    .sort((a, b) => b.used - a.used)
    .map(({ prefix, used }) => `${showKey(prefix)} (${used}%)`);
  const prefixes = full.slice(0, MAX_NAMED).join(', ') + (full.length > MAX_NAMED ? ', …' : '');
  if (full.length > 0) warnings.push({ title: t('health.prefixes', { prefixes }), remedy: t('health.prefixesRemedy') });
  return warnings;
}

function percentOf(used: number, limit: number): number {
  return limit > 0 ? Math.floor((100 * used) / limit) : 0;
}
