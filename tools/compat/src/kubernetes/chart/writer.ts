import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, type ClientOptions, createClient, isEtcdError } from '@kontiki/client';
import { until } from '../control-plane/until.js';
import { hostAndPort } from './pod-worker.js';

const INTERVAL_MS = 100;
const PREFIX = 'written/';

/** An application that writes all the time, to each of the pods that a service has at the moment in turn. */
export class Writer {
  readonly #addresses: () => readonly string[];
  readonly #options: Omit<ClientOptions, 'endpoints'>;
  readonly #clients = new Map<string, Client>();
  readonly #acknowledged: string[] = [];
  readonly #stopped: Promise<void>;
  #longestPauseMs = 0;
  #isStopping = false;

  constructor(addresses: () => readonly string[], options: Omit<ClientOptions, 'endpoints'>) {
    this.#addresses = addresses;
    this.#options = options;
    this.#stopped = this.#run();
  }

  /**
   * Waits for another write, then checks that each pod of the service has all that were acknowledged.
   * @returns the figures since the last check
   */
  async verify(pods: number): Promise<string> {
    const before = this.#acknowledged.length;
    await until('a write is acknowledged', () => this.#acknowledged.length > before);
    await until(`the service has ${pods} pods`, () => this.#addresses().length === pods);
    const expected = [...this.#acknowledged];
    for (const address of this.#addresses()) {
      const { kvs } = await this.#clientOf(address).list({ prefix: PREFIX }).all();
      const keys = new Set(kvs.map(({ key }) => key));
      const lost = expected.filter((key) => !keys.has(key));
      assert.deepEqual(lost, [], `${address} lacks acknowledged writes`);
    }
    const figures = `${expected.length} writes on ${pods} pods, longest pause ${Math.round(this.#longestPauseMs)} ms`;
    this.#longestPauseMs = 0;
    return figures;
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#stopped;
    await Promise.all([...this.#clients.values()].map((client) => client.close()));
  }

  async #run(): Promise<void> {
    for (let i = 0, lastMs = performance.now(); !this.#isStopping; i++, await sleep(INTERVAL_MS)) {
      const addresses = this.#addresses();
      if (addresses.length === 0) continue;
      const key = `${PREFIX}${i}`;
      try {
        await this.#clientOf(addresses[i % addresses.length]!).put(key, '', { timeout: '1s' });
      } catch (error) {
        // A service has a pod for a moment after it has stopped. `verify` notices if no write succeeds.
        if (isEtcdError(error)) continue;
        throw error;
      }
      this.#acknowledged.push(key);
      this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - lastMs);
      lastMs = performance.now();
    }
  }

  #clientOf(address: string): Client {
    const client =
      this.#clients.get(address) ?? createClient({ ...this.#options, endpoints: hostAndPort(address, 2379) });
    this.#clients.set(address, client);
    return client;
  }
}
