import { hexId } from '@kontiki/cluster';
import { onlyGet, type Routes } from '@kontiki/daemon/http';
import { HistogramData, type MetricValue } from '@kontiki/daemon/metrics';
import type { Clock } from '@kontiki/std';
import type { ServerMetrics } from '../observability/server-metrics.js';
import { type Distribution, type LoadCounters, LoadHistory } from './load.js';
import { jsonResponse } from './response.js';
import type { RevisionTime } from './revisions.js';

const INTERVAL_MS = 5000;
/** The last 15 minutes. */
const MAX_POINTS = 180;

/** Records what the member does, for the charts of the console. */
export class ActivityRecorder {
  readonly #load = new LoadHistory(MAX_POINTS);
  readonly #times: () => readonly RevisionTime[];
  readonly #metrics: Pick<ServerMetrics, 'series'>;
  readonly #clock: Clock;
  readonly #close: () => void;

  constructor(metrics: Pick<ServerMetrics, 'series'>, clock: Clock, times: () => readonly RevisionTime[]) {
    this.#times = times;
    this.#metrics = metrics;
    this.#clock = clock;
    this.#record();
    const timer = clock.every(INTERVAL_MS, () => this.#record());
    this.#close = () => timer.cancel();
  }

  /** The load of the last 15 minutes; the revisions that can be read, from `oldest` to `newest`, and when they were written. */
  get routes(): Routes {
    return new Map([
      ['/console/load.json', onlyGet(() => jsonResponse(200, JSON.stringify(this.#load.load)))],
      ['/console/revisions.json', onlyGet(() => jsonResponse(200, JSON.stringify(this.#currentRevisions())))],
    ]);
  }

  /** Whether this member is connected to another one. */
  isConnected(memberId: bigint): boolean {
    const peers = this.#metrics.series('etcd_network_active_peers');
    return peers.some(({ labels, cell }) => labels['Remote'] === hexId(memberId) && (cell as MetricValue).value === 1);
  }

  close(): void {
    this.#close();
  }

  #currentRevisions(): object {
    const newest = this.#sum('etcd_debugging_mvcc_current_revision');
    const oldest = Math.max(1, this.#sum('etcd_debugging_mvcc_compact_revision'));
    return { oldest, newest, times: this.#times() };
  }

  #record(): void {
    const time = this.#clock.now() / 1000;
    this.#load.add(time, this.#counters());
  }

  #counters(): LoadCounters {
    return {
      reads: this.#sum('etcd_mvcc_range_total'),
      writes: this.#sum('etcd_mvcc_put_total') + this.#sum('etcd_mvcc_delete_total'),
      // With extensive metrics there are also those of streams.
      callSeconds: this.#distribution('grpc_server_handling_seconds', ({ grpc_type: type }) => type === 'unary'),
      syncSeconds: this.#distribution('etcd_disk_wal_fsync_duration_seconds', () => true),
      watchers: this.#sum('etcd_debugging_mvcc_watcher_total'),
    };
  }

  #sum(name: string): number {
    return this.#metrics.series(name).reduce((sum, { cell }) => sum + (cell as MetricValue).value, 0);
  }

  #distribution(name: string, accepts: (labels: Readonly<Record<string, string>>) => boolean): Distribution {
    const histograms = this.#metrics.series(name).flatMap(({ cell, labels }) => {
      return cell instanceof HistogramData && accepts(labels) ? [cell] : [];
    });
    const bounds = [...(histograms[0]?.bounds ?? []), Number.POSITIVE_INFINITY];
    const counts = new Array<number>(bounds.length).fill(0);
    for (const histogram of histograms) {
      for (const [i, count] of histogram.cumulative().entries()) counts[i]! += count;
    }
    return { bounds, counts };
  }
}
