import { failuresOf, type Run } from '../go-client/client-program.js';
import { cellWithRange, figure, markdown, ratio } from '../report/table.js';
import { geometricMean, type Spread, spread } from '../spread.js';

export interface Sweep {
  /** The first is compared with each of the others. */
  readonly servers: readonly string[];
  readonly workloads: readonly string[];
  readonly runs: readonly Run[];
}

/** Markdown: a row for each workload, then a summary for each opponent, and the failures. */
export function sweepText(sweep: Sweep): string {
  const { servers, workloads, runs } = sweep;
  const opponents = servers.slice(1);
  const header = [
    'workload',
    ...servers.map((server) => `${server}, ms`),
    ...opponents.map((opponent) => `${servers[0]} / ${opponent}`),
    ...servers.map((server) => `wait on ${server}, ms`),
  ];
  const rows = workloads.map((workload) => {
    const results = servers.map((server) => resultOf(sweep, server, workload));
    const ratios = opponents.map((opponent) => ratioOf(sweep, opponent, workload));
    return [
      workload,
      ...results.map((result) => (result === undefined ? 'failed' : cellWithRange(result.time, figure))),
      ...ratios.map((value) => (value === undefined ? '' : ratio(value))),
      ...results.map((result) => cellWithRange(result?.wait, (ms) => ms.toFixed(0))),
    ];
  });
  return [
    markdown({ rows: [header, ...rows], left: 1 }),
    ...opponents.map((opponent) => summaryOf(sweep, opponent)),
    ...servers.flatMap((server) => peakMemoryOf(sweep, server)),
    ...runs.flatMap(failuresOf).map((failure) => `Failed: ${failure}`),
  ].join('\n\n');
}

/** @returns undefined unless the workload has succeeded in every run of the server */
function resultOf({ runs }: Sweep, server: string, workload: string): { time: Spread; wait: Spread } | undefined {
  const own = runs.filter((run) => run.server === server);
  const samples = own.flatMap((run) => run.samples).filter((each) => each.workload === workload && !each.error);
  if (samples.length < own.length) return undefined;
  return { time: spread(samples.map(({ ms }) => ms)), wait: spread(samples.map((each) => each.longestWaitMs)) };
}

/** The median time of each workload, in milliseconds. None may have failed. */
export function mediansOf(sweep: Sweep, server: string): number[] {
  return sweep.workloads.map((workload) => resultOf(sweep, server, workload)!.time.median);
}

function ratioOf(sweep: Sweep, opponent: string, workload: string): number | undefined {
  const [ours, theirs] = [resultOf(sweep, sweep.servers[0]!, workload), resultOf(sweep, opponent, workload)];
  return ours && theirs && ours.time.median / theirs.time.median;
}

function summaryOf(sweep: Sweep, opponent: string): string {
  const title = `Time of ${sweep.servers[0]} / ${opponent}`;
  const ratios = sweep.workloads.map((workload) => ratioOf(sweep, opponent, workload));
  if (!ratios.every((value) => value !== undefined)) return `${title}: no mean, because a workload has failed.`;
  const mean = geometricMean(ratios);
  const worst = Math.max(...ratios);
  const worstRow = `worst row ${sweep.workloads[ratios.indexOf(worst)]}, ${ratio(worst)}`;
  return `${title}: geometric mean ${ratio(mean)}; ${worstRow}; median row ${ratio(spread(ratios).median)}.`;
}

function peakMemoryOf({ runs }: Sweep, server: string): string[] {
  const peaks = runs.filter((run) => run.server === server).flatMap((run) => run.peakRssBytes ?? []);
  if (peaks.length === 0) return [];
  return [`Peak resident memory of ${server}: ${cellWithRange(spread(peaks), (bytes) => figure(bytes / 1e6))} MB.`];
}
