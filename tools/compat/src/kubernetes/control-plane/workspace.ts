import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { FinalError } from './until.js';

/** A program in the background. */
export interface Daemon {
  /** Everything that it has printed. */
  log(): string;
  /** @throws FinalError with the end of its log if it has ended */
  checkRuns(): void;
  /** Kills it, and starts it again with the same arguments. */
  restart(signal?: 'SIGKILL' | 'SIGTERM'): Promise<void>;
}

const COMMAND_TIMEOUT_MS = 360_000;

/** A temporary directory and the programs that run in it. They see nothing of the user's environment. */
export class Workspace {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'kontiki-kubernetes-'));
  readonly #running = new Map<ChildProcess, Promise<void>>();
  readonly #context = { cwd: this.directory, env: { HOME: this.directory, PATH: process.env['PATH'] } };

  constructor() {
    process.once('exit', this.#abandon);
  }

  /** @returns the path of the file */
  write(name: string, text: string): string {
    const path = join(this.directory, name);
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  }

  /** Runs a command to its end. @returns its output @throws Error with its messages if it fails */
  async run(command: string, args: readonly string[]): Promise<string> {
    const running = promisify(execFile)(command, args, { ...this.#context, timeout: COMMAND_TIMEOUT_MS });
    this.#track(running.child);
    return (await running).stdout;
  }

  start(name: string, command: string, args: readonly string[]): Daemon {
    const file = join(this.directory, `${name}.log`);
    const launch = (): ChildProcess => {
      const output = openSync(file, 'a');
      const child = spawn(command, args, { ...this.#context, stdio: ['ignore', output, output] });
      closeSync(output);
      this.#track(child);
      return child;
    };
    let child = launch();
    const log = (): string => readFileSync(file, 'utf8');
    return {
      log,
      restart: async (signal = 'SIGKILL') => {
        child.kill(signal);
        await this.#running.get(child);
        child = launch();
      },
      checkRuns: () => {
        if (!this.#running.has(child)) throw new FinalError(`${name} has ended:\n${log().slice(-2000)}`);
      },
    };
  }

  /** Kills the programs. @param keep  leave the directory, for its logs */
  async close(keep: boolean): Promise<void> {
    process.off('exit', this.#abandon);
    this.#killAll();
    await Promise.all(this.#running.values());
    if (!keep) this.#remove();
  }

  #track(child: ChildProcess): void {
    const ended = new Promise<void>((resolve) => {
      const end = (): void => {
        this.#running.delete(child);
        resolve();
      };
      child.once('exit', end).once('error', end);
    });
    this.#running.set(child, ended);
  }

  #killAll(): void {
    for (const child of this.#running.keys()) child.kill('SIGKILL');
  }

  #remove(): void {
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  readonly #abandon = (): void => {
    this.#killAll();
    this.#remove();
  };
}
