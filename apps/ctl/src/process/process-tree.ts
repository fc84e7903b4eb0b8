/*
 * Stops a command with everything that it has started. It shares our process group, so that it can use the terminal:
 * its processes can only be found by their parents.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const POLL_MS = 50;

/**
 * Sends SIGTERM to a process and its descendants, and SIGKILL to those that are left after `graceMs`. Windows has no
 * such request, so they are killed at once.
 *
 * @param onProblem  called if some may still run
 */
export async function stopProcessTree(root: number, graceMs: number, onProblem: (error: Error) => void): Promise<void> {
  const endMs = performance.now() + graceMs;
  let tree: ReadonlySet<number> = new Set([root]);
  const send = (signal: NodeJS.Signals): void => {
    for (const pid of tree) {
      try {
        process.kill(pid, signal);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ESRCH') onProblem(error as Error);
      }
    }
  };
  try {
    if (process.platform === 'win32') {
      const taskkill = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe');
      return void execFileSync(taskkill, ['/pid', String(root), '/t', '/f'], { stdio: 'ignore' });
    }
    tree = runningWithDescendants(tree);
    send('SIGTERM');
    for (let leftMs = graceMs; tree.size > 0 && leftMs > 0; leftMs = endMs - performance.now()) {
      await delay(Math.min(POLL_MS, leftMs));
      tree = runningWithDescendants(tree);
    }
  } catch (error) {
    onProblem(error as Error);
  }
  send('SIGKILL');
}

/** Parents come before their children, so that a script is stopped before it can start its next step. */
function runningWithDescendants(pids: ReadonlySet<number>): ReadonlySet<number> {
  const parents = new Map<number, number>();
  for (const line of processTable()) {
    const [pid, state = 'Z', parent] = line.trim().split(/\s+/);
    if (!state.startsWith('Z')) parents.set(Number(pid), Number(parent));
  }
  if (!parents.has(process.pid)) throw new Error('the system does not list the processes');
  const tree = new Set([...pids].filter((pid) => parents.has(pid)));
  for (const known of tree) for (const [pid, parent] of parents) if (parent === known) tree.add(pid);
  return tree;
}

/** One line for each process, which begins with its id, its state and the id of its parent. */
function processTable(): readonly string[] {
  if (process.platform !== 'linux') {
    return execFileSync('/bin/ps', ['-A', '-o', 'pid=', '-o', 'state=', '-o', 'ppid='], { encoding: 'utf8' }).split(
      '\n',
    );
  }
  // Containers often have no `ps`. One that shares the host's /proc has other process ids than are listed there.
  if (readlinkSync('/proc/self') !== String(process.pid)) return [];
  return readdirSync('/proc').flatMap((name) => {
    try {
      return /^\d+$/.test(name) ? readFileSync(`/proc/${name}/stat`, 'latin1').replace(/\(.*\)/s, '') : [];
    } catch {
      // The process has ended.
      return [];
    }
  });
}
