import type { Machine } from '../machine.js';
import { figureNamed, medianOf, REFERENCE, type Summary } from './summary.js';
import { figure, markdown } from './table.js';

/** The README's table, with wins and losses: real use first, then full load. */
const ROWS: readonly (readonly [load: string, figure: string, title: string])[] = [
  ['everyday', 'meanMs', 'CPU time of everyday workloads, three members with TLS and logins, geometric mean, ms'],
  ['kubernetes-130', 'p50Ms', 'median write latency, Kubernetes traffic of 130 writes/s on a local disk, ms'],
  ['volume-4ms-200', 'p50Ms', 'median write latency, Kubernetes traffic of 200 writes/s on 4 ms volumes, ms'],
  ['volume-1ms-20', 'memberCpuSeconds', 'CPU time of a warm member during the run at 20 writes/s, s'],
  ['fail-over', 'medianPauseMs', 'pause in writes after the leader is killed, ms'],
  ['snapshots', 'restoreSeconds', 'time to restore a snapshot of 1 GB, s'],
  ['put', 'perSecond', 'puts/s of one member on a local disk, 1,000 in flight'],
  ['get', 'perSecond', 'linearizable gets/s of one member, 1,000 in flight'],
];

const BEGIN = '<!-- Written by `npm run bench -- --save`. -->';
const END = '<!-- End of the figures. -->';

/** The headline figures as Markdown. @throws Error if one was not measured on both servers */
export function headline(summaries: readonly Summary[], { cores, node, etcd, kontiki }: Machine): string {
  const rows = ROWS.map(([load, name, title]) => {
    const summary = summaries.find((each) => each.load.name === load);
    const [ours, theirs] = ['kontiki', REFERENCE].map((server) => summary && medianOf(summary, server, name));
    if (!summary || ours === undefined || theirs === undefined)
      throw new Error(`the README needs a run of ${load} on both servers`);
    // From the printed numbers, so that a reader who divides them gets the same.
    const ratio = rounded(ours) / rounded(theirs);
    const advantage = figureNamed(summary.load, name).better === 'more' ? ratio : 1 / ratio;
    return [title, figure(ours), figure(theirs), verdict(advantage)];
  });
  const head = [
    `on ${cores} cores, with fsync`,
    `Kontiki on Node ${Number.parseInt(node.slice(1), 10)}`,
    `etcd ${etcd}`,
    'Kontiki is',
  ];
  const origin = `Measured at commit ${kontiki} on one machine. Clusters have three members, and volumes are simulated.`;
  return `${markdown({ rows: [head, ...rows], left: 1 })}\n\n${memoryRange(summaries)}\n${origin}`;
}

/** The range over all loads, because the ratio depends on the load. */
function memoryRange(summaries: readonly Summary[]): string {
  const peakOf = (summary: Summary, server: string): number | undefined =>
    medianOf(summary, server, 'memberPeakMegabytes') ?? medianOf(summary, server, 'peakRssMegabytes');
  const peaks = summaries.flatMap((summary) => {
    const [ours, theirs] = [peakOf(summary, 'kontiki'), peakOf(summary, REFERENCE)];
    return ours === undefined || theirs === undefined ? [] : [{ megabytes: ours, ratio: ours / theirs }];
  });
  const range = (name: 'megabytes' | 'ratio', digits: number): string =>
    [Math.min, Math.max].map((end) => end(...peaks.map((peak) => peak[name])).toFixed(digits)).join(' to ');
  return `In these benchmarks, a member's peak memory is ${range('megabytes', 0)} MB, which is ${range('ratio', 1)} times etcd's.`;
}

/** Replaces the text between the two marks of the README. @throws Error if it does not have them */
export function withHeadline(page: string, text: string): string {
  const [begin, end] = [page.indexOf(BEGIN), page.indexOf(END)];
  if (begin < 0 || end < begin) throw new Error(`the README needs the lines ${BEGIN} and ${END}`);
  return `${page.slice(0, begin)}${BEGIN}\n\n${text}\n\n${page.slice(end)}`;
}

function rounded(value: number): number {
  return Number(figure(value).replaceAll(',', ''));
}

/** @param advantage  above 1 if Kontiki is better */
function verdict(advantage: number): string {
  const factor = Math.max(advantage, 1 / advantage);
  const text = factor.toFixed(factor >= 10 ? 0 : 1);
  return text === '1.0' ? 'equal' : `${text} times ${advantage > 1 ? 'better' : 'worse'}`;
}
