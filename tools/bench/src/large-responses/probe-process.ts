import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';

export interface Latency {
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** Runs `probe.ts`. */
export class ProbeProcess {
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;

  private constructor(child: ChildProcess) {
    this.#child = child;
    this.#exited = once(child, 'exit');
  }

  /** Resolves when the probe has warmed up. */
  static async start(endpoint: string): Promise<ProbeProcess> {
    const probe = new ProbeProcess(fork(new URL('probe.ts', import.meta.url), [endpoint]));
    await probe.#nextMessage();
    return probe;
  }

  /** Of the gets since the last call. */
  async latency(): Promise<Latency> {
    this.#child.send('');
    return (await this.#nextMessage()) as Latency;
  }

  async stop(): Promise<void> {
    this.#child.kill();
    await this.#exited;
  }

  async #nextMessage(): Promise<unknown> {
    const failed = this.#exited.then(() => Promise.reject(new Error('the probe has exited')));
    return (await Promise.race([once(this.#child, 'message'), failed]))[0];
  }
}
