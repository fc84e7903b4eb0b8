import { SeededRandom } from '@kontiki/std';
import { type Client, createClient } from '../../src/index.js';
import { ManualClock, type MemoryEtcd, memoryEtcd } from '../../src/testing/index.js';

import { DelayedCalls } from './delayed-calls.js';

/** An etcd with its clients and a clock that advances while a test waits. */
export class TestEnvironment {
  readonly clock: ManualClock = new ManualClock();
  readonly etcd: MemoryEtcd<ManualClock> = memoryEtcd({ clock: this.clock });
  /** Connections whose calls can be delayed. */
  readonly delayedCalls: DelayedCalls = new DelayedCalls(this.etcd.connect);
  readonly #random: SeededRandom;
  readonly #clients: Client[] = [];

  constructor(seed = 1) {
    this.#random = new SeededRandom(seed);
  }

  client(): Client {
    const { clock, delayedCalls } = this;
    const client = createClient({
      endpoints: 'memory',
      transport: delayedCalls.connect,
      clock,
      random: this.#random.split(),
    });
    this.#clients.push(client);
    return client;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.after(ms, resolve));
  }

  /** Advances the clock until the promise is settled. @throws RangeError after `limitMs` */
  async until<T>(promise: Promise<T>, limitMs = 600_000): Promise<T> {
    let isSettled = false;
    const settled = (): void => {
      isSettled = true;
    };
    promise.then(settled, settled);
    await this.clock.advance(0);
    for (const start = this.clock.monotonic(); !isSettled;) {
      const passedMs = this.clock.monotonic() - start;
      if (passedMs > limitMs) throw new RangeError(`the promise is not settled after ${limitMs} ms`);
      await this.clock.advance(Math.max(1, passedMs / 4));
    }
    return promise;
  }

  async close(): Promise<void> {
    for (const client of this.#clients) await client.close();
    await this.etcd.close();
  }
}
