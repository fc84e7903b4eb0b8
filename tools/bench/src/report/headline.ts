import { readFileSync, writeFileSync } from 'node:fs';
import { KUBERNETES_CLUSTERS } from '../loads/kubernetes-traffic.js';
import type { Conditions, Measurement } from './measurements.js';
import { REFERENCE, type Summary } from './summary.js';
import { figure, markdown } from './table.js';

/** A row of the README's table: one or two figures of a load. */
interface HeadlineRow {
  readonly load: string;
  readonly names: readonly string[];
  title(conditions: Conditions): string;
}

const count = (value: number): string => value.toLocaleString('en');
const inFlight = ({ connections, streams }: Conditions): string => `${count(connections * streams)} in flight`;

/** Real use first, then full load. */
const ROWS: readonly HeadlineRow[] = [
  ...KUBERNETES_CLUSTERS.flatMap(({ writesPerSecond, members }): HeadlineRow[] => {
    const load = `kubernetes-${writesPerSecond}`;
    const what = `Kubernetes, ${writesPerSecond} writes/s${members > 1 ? `, ${members} members` : ''}`;
    return [
      { load, names: ['p50Ms', 'p99Ms'], title: () => `${what}: p50; p99, ms` },
      {
        load,
        names: ['memberCpuSeconds', 'memberPeakMegabytes'],
        title: ({ steadySeconds }) => `the same: CPU s of a member in ${steadySeconds} s; its peak MB`,
      },
      { load: `${load}-tls`, names: ['p50Ms', 'p99Ms'], title: () => `${what}, mTLS: p50; p99, ms` },
    ];
  }),
  {
    load: 'control-plane',
    names: ['cpuSeconds', 'memberPeakMegabytes'],
    title: () => 'a real control plane: CPU s of 3 members; peak MB of each',
  },
  {
    load: 'fail-over',
    names: ['medianPauseMs', 'longestPauseMs'],
    title: () => 'pause after a kill of the leader of 3: median; longest, ms',
  },
  {
    load: 'kubernetes-largest',
    names: ['perSecond', 'watchP99Ms'],
    title: ({ keys }) => `Kubernetes, ${count(keys / 2)} pods, saturated: writes/s; p99 of watches, ms`,
  },
  { load: 'token-put', names: ['perSecond'], title: (conditions) => `puts/s with a token, ${inFlight(conditions)}` },
  {
    load: 'put',
    names: ['perSecond', 'rssMegabytes'],
    title: (conditions) => `puts/s, ${inFlight(conditions)}; memory, MB`,
  },
  { load: 'get', names: ['perSecond'], title: (conditions) => `linearizable gets/s, ${inFlight(conditions)}` },
  { load: 'watch', names: ['perSecond'], title: () => 'events/s to 1,000 watchers' },
  { load: 'large', names: ['loadedMegabytes'], title: ({ keys }) => `memory with ${count(keys)} keys, MB` },
];

const BEGIN = '<!-- Written by `npm run bench -- --save`. -->';
const END = '<!-- End of the figures. -->';

/** The headline figures as Markdown. What was not measured on both servers is left out. */
export function headline(measurements: readonly Measurement[]): string {
  const rows = ROWS.flatMap(({ load, names, title }) =>
    measurements.flatMap(({ summaries, conditions }) => {
      const summary = summaries.find((each) => each.load === load);
      const figures = names.flatMap((name) => (summary && compared(summary, name)) ?? []);
      if (figures.length < names.length) return [];
      const columns = (['ours', 'theirs', 'verdict'] as const).map((column) =>
        figures.map((each) => each[column]).join('; '),
      );
      return [{ conditions, cells: [title(conditions), ...columns] }];
    }),
  );
  const all = (read: (conditions: Conditions) => string | number): string =>
    [...new Set(rows.map(({ conditions }) => read(conditions)))].join(' or ');
  const head = [
    `one member on ${all(({ cores }) => cores)} cores unless stated, with fsync`,
    `Kontiki on Node ${all(({ node }) => Number.parseInt(node.slice(1), 10))}`,
    `etcd ${all(({ etcd }) => etcd)}`,
    'Kontiki is',
  ];
  return markdown({ rows: [head, ...rows.map(({ cells }) => cells)], left: 1 });
}

function compared(
  { rows, work, own }: Summary,
  name: string,
): Record<'ours' | 'theirs' | 'verdict', string> | undefined {
  const [ours, theirs] = ['kontiki', REFERENCE].map(
    (server) => rows.find(({ contestant }) => contestant === server)?.figures[name]?.median,
  );
  if (ours === undefined || theirs === undefined) return undefined;
  const { better } = [...work, ...own].find((each) => each.name === name)!;
  // From the printed numbers, so that a reader who divides them gets the same.
  const ratio = rounded(ours) === rounded(theirs) ? 1 : rounded(ours) / rounded(theirs);
  return { ours: figure(ours), theirs: figure(theirs), verdict: verdict(better === 'more' ? ratio : 1 / ratio) };
}

/** Replaces the text between the two marks of a file. @throws Error if it does not have them */
export function saveHeadline(text: string, file: string): void {
  const page = readFileSync(file, 'utf8');
  const [begin, end] = [page.indexOf(BEGIN), page.indexOf(END)];
  if (begin < 0 || end < begin) throw new Error(`${file} needs the lines ${BEGIN} and ${END}`);
  writeFileSync(file, `${page.slice(0, begin)}${BEGIN}\n\n${text}\n\n${page.slice(end)}`);
}

function rounded(value: number): number {
  return Number(figure(value).replaceAll(',', ''));
}

/** @param advantage  above 1 if Kontiki is better */
function verdict(advantage: number): string {
  const factor = Math.max(advantage, 1 / advantage);
  const text = factor.toFixed(factor >= 10 ? 0 : 1);
  const direction = advantage > 1 ? 'better' : 'worse';
  if (!Number.isFinite(factor)) return direction;
  return text === '1.0' ? 'equal' : `${text} times ${direction}`;
}
