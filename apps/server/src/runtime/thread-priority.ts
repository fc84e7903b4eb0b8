import { readdirSync, readFileSync } from 'node:fs';
import { getPriority, platform, setPriority } from 'node:os';

/** Added to the niceness of threads whose work can wait. On a busy CPU, they get a tenth of the time of the main thread. */
const BACKGROUND_NICENESS = 10;
const MAX_NICENESS = 19;
/** Threads of V8 unless `--v8-pool-size` says otherwise, as all versions of Node have them. */
const V8_THREADS = 4;

/**
 * Makes the threads in which V8 marks garbage and compiles give way to the main thread. With the same priority, these four take most of two CPUs
 * for tens of milliseconds, while all requests wait.
 */
export function lowerPriorityOfV8Threads(): void {
  lowerPriority(v8Threads);
}

/** Makes a worker thread give way to the main thread. */
export function lowerPriorityOfThisThread(): void {
  lowerPriority(() => [0]);
}

/** Linux only: elsewhere, priorities belong to processes. */
function lowerPriority(threads: () => readonly number[]): void {
  if (platform() !== 'linux') return;
  try {
    const niceness = Math.min(getPriority() + BACKGROUND_NICENESS, MAX_NICENESS);
    for (const id of threads()) setPriority(id, niceness);
  } catch {
    // Without /proc, or where the system forbids it, the threads keep their priority.
  }
}

function v8Threads(): readonly number[] {
  const ids = readdirSync('/proc/self/task').map(Number);
  const named = ids.filter((id) => readFileSync(`/proc/self/task/${id}/comm`, 'latin1').includes('V8Worker'));
  if (named.length > 0) return named;
  // Before version 24 they have no names. After the main thread come one for delayed tasks, and these.
  const options = [...process.execArgv, process.env['NODE_OPTIONS'] ?? ''].join(' ');
  const isUsual = !/v8.pool.size/.test(options) && ids.length > V8_THREADS + 1 && Math.min(...ids) === process.pid;
  return isUsual ? ids.sort((a, b) => a - b).slice(2, 2 + V8_THREADS) : [];
}
