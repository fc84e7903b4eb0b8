import type { Machine } from '../machine.js';
import { figureNamed, medianOf, REFERENCE, type Summary } from './summary.js';
import { figure, markdown } from './table.js';

/** The README's table, with wins and losses: real use first, then full load. */
const ROWS: readonly (readonly [load: string, figure: string, title: string])[] = [
  ['volume-1ms-20', 'p50Ms', 'Kubernetes, 20 writes/s, 3 members on 1 ms volumes: p50, ms'],
  ['volume-1ms-200', 'p99Ms', 'Kubernetes, 200 writes/s, 3 members on 1 ms volumes: p99, ms'],
  ['volume-4ms-200', 'p50Ms', 'Kubernetes, 200 writes/s, 3 members on 4 ms volumes: p50, ms'],
  ['volume-1ms-200', 'memberPeakMegabytes', 'peak memory of a member at 200 writes/s, MB'],
  ['fail-over', 'medianPauseMs', 'pause of writes after a kill of the leader, ms'],
  ['replace-member', 'servesSeconds', 'until a new member with 1 GB serves, s'],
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
  const origin = `All figures are of the commit ${kontiki}, on one machine. Volumes and the network between members are simulated.`;
  return `${markdown({ rows: [head, ...rows], left: 1 })}\n\n${origin}`;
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
