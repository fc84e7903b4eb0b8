import { readdirSync, readFileSync } from 'node:fs';

/** The resources that a process has used since its start. */
export interface Usage {
  /** User and system time of all threads, in seconds. */
  readonly cpuSeconds: number;
  /** Current resident memory. */
  readonly rssBytes: number;
  /** Peak resident memory. */
  readonly peakRssBytes: number;
}

/** USER_HZ: the unit of /proc, independent of the kernel's tick rate. */
export const TICKS_PER_SECOND = 100;

/** Reads /proc of a running process. @throws Error if there is no such process, or no /proc */
export function usageOf(pid: number): Usage {
  const status = readFileSync(`/proc/${pid}/status`, 'latin1');
  return {
    cpuSeconds: parseCpuSeconds(readFileSync(`/proc/${pid}/stat`, 'latin1')),
    rssBytes: parseStatusBytes(status, 'VmRSS'),
    peakRssBytes: parseStatusBytes(status, 'VmHWM'),
  };
}

/** The bytes that Linux counts as written by a process, which iotop shows. @throws Error if it has ended */
export function writtenBytesOf(pid: number): number {
  return Number(/^write_bytes: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, 'latin1'))?.[1]);
}

/** The sum of several processes. */
export function sumOf(usages: readonly Usage[]): Usage {
  const sum = (read: (usage: Usage) => number): number => usages.reduce((total, usage) => total + read(usage), 0);
  return {
    cpuSeconds: sum((usage) => usage.cpuSeconds),
    rssBytes: sum((usage) => usage.rssBytes),
    peakRssBytes: sum((usage) => usage.peakRssBytes),
  };
}

/** User and system time of a process in seconds; undefined if it has ended. */
export function cpuSecondsOf(pid: number): number | undefined {
  try {
    return parseCpuSeconds(readFileSync(`/proc/${pid}/stat`, 'latin1'));
  } catch {
    return undefined;
  }
}

/**
 * Starts to count the CPU time of a process in nanoseconds instead of ticks, which are too coarse for an idle one. A
 * thread that ends meanwhile is not counted.
 * @returns a function that gives the seconds since this call
 */
export function startCpuTimer(pid: number): () => number {
  const before = nanosecondsByThread(pid);
  return () => [...nanosecondsByThread(pid)].reduce((sum, [id, now]) => sum + now - (before.get(id) ?? 0), 0) / 1e9;
}

function nanosecondsByThread(pid: number): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const id of readdirSync(`/proc/${pid}/task`)) {
    try {
      times.set(id, Number.parseInt(readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'latin1'), 10));
    } catch (error) {
      // Any thread but the main one may have ended since it was listed.
      if (id === String(pid)) throw error;
    }
  }
  return times;
}

/** @param stat a line of `/proc/<pid>/stat`, in which the name may contain anything. @see proc(5) */
export function parseCpuSeconds(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  // utime and stime are fields 14 and 15; the first field after the name is number 3.
  const ticks = Number(fields[11]) + Number(fields[12]);
  if (!Number.isFinite(ticks)) throw new Error(`not a line of /proc/<pid>/stat: ${JSON.stringify(stat)}`);
  return ticks / TICKS_PER_SECOND;
}

/** @param name a field in kB, such as `VmRSS` */
export function parseStatusBytes(status: string, name: string): number {
  const match = new RegExp(`^${name}:\\s+(\\d+) kB$`, 'm').exec(status);
  if (match === null) throw new Error(`no ${name} in /proc/<pid>/status`);
  return Number(match[1]) * 1024;
}
