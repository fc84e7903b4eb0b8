import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The first and the last core that this process may use. @throws Error if it has only one */
export function twoCores(): readonly [string, string] {
  const list = /^Cpus_allowed_list:\s*(\S+)/m.exec(readFileSync('/proc/self/status', 'latin1'))![1]!;
  const cores = list.split(/[,-]/);
  if (cores.length < 2) throw new Error('a paired comparison needs two cores: one for the servers, one for the load');
  return [cores[0]!, cores.at(-1)!];
}

/** Restricts all threads of a process, and its later children, to these cores. */
export function pin(pid: number, cores: readonly string[]): void {
  execFileSync('taskset', ['--all-tasks', '--pid', '--cpu-list', cores.join(), String(pid)]);
}
