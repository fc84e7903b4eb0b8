import type { Note } from '../world/run.js';
import type { Batch } from './batch.js';
import type { Job, Result } from './job.js';
import { shrink } from './shrink.js';
import type { Worker } from './worker.js';

const LEGEND = 'members: L leader, f follower, ? without a leader, n learner, s starting, z paused, . down';
const MAX_TEXT = 220;

/** The command that runs a history again. */
export function commandOf({ world, seed, members, events, only }: Job, mutant: string | undefined): string {
  const kept = only && (only.join() || 'none');
  const flags = { world: world === 'cluster' ? undefined : world, mutant, members, events, seed, only: kept };
  const given = Object.entries(flags).filter(([, value]) => value !== undefined);
  return `npm run sim -- ${given.map(([name, value]) => `--${name} ${value}`).join(' ')}`;
}

/** Shrinks the schedule of a failed run. @returns the smallest job that breaks the same rule */
export async function smallestJob(worker: Worker, job: Job, { items, violation }: Result): Promise<Job> {
  if (items.length === 0) return job;
  const fails = async (only: readonly string[]): Promise<boolean> =>
    (await worker.run({ ...job, only })).violation?.rule === violation!.rule;
  return { ...job, only: await shrink(items, fails) };
}

/** Members, faults and the broken rule, line by line. Lines that a host repeats are counted. */
export function timelineOf({ notes, violation }: Result): string {
  const shown: (Note & { count: number })[] = [];
  for (const note of notes) {
    const same = shown.slice(-12).find(({ who, text }) => who === note.who && text === note.text);
    if (same === undefined) shown.push({ ...note, count: 1 });
    else same.count++;
  }
  const width = Math.max(0, ...notes.map(({ lanes }) => lanes.length));
  const lines = shown.map(({ atMs, lanes, who, text, count }) => {
    const cut = text.length > MAX_TEXT && who !== 'BROKEN' && who !== 'flags' ? `${text.slice(0, MAX_TEXT)}…` : text;
    const time = (atMs / 1000).toFixed(3).padStart(8);
    return `${time} |${lanes.padEnd(width)}| ${who.padEnd(8)} ${cut}${count > 1 ? ` (${count} times)` : ''}`;
  });
  return [LEGEND, ...lines, ...(violation?.stacks ?? [])].join('\n');
}

/** @param seconds  of real time */
export function summaryOf({ seeds, events, simulatedMs }: Batch, seconds: number): string {
  const number = (value: number): string => Math.round(value).toLocaleString('en-US');
  return (
    `${number(seeds)} seeds, ${(simulatedMs / 3_600_000).toFixed(2)} simulated hours and ${number(events)} events ` +
    `in ${number(seconds)} s: ${number((60 * seeds) / seconds)} seeds a minute`
  );
}
