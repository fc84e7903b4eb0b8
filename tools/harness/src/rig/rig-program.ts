import { type ChildProcessByStdio, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { repositoryRoot } from '../binaries.js';

type RigProgramName = 'block-device' | 'delayed-link';

/** Compiles a C program of this folder, once for each version. @returns its path @throws Error without a compiler */
export function compile(name: RigProgramName): string {
  const source = join(import.meta.dirname, `${name}.c`);
  const hash = createHash('sha256');
  for (const file of [source, join(import.meta.dirname, 'clock.h')]) hash.update(readFileSync(file));
  const program = join(repositoryRoot, '.setup', 'rig', `${name}-${hash.digest('hex').slice(0, 12)}`);
  if (existsSync(program)) return program;
  mkdirSync(dirname(program), { recursive: true });
  const unfinished = `${program}.${process.pid}`;
  const { status, stderr, error } = spawnSync('cc', ['-std=c23', '-O2', '-pthread', source, '-o', unfinished], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`a C compiler with the headers of Linux: ${error?.message ?? stderr}`);
  renameSync(unfinished, program);
  return program;
}

/** A running program of this folder. It ends with its standard input, so it cannot outlive this process. */
export class RigProgram {
  readonly #name: string;
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;
  readonly #exited: Promise<unknown>;

  constructor(name: RigProgramName, args: readonly (string | number)[]) {
    this.#name = name;
    this.#child = spawn(compile(name), args.map(String), { stdio: ['pipe', 'pipe', 'inherit'] });
    // `readLine` reports that it has ended.
    this.#child.stdin.on('error', () => {});
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    this.#exited = new Promise((resolve) => this.#child.once('close', resolve));
  }

  /** @throws Error if the program has ended */
  async readLine(): Promise<string> {
    const { done, value } = await this.#lines.next();
    if (done) throw new Error(`${this.#name} has ended`);
    return value;
  }

  /** @returns the reply */
  send(command: string): Promise<string> {
    this.#child.stdin.write(`${command}\n`);
    return this.readLine();
  }

  async close(): Promise<void> {
    this.#child.stdin.end();
    await this.#exited;
  }
}
