import type { Cluster } from '../clusters.js';
import { doing } from '../command.js';
import type { AuditLogUsage } from '../facts.js';
import type { Finding } from '../finding.js';
import { sizeText } from './text.js';

const MEBIBYTE = 2 ** 20;
/** A member reports low space below this, and recovers at twice as much. */
const RESERVE_BYTES = 64 * MEBIBYTE;
const MAX_ADVISED_MEBIBYTES = 1024;
const DAY_SECONDS = 86_400;
const SOON_DAYS = 30;
/** The rate of a younger log may be that of one import. */
const RELIABLE_SECONDS = 3600;

/** Finds audit logs that can fill their disks, and says when. */
export function* checkAuditLogs({ running }: Cluster): Iterable<Finding> {
  const logs = running
    .flatMap(({ label, server }) => (server.report?.auditLog ? [{ label, ...server.report.auditLog }] : []))
    .filter((log) => log.maxBytes === undefined || log.maxBytes - log.bytes > roomOf(log))
    .sort((a, b) => daysLeft(a) - daysLeft(b));
  const [first] = logs;
  if (first === undefined) return;
  // Half of the space stays free for other files.
  const fitting = logs.map(({ bytes, freeBytes }) => (bytes + freeBytes - 2 * RESERVE_BYTES) / 2 / MEBIBYTE);
  const limit = Math.max(1, Math.floor(Math.min(MAX_ADVISED_MEBIBYTES, ...fitting)));
  const flag = `--audit-log-max-bytes=${limit}MiB`;
  const cause = first.maxBytes === undefined ? 'no size limit' : 'a size limit that exceeds the free space';
  yield {
    rule: 'audit-log-growth',
    severity: logs.some(isUrgent) ? 'warning' : 'advice',
    summary: `The audit log of ${first.label} has ${cause}, and ${forecastOf(first)}`,
    evidence: logs.map((log) => {
      const sizes = `${sizeText(log.bytes)}, growing by ${sizeText(bytesPerDay(log))} a day; ${sizeText(log.freeBytes)} free`;
      return `${log.label}: ${sizes}.${isPruned(log) ? ' Old files were removed, which this estimate ignores.' : ''}`;
    }),
    remedy: [
      doing(
        'restart',
        `Restart one member at a time with ${flag}. This deletes the oldest audit lines beyond that size`,
        { flags: [flag] },
      ),
    ],
    guide: 'docs/reference/auth.md#limit-its-size',
  };
}

function isUrgent(log: AuditLogUsage): boolean {
  if (roomOf(log) === 0) return log.bytes > MEBIBYTE;
  return daysLeft(log) < SOON_DAYS && log.recentSeconds >= RELIABLE_SECONDS && !isPruned(log);
}

/** Whether logrotate or the operator removes old files. */
function isPruned({ maxBytes, hasFirstLine }: AuditLogUsage): boolean {
  return maxBytes === undefined && !hasFirstLine;
}

function forecastOf(log: AuditLogUsage): string {
  const days = daysLeft(log);
  if (days === 0) return 'its disk is full';
  const [amount, unit] = days < 2 ? [days * 24, 'hours'] : days < 730 ? [days, 'days'] : [days / 365, 'years'];
  const when = amount < 2 ? 'within 2 hours' : `in about ${Math.round(amount)} ${unit}`;
  return `at its recent rate the disk will be full ${when}`;
}

function roomOf({ freeBytes }: AuditLogUsage): number {
  return Math.max(0, freeBytes - RESERVE_BYTES);
}

function bytesPerDay({ recentBytes, recentSeconds }: AuditLogUsage): number {
  return (recentBytes / recentSeconds) * DAY_SECONDS;
}

function daysLeft(log: AuditLogUsage): number {
  return roomOf(log) / bytesPerDay(log);
}
