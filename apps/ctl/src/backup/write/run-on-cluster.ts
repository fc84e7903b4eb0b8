import { systemClock } from '@kontiki/std/node';
import { Exit, ExitCode } from '../../process/exit.js';
import { fetchMetrics } from '../../session/metrics.js';
import type { Session } from '../../session/session.js';
import { ClusterSource } from './cluster-source.js';
import type { Metrics } from './metrics.js';
import type { BackupOptions } from './options.js';
import { runBackup } from './run.js';

export interface ClusterBackupOptions extends Omit<BackupOptions, 'source' | 'clock' | 'attempts' | 'onHealth'> {
  readonly metrics: Metrics;
}

/** Runs a backup of the cluster of a session, and reports its health. @throws Exit, and what `runBackup` throws */
export async function runOnCluster(session: Session, { metrics, ...options }: ClusterBackupOptions): Promise<void> {
  try {
    await runBackup({
      ...options,
      source: new ClusterSource({
        client: session.client,
        call: (...call) => session.call(...call),
        metrics: (endpoint, timeoutMs) => fetchMetrics(endpoint, session.settings.tls, timeoutMs),
      }),
      clock: systemClock,
      attempts: session.settings.endpoints.length,
      onHealth: metrics.update,
    });
  } catch (error) {
    metrics.fail();
    throw (error as Error).name === 'Error'
      ? new Exit(ExitCode.Error, (error as Error).message, { cause: error })
      : error;
  }
}
