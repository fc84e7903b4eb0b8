import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { humanBytes } from '../../formats/human-bytes.js';
import { fittedTable } from '../../printers/fitted-table.js';
import { tableOf } from '../../printers/table.js';
import type { Host } from '../../process/host.js';
import { Log } from '../../process/log.js';
import { fetchMetrics, type Metrics } from '../../session/metrics.js';
import { askedEndpoints, openEndpoint } from '../maintenance/endpoints.js';
import { type Prepared, prepare } from '../with-session.js';

const HEADER = [
  'endpoint',
  'role',
  'version',
  'requests/s',
  'answer',
  'fsync',
  'apply',
  'keys',
  'watchers',
  'db size',
  'in use',
  'memory',
];
/** Left out in this order where the terminal is too narrow. */
const DISPENSABLE = ['version', 'in use', 'apply', 'watchers', 'memory', 'answer', 'fsync', 'keys', 'db size'];
/** To the upper left corner, and nothing below it. */
const CLEAR_SCREEN = '\x1b[H\x1b[J';
const NONE: Metrics = new Map();

/** A member as it was at one moment. */
interface Look {
  readonly atMs: number;
  readonly metrics: Metrics;
  readonly cells: readonly string[];
}

export const top: Run = async (invocation) => {
  const { flags, host } = invocation;
  // What a member did not answer stands in its row.
  const prepared = { ...(await prepare(invocation)), log: new Log({ write: () => undefined }) };
  const endpoints = await askedEndpoints(invocation, prepared);
  const looks = new Map<string, Look>();
  for (let round = 1; ; round++) {
    await Promise.all(
      endpoints.map(async (endpoint) => looks.set(endpoint, await look(endpoint, looks.get(endpoint), prepared, host))),
    );
    if (host.stdout.isTerminal) host.stdout.writeBytes(Buffer.from(CLEAR_SCREEN));
    const rows = endpoints.map((each) => looks.get(each)!.cells);
    const { columns } = host.stdout;
    const table =
      columns === undefined
        ? tableOf({ header: HEADER, rows: rows.map((row) => HEADER.map((_, at) => row[at] ?? '')) })
        : fittedTable({ header: HEADER, rows }, columns, DISPENSABLE);
    host.stdout.write(`${table}\n`);
    if (round === flags.number('count')) return;
    await host.sleep(Math.max(flags.number('interval'), 100));
  }
};

async function look(endpoint: string, before: Look | undefined, prepared: Prepared, { now }: Host): Promise<Look> {
  const startedMs = now();
  try {
    await using session = await openEndpoint(prepared, endpoint);
    // The first call pays for the connection.
    await session.call(rpc.MaintenanceDefinition.methods.status, {}, prepared.limited);
    const askedMs = now();
    const status = await session.call(rpc.MaintenanceDefinition.methods.status, {}, prepared.limited);
    const answerMs = now() - askedMs;
    const metrics = await fetchMetrics(endpoint, prepared.settings.tls).catch(() => NONE);
    const atMs = now();
    const since = (name: string): number => (metrics.get(name) ?? 0) - (before?.metrics.get(name) ?? 0);
    const seconds = before === undefined ? Number.NaN : (atMs - before.atMs) / 1000;
    const mean = (name: string): string => milliseconds((since(`${name}_sum`) / since(`${name}_count`)) * 1000);
    const has = (name: string): string => (metrics.has(name) ? String(metrics.get(name)) : '');
    const role = status.isLearner ? 'learner' : status.leader === status.header?.memberId ? 'leader' : 'follower';
    const rate = since('grpc_server_handled_total') / seconds;
    const cells = [
      ...[endpoint, role, status.version, Number.isFinite(rate) ? rate.toFixed(0) : '', milliseconds(answerMs)],
      ...[mean('etcd_disk_wal_fsync_duration_seconds'), mean('etcd_server_apply_duration_seconds')],
      ...[has('etcd_debugging_mvcc_keys_total'), has('etcd_debugging_mvcc_watcher_total')],
      ...[humanBytes(status.dbSize), humanBytes(status.dbSizeInUse)],
      metrics.has('process_resident_memory_bytes') ? humanBytes(metrics.get('process_resident_memory_bytes')!) : '',
    ];
    return { atMs, metrics, cells };
  } catch (error) {
    return { atMs: startedMs, metrics: NONE, cells: [endpoint, (error as Error).message] };
  }
}

function milliseconds(value: number): string {
  return Number.isFinite(value) ? `${value.toFixed(1)} ms` : '';
}
