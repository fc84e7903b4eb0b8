import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { cpuSecondsOf } from '../process-usage.js';
import type { Answer, Said } from './client-process.js';
import type { Ran, WatchOptions } from './job.js';

/** The client for stream loads, in a separate process. */
export class StreamClient {
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess) {
    this.#child = child;
  }

  /** Starts it and waits until all its streams are open. @throws Error if that fails */
  static async open(options: WatchOptions): Promise<StreamClient> {
    const child = fork(fileURLToPath(new URL('./client-process.ts', import.meta.url)), { execArgv: process.execArgv });
    const client = new StreamClient(child);
    await client.#say({ options });
    return client;
  }

  /**
   * @returns the result, and the share of one core that the client used. @throws Error if a response was missing or
   *   wrong
   */
  async run(seconds: number): Promise<Ran & { readonly cores: number }> {
    const before = this.#cpuSeconds();
    const { ran } = await this.#say({ seconds });
    return { ...ran!, cores: (this.#cpuSeconds() - before) / ran!.seconds };
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }

  #cpuSeconds(): number {
    return cpuSecondsOf(this.#child.pid!) ?? 0;
  }

  async #say(said: Said): Promise<{ readonly ran?: Ran }> {
    this.#child.send(said);
    const [answer] = (await Promise.race([
      once(this.#child, 'message'),
      once(this.#child, 'exit').then(([code]) => Promise.reject(new Error(`the stream client ended with ${code}`))),
    ])) as [Answer];
    if ('error' in answer) throw new Error(answer.error);
    return answer;
  }
}
