import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { mkdtemp, readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { unfinishedName } from '../../files/durable-files.js';
import type { Host } from '../../process/host.js';
import { hashOf } from '../plan/model.js';

export interface WorkDirectory extends Disposable {
  readonly path: string;
  /** Aborts at Ctrl-C. */
  readonly signal: AbortSignal;
}

/**
 * A private directory for decrypted data, which is removed however this process ends. What a power cut leaves there is
 * removed by the next run for the same cluster folder.
 */
export async function createWorkDirectory(host: Host, parent: string, folder: string): Promise<WorkDirectory> {
  const prefix = `${unfinishedName(join(parent, 'restore'))}${hashOf(resolve(folder)).slice(0, 8)}-`;
  for (const name of await readdir(parent)) if (join(parent, name).startsWith(prefix)) remove(join(parent, name));
  const path = await mkdtemp(prefix);
  // Its input ends with this process, also after SIGKILL. Windows has no sh, and leaves that case to the next run.
  const script = 'read -r _; rm -rf -- "$1"';
  const guard = spawn('sh', ['-c', script, 'sh', path], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  guard.on('error', () => {});
  const controller = new AbortController();
  const stop = host.onInterrupt(() => controller.abort(new Error('the command was interrupted')));
  return {
    path,
    signal: controller.signal,
    [Symbol.dispose]: () => {
      stop();
      remove(path);
      guard.stdin.destroy();
    },
  };
}

function remove(path: string): void {
  rmSync(path, { recursive: true, force: true });
}
