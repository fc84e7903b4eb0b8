import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';

const INSIDE = 'IN_PRIVATE_NAMESPACES';
/** When the first process of a PID namespace ends, the kernel kills all others. The mounts end with the last of them. */
const UNSHARE = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

export function canEnterNamespaces(): boolean {
  return isInNamespaces() || spawnSync('unshare', [...UNSHARE, 'true']).status === 0;
}

export function isInNamespaces(): boolean {
  return process.env[INSIDE] !== undefined && process.pid === 1;
}

/**
 * Lets the rest of this program run with mounts and processes of its own, none of which outlives it, even after SIGKILL.
 * The program starts again in private namespaces, where this function returns. This process exits with its code.
 */
export async function enterNamespaces(): Promise<void> {
  if (isInNamespaces()) {
    // The input ends with the process outside.
    process.stdin.once('end', () => process.exit(143));
    process.stdin.resume().unref();
    return;
  }
  const child = spawn('unshare', [...UNSHARE, process.execPath, ...process.execArgv, ...process.argv.slice(1)], {
    env: { ...process.env, [INSIDE]: '1' },
    stdio: ['pipe', 'inherit', 'inherit'],
  });
  const [code] = (await once(child, 'exit')) as [number | null];
  process.exit(code ?? 1);
}
