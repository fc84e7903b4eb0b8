import { KEY_SPACE, keyOf, randomKey } from '../key-space.js';
import type { Ran, WatchOptions } from './job.js';
import { Puts } from './puts.js';
import { type Watched, Watchers } from './watchers.js';

/** More than are ever in flight. */
const RING = 2 ** 16;
const EVERYTHING: Watched = { key: keyOf(0), rangeEnd: keyOf(KEY_SPACE) };

/**
 * Many watchers of one prefix, which all receive every put. Half of the connections have all their watchers on one
 * stream, like etcd's client; half have a stream for each.
 *
 * A put is in flight until all watchers have its event; only then the next one begins. So delivery is the limit, and
 * no watcher falls behind.
 */
export class WatchJob {
  readonly #options: WatchOptions;
  #puts!: Puts;
  readonly #watchers: Watchers[] = [];
  #firstRevision = 0;
  /** By revision: how many watchers have received it, and when it was put. */
  readonly #deliveries = new Int32Array(RING);
  readonly #putAt = new Float64Array(RING);
  #sent = 0;
  #done = 0;
  #until = 0;
  #latencies: number[] = [];
  #finished: (() => void) | undefined;

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  async open(): Promise<void> {
    const { target, connections, watchers } = this.#options;
    this.#puts = await Puts.open(target);
    const each = watchers / connections;
    for (let i = 0; i < connections; i++) {
      const all = Array.from({ length: each }, () => EVERYTHING);
      const streams = i % 2 === 0 ? [all] : all.map((one) => [one]);
      this.#watchers.push(await Watchers.open(target, streams, (revision) => this.#hear(revision)));
    }
  }

  async run(seconds: number): Promise<Ran> {
    const startedAt = performance.now();
    this.#until = startedAt + seconds * 1e3;
    this.#latencies = [];
    const [events, done] = [this.#events(), this.#done];
    const finished = new Promise<void>((resolve) => {
      this.#finished = resolve;
    });
    this.#putMore();
    await Promise.race([finished, this.#puts.failed, ...this.#watchers.map(({ failed }) => failed)]);
    const count = this.#events() - events;
    const due = (this.#done - done) * this.#options.watchers;
    // The revisions increase for every watcher: so this number of events means that each was received once.
    if (count !== due) throw new Error(`${due} events were due and ${count} came`);
    return {
      count,
      seconds: (performance.now() - startedAt) / 1e3,
      latenciesMs: this.#latencies.sort((a, b) => a - b),
    };
  }

  #events(): number {
    return this.#watchers.reduce((sum, { account }) => sum + account.events, 0);
  }

  #hear(revision: number): void {
    if (this.#firstRevision === 0) this.#firstRevision = revision;
    const slot = (revision - this.#firstRevision) % RING;
    if (++this.#deliveries[slot]! < this.#options.watchers) return;
    this.#deliveries[slot] = 0;
    this.#done++;
    this.#latencies.push(performance.now() - this.#putAt[slot]!);
    this.#putMore();
  }

  #putMore(): void {
    if (performance.now() >= this.#until) {
      if (this.#done === this.#sent) this.#finished?.();
      return;
    }
    while (this.#sent - this.#done < this.#options.inFlight) {
      this.#putAt[this.#sent++ % RING] = performance.now();
      this.#puts.put(keyOf(randomKey()));
    }
  }
}
