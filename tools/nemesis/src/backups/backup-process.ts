import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { repositoryRoot } from '@kontiki-tools/harness';

const MAIN = join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js');
const MAX_OUTPUT_BYTES = 64 << 20;

export function isToolBuilt(): boolean {
  return existsSync(MAIN);
}

/** Runs the built `kontikictl`. @returns its output. @throws Error with its messages if it fails */
export async function runTool(...args: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [MAIN, ...args], { maxBuffer: MAX_OUTPUT_BYTES });
  return stdout;
}

const running = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** A `kontikictl backup run` that is killed and started again. */
export class BackupProcess {
  readonly #args: readonly string[];
  #child: ChildProcess | undefined;
  #log = '';
  #starts = 0;

  constructor(endpoints: readonly string[], directory: string, fullEvery: string, flags: readonly string[] = []) {
    this.#args = [
      `--endpoints=${endpoints.join()}`,
      'backup',
      'run',
      '--to',
      directory,
      `--full-every=${fullEvery}`,
      ...flags,
    ];
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get starts(): number {
    return this.#starts;
  }

  /** The messages of all its processes. */
  get log(): string {
    return this.#log;
  }

  /** Whether the current process has ended by itself. */
  get hasFailed(): boolean {
    return this.#child !== undefined && this.#child.exitCode !== null;
  }

  start(): void {
    this.#starts++;
    const child = spawn(process.execPath, [MAIN, ...this.#args], { stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#log += text;
    });
    running.add(child);
    child.once('exit', () => running.delete(child));
    this.#child = child;
  }

  /** @returns the exit code; null if a signal has ended it */
  async end(signal: 'SIGKILL' | 'SIGTERM'): Promise<number | null> {
    const child = this.#child;
    if (child === undefined) return null;
    this.#child = undefined;
    if (child.exitCode !== null) return child.exitCode;
    const exited = new Promise<number | null>((resolve) => child.once('exit', (code) => resolve(code)));
    child.kill(signal);
    return exited;
  }
}
