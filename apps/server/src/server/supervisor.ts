import { setTimeout as delay } from 'node:timers/promises';
import { MemberRemovedError } from '@kontiki/datadir';
import type { Server } from './server.js';

/** How long a program that was told to stop waits for the end of a start. To cut one off is as safe as a crash. */
export const START_GRACE_MS = 1000;

/**
 * The life cycle of a member in `kontikid`, in a pod and in another program: starts its server, starts it again when
 * the member is to rejoin its cluster, and stops it.
 */
export class Supervisor<S extends Pick<Server, 'failed' | 'stop'>> {
  readonly #start: (signal: AbortSignal, isRejoin: boolean) => Promise<S>;
  readonly #stopping = new AbortController();
  #starting: Promise<S> | undefined;
  #server: S | undefined;

  /** @param start  must stop waiting for the cluster at the signal, and leave nothing open if it rejects */
  constructor(start: (signal: AbortSignal, isRejoin: boolean) => Promise<S>) {
    this.#start = start;
  }

  /** `undefined` during a start, and after one that has failed. */
  get server(): S | undefined {
    return this.#server;
  }

  /**
   * Runs the member until `serve` resolves. A removed member is stopped. After any other end the caller must call
   * {@link stop} or end the process, which need not wait for a disk that has failed.
   *
   * @param serve  called after each start; its signal is aborted when that server has failed or is being stopped
   * @throws the error of a start, of the member or of `serve`; MemberRemovedError
   */
  async run(serve: (server: S, until: AbortSignal) => Promise<void>): Promise<void> {
    const { signal } = this.#stopping;
    for (let isRejoin = false; ; isRejoin = true) {
      const ended = new AbortController();
      try {
        this.#starting = this.#start(signal, isRejoin);
        this.#server = await this.#starting;
        const serving = serve(this.#server, AbortSignal.any([signal, ended.signal]));
        return await Promise.race([this.#server.failed, serving]).finally(() => ended.abort());
      } catch (error) {
        if (!(error instanceof MemberRemovedError)) throw error;
        await this.#server?.stop();
        this.#server = undefined;
        if (!error.rejoins || signal.aborted) throw error;
      }
    }
  }

  /** Stops the server, and starts no other. @param graceMs  limits the wait for a start in progress. Default: no limit */
  async stop(graceMs?: number): Promise<void> {
    this.#stopping.abort();
    // `run` has the error of a start.
    const started = this.#starting?.catch(() => undefined);
    await (await (graceMs === undefined ? started : Promise.race([started, delay(graceMs)])))?.stop();
  }
}
