import { type ChildProcess, fork } from 'node:child_process';
import type { Bundle } from './bundle.js';
import type { Job, Result, WorldName } from './job.js';

/** Real time after which a run counts as an endless loop. */
const PATIENCE_MS = 300_000;

/** A process that runs histories. It is started again if one of them ends it. */
export class Worker implements Disposable {
  readonly #bundle: Bundle;
  #child: ChildProcess | undefined;

  constructor(bundle: Bundle) {
    this.#bundle = bundle;
  }

  /** One at a time. */
  async run(job: Job): Promise<Result> {
    try {
      return await this.#ask<Result>(job);
    } catch (error) {
      const violation = { rule: 'no crash', message: (error as Error).message, stacks: [] } as const;
      return { seed: job.seed, hash: '', items: [], simulatedMs: 0, events: 0, counts: [], violation, notes: [] };
    }
  }

  /** The faults, calls and rare branches of a world. */
  labels(world: WorldName): Promise<readonly string[]> {
    return this.#ask({ labelsOf: world });
  }

  [Symbol.dispose](): void {
    this.#child?.kill('SIGKILL');
  }

  #ask<T>(message: object): Promise<T> {
    // Without the loader of this process.
    this.#child ??= fork(this.#bundle.path, { execArgv: [] });
    const child = this.#child;
    return new Promise<T>((resolve, reject) => {
      const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
      const onExit = (code: number | null, signal: string | null): void => {
        clearTimeout(timer);
        this.#child = undefined;
        reject(new Error(`the run has hung or ended its process (${signal ?? code})`));
      };
      child.once('exit', onExit);
      child.once('message', (answer) => {
        clearTimeout(timer);
        child.off('exit', onExit);
        resolve(answer as T);
      });
      child.send(message);
    });
  }
}
