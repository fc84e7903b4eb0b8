/*
 * The settings that members can share, and the check of a file with the member's own definitions.
 */
import { merge, readConfigFile, retentionWarnings, valuesProblem, type Warning } from '@kontiki/daemon/settings';

const DEFAULT_QUOTA_BYTES = 2 * 2 ** 30;

/** None of them is about one member's role or address, is meant for a single start, or names a file to read. */
export const SHARED_KEYS: readonly string[] = [
  ...[
    'auto-compaction-mode',
    'auto-compaction-retention',
    'auto-compaction-min-bytes',
    'emergency-compaction-retention',
  ],
  ...['quota-backend-bytes', 'memory-budget', 'nospace-recovery', 'max-request-bytes', 'max-txn-ops'],
  ...['heartbeat-interval', 'election-timeout', 'pre-vote', 'snapshot-count', 'snapshot-catchup-entries'],
  ...['max-learners', 'promote-learners-after', 'watch-progress-notify-interval'],
  ...['data-check-interval', 'corrupt-check-time', 'compact-hash-check-time'],
  ...['audit-log', 'audit-log-keys', 'audit-log-reads', 'audit-log-max-size', 'audit-log-max-bytes'],
  ...['auth-token-ttl', 'bcrypt-cost', 'tls-min-version', 'tls-max-version', 'cipher-suites'],
  ...['feature-gates', 'metrics', 'log-level', 'log-format'],
];

/** Why a member would refuse this config.yml, or else its warnings as sentences. */
export function checkConfig(config: string, path: string): { readonly problem: string } | { readonly notes: string[] } {
  const file = readConfigFile(config, path);
  if ('problem' in file) return file;
  const warnings = [...file.warnings];
  const merged = merge(file.settings, warnings);
  if ('problem' in merged) return merged;
  const problem = valuesProblem(merged.value);
  if (problem !== undefined) return { problem };
  return { notes: [...warnings, ...retentionWarnings(merged.value.values)].map((each) => warningNote(path, each)) };
}

/** The quota and the memory budget of a config.yml in bytes; infinite where it sets no limit, or is invalid. */
export function limitsIn(config: string): { readonly quota: number; readonly memory: number } {
  const { 'quota-backend-bytes': quota = -1, 'memory-budget': memory } = valuesIn(config) ?? {};
  return { quota: quota < 0 ? Infinity : quota || DEFAULT_QUOTA_BYTES, memory: memory || Infinity };
}

/** For how long a new member must keep up before it is promoted; 0 if it never is, or the config.yml is invalid. */
export function promotionDelayMsIn(config: string): number {
  return valuesIn(config)?.['promote-learners-after'] ?? 0;
}

function valuesIn(config: string) {
  const file = readConfigFile(config, 'config.yml');
  const merged = 'problem' in file ? file : merge(file.settings, []);
  return 'problem' in merged ? undefined : merged.value.values;
}

export function warningNote(path: string, { message, fields }: Warning): string {
  const details = Object.entries(fields).map(([name, value]) => `${name}: ${String(value)}`);
  return `Warning about ${path}: ${message} (${details.join(', ')}).`;
}
