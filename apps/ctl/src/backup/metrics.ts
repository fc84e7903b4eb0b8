import { renameSync, writeFileSync } from 'node:fs';
import type { BackupHealth } from './write/options.js';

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
export function writeMetrics(path: string, health: BackupHealth): void {
  writeFileSync(`${path}.tmp`, formatMetrics(health));
  renameSync(`${path}.tmp`, path);
}

/** Answers `/metrics`. @throws Error if the address cannot be used */
export async function serveMetrics(host: string, port: number, health: () => BackupHealth): Promise<Disposable> {
  const server = createServer(({ url }, response) => {
    if (url?.split('?')[0] !== '/metrics') response.writeHead(404).end();
    else response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(formatMetrics(health()));
  });
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, host || undefined, resolve));
  return { [Symbol.dispose]: () => server.close().closeAllConnections() };
}
