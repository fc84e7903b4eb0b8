import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { availableMemoryBytes, heapLimitBytes, nodeOptions } from '../member/system/process-memory.js';

const O_CLOEXEC = 0o2000000;

/**
 * Replaces this process by one whose heap may take all available memory. V8 reads its limit only before a program runs.
 * The process id, the command line and the standard streams stay. Must be called before the program has any effect.
 *
 * Returns if the user has set a limit, or if the process cannot be replaced without a loss. A member then keeps its data
 * within the limit as it is: see memory/heap-estimate.ts.
 */
export function raiseHeapLimit(): void {
  if (process.platform !== 'linux' || /--(max.old.space.size|max.heap.size|inspect)/.test(nodeOptions())) return;
  const availableBytes = availableMemoryBytes();
  if (heapLimitBytes() >= availableBytes) return;
  try {
    const commandLine = readFileSync('/proc/self/cmdline', 'utf8').split('\0').slice(0, -1);
    // It differs after `--title`, and if a loader or an emulator was started in the place of Node.
    if (commandLine[0] !== process.argv0 || wouldLoseDescriptor()) return;
    // Not on the command line, which a standalone executable leaves to its program, and which scripts search with `pgrep`.
    const option = `--max-old-space-size=${Math.ceil(availableBytes / 2 ** 20)}`;
    const NODE_OPTIONS = `${process.env['NODE_OPTIONS'] ?? ''} ${option}`.trim();
    process.execve?.(process.execPath, commandLine, { ...process.env, NODE_OPTIONS });
  } catch {
    // A sandbox may have no /proc, or forbid the call.
  }
}

/**
 * Whether the parent has passed on a descriptor that would be closed, such as a lock, a key file or the channel of
 * `fork`. Those of Node itself are no files, or pipes of which it has both ends.
 */
function wouldLoseDescriptor(): boolean {
  const targets = readdirSync('/proc/self/fd').flatMap((fd) => {
    try {
      const flags = /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))![1]!;
      return Number(fd) > 2 && Number.parseInt(flags, 8) & O_CLOEXEC ? [readlinkSync(`/proc/self/fd/${fd}`)] : [];
    } catch {
      // The descriptor that read the directory is closed.
      return [];
    }
  });
  const isOwnPipe = (target: string): boolean =>
    target.startsWith('pipe:') && targets.indexOf(target) !== targets.lastIndexOf(target);
  return !targets.every((target) => target.startsWith('anon_inode:') || target === '/dev/null' || isOwnPipe(target));
}
