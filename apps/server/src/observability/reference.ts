import type { MetricSpec } from '@kontiki/daemon/metrics';
import { METRICS, PROCESS_METRICS } from './metric-table.js';

/** Generates docs/reference/metrics.md from the table of metrics. */
export function metricsReference(): string {
  const updated = METRICS.filter(({ idle }) => idle === undefined);
  const isForDebugging = ({ name }: MetricSpec): boolean => name.startsWith('etcd_debugging_');
  return `${[
    '# Metrics of kontikid',
    '',
    '<!-- Generated from apps/server/src/observability/metric-table.ts by `vitest -u`. -->',
    '',
    'This page lists the Prometheus metrics of a member. See [Monitoring](../guides/monitoring.md) for alerts and a',
    'dashboard. A member serves `/metrics` on its HTTP client addresses and on `--listen-metrics-urls`.',
    '',
    'Names, types, labels and buckets match etcd 3.7, so etcd dashboards and alerts work. Kontiki adds the metrics',
    'that begin with `kontiki_` or `nodejs_`. As in etcd, some gauges have names that end in `_total`.',
    '',
    'Labels are shown in braces. A metric without labels starts at 0, and a metric with labels appears when it is',
    'first used. The `grpc_server_` counters start at 0 for every method.',
    '',
    ...table(updated.filter((spec) => !isForDebugging(spec))),
    '',
    '## Debugging metrics',
    '',
    'The output of `/metrics` has the type and meaning of each:',
    '',
    ...list(updated.filter(isForDebugging)),
    '',
    '## Metrics that stay at 0',
    '',
    'These metrics exist for compatibility with etcd dashboards. A member never updates them, and those with labels',
    'have no series.',
    '',
    ...idleList(METRICS),
    '',
    '## Process metrics',
    '',
    'The delays of the event loop cover the time since the last scrape, and the network counters cover the whole network',
    'namespace. File descriptors and address space are available only on Linux. There are no `go_` metrics.',
    '',
    ...list(PROCESS_METRICS),
  ].join('\n')}\n`;
}

/** The metrics that are never updated, below their reasons. */
function idleList(specs: readonly MetricSpec[]): readonly string[] {
  const reasons = new Set(specs.flatMap(({ idle }) => idle ?? []));
  return [...reasons].flatMap((reason) => [
    `- ${reason[0]!.toUpperCase()}${reason.slice(1)}:`,
    ...specs.filter(({ idle }) => idle === reason).map((spec) => `  ${nameOf(spec)}`),
  ]);
}

function list(specs: readonly MetricSpec[]): readonly string[] {
  return specs.map((spec) => `- ${nameOf(spec)}`).toSorted();
}

function table(specs: readonly MetricSpec[]): readonly string[] {
  return [
    '| Name | Type | Meaning |',
    '|---|---|---|',
    ...specs
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((spec) => `| ${nameOf(spec)} | ${spec.type} | ${spec.help} |`),
  ];
}

function nameOf({ name, labels = [] }: MetricSpec): string {
  return `\`${name}${labels.length === 0 ? '' : `{${labels.join(', ')}}`}\``;
}
