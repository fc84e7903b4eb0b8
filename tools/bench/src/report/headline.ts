import { readFileSync, writeFileSync } from 'node:fs';
import type { LoadSettings } from '../load.js';
import type { Machine } from '../machine.js';
import { REFERENCE, type Summary } from './summary.js';
import { figure, markdown } from './table.js';

/** The rows of the README's table: a figure of a load, and its title there. */
function rowsOf({ keys, connections, streams }: Conditions): readonly { load: string; name: string; title: string }[] {
  const inFlight = `${(connections * streams).toLocaleString('en')} in flight`;
  const steady = 'Kubernetes, 500 writes a second';
  return [
    { load: 'kubernetes-500', name: 'p50Ms', title: `${steady}: median, ms` },
    { load: 'kubernetes-500', name: 'p99Ms', title: `${steady}: p99, ms` },
    { load: 'kubernetes-500', name: 'memberCpuSeconds', title: `${steady}: CPU time, s` },
    { load: 'kubernetes-500', name: 'memberPeakMegabytes', title: `${steady}: peak memory, MB` },
    { load: 'kubernetes-20', name: 'p99Ms', title: 'three members, 20 writes a second: p99, ms' },
    {
      load: 'kubernetes-20',
      name: 'memberCpuSeconds',
      title: 'three members, 20 writes a second: CPU time of each, s',
    },
    { load: 'fail-over', name: 'medianPauseMs', title: 'three members: pause after a kill of the leader, ms' },
    { load: 'put', name: 'perSecond', title: `puts per second, ${inFlight}` },
    { load: 'get', name: 'perSecond', title: `linearizable gets per second, ${inFlight}` },
    { load: 'watch', name: 'perSecond', title: 'events per second to 1,000 watchers' },
    { load: 'stalls', name: 'defragmentMaxMs', title: 'slowest put during a defragmentation, ms' },
    { load: 'large', name: 'loadedMegabytes', title: `memory with ${keys.toLocaleString('en')} keys, MB` },
    { load: 'put', name: 'rssMegabytes', title: 'memory with few keys under full load, MB' },
  ];
}

const BEGIN = '<!-- Written by `npm run bench -- --save`. -->';
const END = '<!-- End of the figures. -->';

/** The conditions of a run that the headline names. */
export type Conditions = Pick<Machine, 'cores' | 'etcd'> & Pick<LoadSettings, 'keys' | 'connections' | 'streams'>;

/** The headline figures as Markdown. What was not measured on both servers is left out. */
export function headline(summaries: readonly Summary[], conditions: Conditions): string {
  const rows = rowsOf(conditions).flatMap(({ load, name, title }) => {
    const { rows: servers = [], work = [], own = [] } = summaries.find((summary) => summary.load === load) ?? {};
    const [ours, theirs] = ['kontiki', REFERENCE].map(
      (server) => servers.find(({ contestant }) => contestant === server)?.figures[name]?.median,
    );
    if (ours === undefined || theirs === undefined) return [];
    const { better } = [...work, ...own].find((each) => each.name === name)!;
    // From the printed numbers, so that a reader who divides them gets the same.
    const ratio = rounded(ours) / rounded(theirs);
    const advantage = better === 'more' ? ratio : 1 / ratio;
    return [[title, figure(ours), figure(theirs), verdict(advantage)]];
  });
  const head = [
    `one member on ${conditions.cores} cores, with fsync`,
    'Kontiki',
    `etcd ${conditions.etcd}`,
    'Kontiki is',
  ];
  return markdown({ rows: [head, ...rows], left: 1 });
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
  return text === '1.0' ? 'equal' : `${text} times ${advantage > 1 ? 'better' : 'worse'}`;
}
