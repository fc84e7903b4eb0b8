import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findEtcdctl, repositoryRoot } from '@kontiki-tools/harness';
import type { BenchTarget } from './bench-target.js';

/** The command line of the built `kontikictl`, on the Node of the server. */
export function kontikictl({ node = process.execPath }: BenchTarget): readonly string[] {
  return [node, join(repositoryRoot, 'apps', 'ctl', 'bin', 'kontikictl.js')];
}

export function findEtcdutl(etcd?: string): string | undefined {
  const path = join(dirname(findEtcdctl(etcd) ?? ''), 'etcdutl');
  return existsSync(path) ? path : undefined;
}

/** Runs a program and discards its output. @returns seconds @throws Error unless it succeeds */
export async function timeProgram([program, ...args]: readonly string[]): Promise<number> {
  // Node would read these certificates at each start, which can take longer than the rest of it.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  const startedAt = performance.now();
  const child = spawn(program!, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (part) => (stderr += part));
  const [code] = (await once(child, 'close')) as [number | null];
  if (code !== 0) throw new Error(`${[program, ...args].join(' ')} ended with ${code}:\n${stderr.slice(-2_000)}`);
  return (performance.now() - startedAt) / 1e3;
}
