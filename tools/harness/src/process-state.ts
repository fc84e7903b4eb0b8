import { readdirSync, readFileSync } from 'node:fs';

/** What each thread of a process waits for. It tells a stalled disk from a busy or a deadlocked process. */
export function describeProcess(pid: number): string {
  try {
    const threads = readdirSync(`/proc/${pid}/task`).map((id) => {
      const read = (name: string): string => readFileSync(`/proc/${pid}/task/${id}/${name}`, 'utf8').trim();
      const status = read('status');
      return `${/^Name:\s*(.*)/m.exec(status)?.[1]} ${/^State:\s*(.*)/m.exec(status)?.[1]} in ${read('wchan')}`;
    });
    return `threads of process ${pid}: ${threads.join('; ')}`;
  } catch (error) {
    return `the state of process ${pid} is unknown: ${String(error)}`;
  }
}
