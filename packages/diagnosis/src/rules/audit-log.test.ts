import { expect, it } from 'vitest';
import type { Cluster } from '../clusters.js';
import { checkAuditLogs } from './audit-log.js';

const GIGABYTE_A_DAY = { bytes: 1e9, freeBytes: 10e9, recentBytes: 1e9, recentSeconds: 86_400, hasFirstLine: true };

it.each([
  [{}, /^warning .*no size limit.* 10 days$/],
  [{ freeBytes: 200e9 }, /^advice .* 200 days$/],
  [{ freeBytes: 1000 }, /^warning .*its disk is full$/],
  [{ recentSeconds: 60 }, /^advice/],
  [{ hasFirstLine: false }, /^advice/],
  [{ maxBytes: 20e9 }, /^warning .*exceeds the free space/],
  [{ maxBytes: 2e9 }, /^$/],
])('judges an audit log with %o', (change, expected) => {
  const running = [{ label: 'm1', server: { report: { auditLog: { ...GIGABYTE_A_DAY, ...change } } } }];
  const findings = [...checkAuditLogs({ running } as unknown as Cluster)];
  expect(findings.map(({ severity, summary }) => `${severity} ${summary}`).join()).toMatch(expected);
});
