import { failuresOf, type Run } from '../go-client/client-program.js';
import { cellWithRange, figure, markdown, ratio } from '../report/table.js';
import { geometricMean, type Spread, spread } from '../spread.js';

export interface Sweep {
  /** The first is compared with each of the others. */
  readonly servers: readonly string[];
  readonly workloads: readonly string[];
  readonly runs: readonly Run[];
}

/** The figures of a sample, in the order of their tables. */
const TITLES = { cpuMs: 'CPU time', ms: 'Time', longestWaitMs: 'Wait' } as const;
type Measure = keyof typeof TITLES;

/** Markdown: for each measure a table of the workloads, and a summary for each opponent. Then memory and failures. */
export function sweepText(sweep: Sweep): string {
  const { servers, runs } = sweep;
  return [
    ...(Object.keys(TITLES) as Measure[]).flatMap((measure) => [
      tableOf(sweep, measure),
      ...servers.slice(1).map((opponent) => summaryOf(sweep, opponent, measure)),
    ]),
    ...servers.flatMap((server) => peakMemoryOf(sweep, server)),
    ...runs.flatMap(failuresOf).map((failure) => `Failed: ${failure}`),
  ].join('\n\n');
}

function tableOf(sweep: Sweep, measure: Measure): string {
  const { servers, workloads } = sweep;
  const opponents = servers.slice(1);
  const header = [`${TITLES[measure]}, ms`, ...servers, ...opponents.map((opponent) => `${servers[0]} / ${opponent}`)];
  const rows = workloads.map((workload) => {
    const results = servers.map((server) => resultOf(sweep, server, workload, measure));
    const ratios = opponents.map((opponent) => ratioOf(sweep, opponent, workload, measure));
    return [
      workload,
      ...results.map((result) => (result === undefined ? 'failed' : cellWithRange(result, figure))),
      ...ratios.map((value) => (value === undefined ? '' : ratio(value))),
    ];
  });
  return markdown({ rows: [header, ...rows], left: 1 });
}

/** @returns undefined unless the workload has succeeded in every run of the server */
function resultOf({ runs }: Sweep, server: string, workload: string, measure: Measure): Spread | undefined {
  const own = runs.filter((run) => run.server === server);
  const samples = own.flatMap((run) => run.samples).filter((each) => each.workload === workload && !each.error);
  return samples.length < own.length ? undefined : spread(samples.map((sample) => sample[measure]));
}

/** The median of each workload, in milliseconds. None may have failed. */
export function mediansOf(sweep: Sweep, server: string, measure: Measure): number[] {
  return sweep.workloads.map((workload) => resultOf(sweep, server, workload, measure)!.median);
}

function ratioOf(sweep: Sweep, opponent: string, workload: string, measure: Measure): number | undefined {
  const [ours, theirs] = [sweep.servers[0]!, opponent].map((server) => resultOf(sweep, server, workload, measure));
  return ours && theirs && ours.median / theirs.median;
}

function summaryOf(sweep: Sweep, opponent: string, measure: Measure): string {
  const title = `${TITLES[measure]} of ${sweep.servers[0]} / ${opponent}`;
  const ratios = sweep.workloads.map((workload) => ratioOf(sweep, opponent, workload, measure));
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
