import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Program } from './binaries.js';

const SAMPLE_MS = 10;
/** Covers the machine's cgroups, in a private mount namespace, with a limit for v1 and v2, and a smaller reservation. */
const SCRIPT = `root=/sys/fs/cgroup
mount -t tmpfs container $root && mkdir $root/memory $root/unified || exit 1
for file in memory.max unified/memory.max memory/memory.limit_in_bytes; do echo $0 >$root/$file; done
echo $(($0 / 4)) >$root/memory/memory.soft_limit_in_bytes
exec "$@"`;
const UNSHARE = ['--map-root-user', '--mount', 'sh', '-c', SCRIPT];

/**
 * A mock of a container with a memory limit, for one server over its restarts. The server sees the files of such a
 * cgroup, and is killed when a sample of its anonymous memory exceeds the limit. Memory of the kernel is not counted.
 */
export class Container {
  readonly limitBytes: number;
  #peakBytes = 0;

  constructor(mebibytes: number) {
    this.limitBytes = mebibytes * 2 ** 20;
  }

  /** Whether this process may create the namespaces. */
  static isPossible(): boolean {
    return spawnSync('unshare', [...UNSHARE, '1', 'true']).status === 0;
  }

  get peakMebibytes(): number {
    return Math.ceil(this.#peakBytes / 2 ** 20);
  }

  get hasKilled(): boolean {
    return this.#peakBytes > this.limitBytes;
  }

  /** The command that runs a program inside. The program keeps the id of the process. */
  wrap({ kind, command, leading }: Program): Program {
    return { kind, command: 'unshare', leading: [...UNSHARE, String(this.limitBytes), command, ...leading] };
  }

  /** Enforces the limit until the process has ended. */
  supervise(
    child: { readonly pid?: number | undefined; kill(signal: 'SIGKILL'): void },
    exited: Promise<unknown>,
  ): void {
    const timer = setInterval(() => {
      const bytes = anonymousBytes(child.pid);
      this.#peakBytes = Math.max(this.#peakBytes, bytes);
      if (bytes > this.limitBytes) child.kill('SIGKILL');
    }, SAMPLE_MS).unref();
    void exited.then(() => clearInterval(timer));
  }
}

function anonymousBytes(pid: number | undefined): number {
  try {
    return 1024 * Number(/^RssAnon:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0);
  } catch {
    // The process has just ended.
    return 0;
  }
}
