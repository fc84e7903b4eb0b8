import { readdirSync, readFileSync } from 'node:fs';
import { TICKS_PER_SECOND } from './process-usage.js';

/** CPU time since the machine's start, in seconds of one core. */
export interface MachineTime {
  /** Of all processes, including steal time. */
  readonly busySeconds: number;
  /** Of this process and its descendants: the servers and the load generators. */
  readonly ownSeconds: number;
}

interface ProcessTime {
  readonly parent: number;
  /** With the children that it has waited for. */
  readonly seconds: number;
}

/** @param countsKernel  whether the time that is spent in the kernel counts, too */
export function machineTime(countsKernel = true): MachineTime {
  return {
    busySeconds: parseBusySeconds(readFileSync('/proc/stat', 'latin1'), countsKernel),
    ownSeconds: secondsOfTree(process.pid, readProcesses(countsKernel)),
  };
}

/** @param stat the content of `/proc/stat` */
export function parseBusySeconds(stat: string, countsKernel = true): number {
  const match = /^cpu +(\d+) (\d+) (\d+) \d+ \d+ (\d+) (\d+) (\d+)/m.exec(stat);
  if (match === null) throw new Error('no cpu line in /proc/stat');
  // user, nice, system; then, after idle and iowait: irq, softirq, steal.
  return (
    (countsKernel ? [1, 2, 3, 4, 5, 6] : [1, 2, 6]).reduce((sum, field) => sum + Number(match[field]), 0) /
    TICKS_PER_SECOND
  );
}

function readProcesses(countsKernel: boolean): ReadonlyMap<number, ProcessTime> {
  const found = new Map<number, ProcessTime>();
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue;
    try {
      found.set(Number(name), parseProcess(readFileSync(`/proc/${name}/stat`, 'latin1'), countsKernel));
    } catch (error) {
      // It has ended meanwhile.
      if (!['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
  return found;
}

/** The CPU time of a process and its descendants. That of a child which ends goes to its parent, so the sum never falls. */
export function secondsOfTree(root: number, processes: ReadonlyMap<number, ProcessTime>): number {
  let seconds = processes.get(root)?.seconds ?? 0;
  for (const [pid, { parent }] of processes) if (parent === root) seconds += secondsOfTree(pid, processes);
  return seconds;
}

/** @param stat a line of `/proc/<pid>/stat` */
export function parseProcess(stat: string, countsKernel = true): ProcessTime {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = (countsKernel ? [11, 12, 13, 14] : [11, 13]).reduce((sum, field) => sum + Number(fields[field]), 0);
  if (!Number.isFinite(ticks)) throw new Error(`not a line of /proc/<pid>/stat: ${JSON.stringify(stat)}`);
  return { parent: Number(fields[1]), seconds: ticks / TICKS_PER_SECOND };
}

/** The number of cores used by processes that are not part of the measurement. */
export function othersCores(before: MachineTime, after: MachineTime, seconds: number): number {
  const busy = after.busySeconds - before.busySeconds;
  return Math.max(0, busy - (after.ownSeconds - before.ownSeconds)) / seconds;
}
