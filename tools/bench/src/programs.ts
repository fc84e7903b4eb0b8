import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findEtcdctl, localEnvironment, repositoryRoot, until } from '@kontiki-tools/harness';
import type { BenchTarget } from './bench-target.js';

const POLLING = { intervalMs: 10, timeoutMs: 600_000 } as const;

/** The command line of the built `kontikictl`, on the Node of the server. */
export function kontikictl({ node = process.execPath }: BenchTarget): readonly string[] {
  return [node, join(repositoryRoot, 'apps', 'ctl', 'bin', 'kontikictl.js')];
}

export function findEtcdutl(etcd?: string): string | undefined {
  const path = join(dirname(findEtcdctl(etcd) ?? ''), 'etcdutl');
  return existsSync(path) ? path : undefined;
}

export interface ProgramOptions {
  readonly input?: string;
  /** The file that gets its output, which is otherwise discarded. */
  readonly output?: string;
  /** For a program that does not end by itself: it is timed until this holds, and then killed. */
  isDone?(): boolean | Promise<boolean>;
}

/** Runs a program. @returns seconds @throws Error unless it succeeds */
export async function timeProgram(
  [program, ...args]: readonly string[],
  options: ProgramOptions = {},
): Promise<number> {
  const { input, output, isDone } = options;
  const file = output === undefined ? undefined : openSync(output, 'w');
  const startedAt = performance.now();
  const child = spawn(program!, args, {
    env: localEnvironment(),
    stdio: [input ? 'pipe' : 'ignore', file ?? 'ignore', 'pipe'],
  });
  if (file !== undefined) closeSync(file);
  // The exit code reports a program that ends before it has read its input.
  child.stdin?.on('error', () => {}).end(input);
  let stderr = '';
  child.stderr!.setEncoding('utf8').on('data', (part) => (stderr += part));
  const closed = once(child, 'close');
  const hasEnded = (): boolean => (child.exitCode ?? child.signalCode) !== null;
  try {
    await (isDone ? until(() => hasEnded() || isDone(), args.join(' '), POLLING) : closed);
    if (isDone ? !hasEnded() : child.exitCode === 0) return (performance.now() - startedAt) / 1e3;
  } finally {
    child.kill('SIGKILL');
    await closed;
  }
  throw new Error(`${[program, ...args].join(' ')} ended with ${child.exitCode}:\n${stderr.slice(-2_000)}`);
}
