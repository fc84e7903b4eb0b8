import type { Job, Ran, WatchersOptions } from './job.js';
import { Puts } from './puts.js';
import { type Watched, Watchers } from './watchers.js';

/** Puts whose event has not been received yet. */
const IN_FLIGHT = 1000;

/** Many idle watchers: half of single keys, half of prefixes. A run puts one key for each. */
export class WatchersJob implements Job {
  readonly #options: WatchersOptions;
  #puts!: Puts;
  readonly #watchers: Watchers[] = [];
  #received = 0;
  #onEvent: (() => void) | undefined;

  constructor(options: WatchersOptions) {
    this.#options = options;
  }

  async open(): Promise<void> {
    const { target, first, watchers, connections, watchersPerStream } = this.#options;
    this.#puts = await Puts.open(target);
    const each = watchers / connections;
    for (let done = 0; done < watchers; done += each) {
      const streams = Array.from({ length: each / watchersPerStream }, (_, stream) =>
        Array.from({ length: watchersPerStream }, (_, i) => watchedBy(first + done + stream * watchersPerStream + i)),
      );
      this.#watchers.push(await Watchers.open(target, streams, () => this.#hear()));
    }
  }

  async run(): Promise<Ran> {
    const { first, watchers } = this.#options;
    const startedAt = performance.now();
    this.#received = 0;
    let sent = 0;
    const all = new Promise<void>((resolve) => {
      this.#onEvent = () => {
        while (sent < watchers && sent - this.#received < IN_FLIGHT) this.#puts.put(keyFor(first + sent++));
        if (this.#received === watchers) resolve();
      };
    });
    this.#onEvent!();
    await Promise.race([all, this.#puts.failed, ...this.#watchers.map(({ failed }) => failed)]);
    // As many events as watchers, and no watcher without one: each has received one.
    if (!this.#watchers.every(({ account }) => account.allHeard))
      throw new Error('some watchers heard nothing, others too much');
    return { count: watchers, seconds: (performance.now() - startedAt) / 1e3, latenciesMs: [] };
  }

  #hear(): void {
    this.#received++;
    this.#onEvent?.();
  }
}

function watchedBy(n: number): Watched {
  const name = nameOf(n);
  return n % 2 === 0 ? { key: Buffer.from(name) } : { key: Buffer.from(`${name}/`), rangeEnd: Buffer.from(`${name}0`) };
}

function keyFor(n: number): Uint8Array {
  return Buffer.from(n % 2 === 0 ? nameOf(n) : `${nameOf(n)}/key`);
}

function nameOf(n: number): string {
  return `watched/${String(n).padStart(8, '0')}`;
}
