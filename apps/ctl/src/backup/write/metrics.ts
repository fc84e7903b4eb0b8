import { renameSync, writeFileSync } from 'node:fs';
import type { Logger } from '@kontiki/std';
import type { BackupHealth } from './options.js';

const { createServer } = process.getBuiltinModule('node:http');

/** In the text format of Prometheus. What is not known is 0, so that an alert on its age fires. */
export function formatMetrics({ newest, fullTimeMs, breaks, damagedFiles = 0, failures }: BackupHealth): string {
  const metrics = [
    [
      'newest_point_timestamp_seconds',
      'gauge',
      'Time of the newest point that can be restored.',
      (newest?.timeMs ?? 0) / 1000,
    ],
    ['newest_point_revision', 'gauge', 'Revision of the newest point that can be restored.', newest?.revision ?? 0],
    [
      'full_snapshot_timestamp_seconds',
      'gauge',
      'Time of the full snapshot that this point needs.',
      (fullTimeMs ?? 0) / 1000,
    ],
    [
      'last_gap_timestamp_seconds',
      'gauge',
      'Time of the last snapshot that followed a gap.',
      (breaks?.gapMs ?? 0) / 1000,
    ],
    [
      'new_history_timestamp_seconds',
      'gauge',
      'Time at which the cluster was last found restored or replaced.',
      (breaks?.newHistoryMs ?? 0) / 1000,
    ],
    ['damaged_files', 'gauge', 'Recent files that are damaged or missing.', damagedFiles],
    ['failures_total', 'counter', 'Failures of the cluster and of the storage since the start.', failures],
  ] as const;
  const lines = metrics.flatMap(([suffix, type, help, value]) => {
    const name = `kontiki_backup_${suffix}`;
    return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, `${name} ${value}`];
  });
  return `${lines.join('\n')}\n`;
}

/** Replaces the file at once, as the textfile collector of the node exporter needs it. @throws Error of the file system */
function writeMetrics(path: string, health: BackupHealth): void {
  writeFileSync(`${path}.tmp`, formatMetrics(health));
  renameSync(`${path}.tmp`, path);
}

/** Answers `/metrics`. @throws Error if the address cannot be used */
async function serveMetrics(host: string, port: number, health: () => BackupHealth): Promise<Disposable> {
  const server = createServer(({ url }, response) => {
    if (url?.split('?')[0] !== '/metrics') response.writeHead(404).end();
    else response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(formatMetrics(health()));
  });
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, host || undefined, resolve));
  return { [Symbol.dispose]: () => server.close().closeAllConnections() };
}

export interface MetricsTargets {
  /** Where `/metrics` is served. An empty host stands for all addresses. */
  readonly address: { readonly host: string; readonly port: number } | undefined;
  /** The file for the textfile collector; empty for none. */
  readonly path: string;
}

export interface Metrics extends Disposable {
  update(health: BackupHealth): void;
  /** The run ends with an error. */
  fail(): void;
}

/** @throws Error if the address cannot be used */
export async function openMetrics({ address, path }: MetricsTargets, logger: Logger): Promise<Metrics> {
  let health: BackupHealth = { newest: undefined, fullTimeMs: undefined, failures: 0 };
  const server = address && (await serveMetrics(address.host, address.port, () => health));
  const update = (latest: BackupHealth): void => {
    health = latest;
    try {
      if (path !== '') writeMetrics(path, health);
    } catch (error) {
      // The backup matters more, and the alert on its age tells.
      logger.warn('the metrics cannot be written', { error: (error as Error).message });
    }
  };
  return {
    update,
    fail() {
      // The file may be that of a service, if this run has reported nothing.
      if (health.newest !== undefined && health.failures === 0) update({ ...health, failures: 1 });
    },
    [Symbol.dispose]: () => server?.[Symbol.dispose](),
  };
}
