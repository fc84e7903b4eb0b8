import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { type Client, createClient } from '@kontiki/client';
import { configuration } from '@kontiki/client/recipes';
import { until } from '@kontiki-tools/harness';
import type { Operator } from './operator.js';
import type { Site } from './site.js';
import type { Timeline } from './timeline.js';

const VALUE_BYTES = 256 * 1024;
const WRITERS = 4;
const CONFIGURATION_DELAY_MS = 5_000;

/** Team A uses `@kontiki/client` with its defaults, and never repeats a call. */
export class GoodTeam {
  writtenBytes = 0;
  readonly #site: Site;
  readonly #operator: Operator;
  readonly #open: { close(): Promise<void> }[] = [];

  constructor(site: Site, operator: Operator) {
    this.#site = site;
    this.#operator = operator;
  }

  /** The application logs in with its certificate, and Ann with her password. */
  connect(login: 'certificate' | 'password'): Client {
    return createClient({
      endpoints: this.#operator.endpoints,
      tls: () => this.#site.tlsOf(login === 'password' ? 'anonymous' : 'team-a-app'),
      auth: login === 'password' ? { username: 'ann', password: () => this.#operator.password } : undefined,
    });
  }

  async start(timeline: Timeline, bytesPerSecond: number): Promise<void> {
    const [application, ann] = [this.connect('certificate'), this.connect('password')];
    const configs = await Promise.all(
      [application, ann].map((client) => configuration(client, 'team-a/config', { release: { default: 0 } })),
    );
    const lease = await application.lease({ ttl: '15s' });
    this.#open.push(...configs, { close: () => lease.revoke().then(() => {}) }, application, ann);
    await application.put('team-a/services/shop', 'shop:80', { lease });

    for (let i = 0; i < WRITERS; i++) {
      timeline.every((1000 * WRITERS * VALUE_BYTES) / bytesPerSecond, 'team A writes a large value', async () => {
        // Mostly compressible, which saves the backup's CPU time.
        await application.put(
          `team-a/data/${i}`,
          randomBytes(VALUE_BYTES / 16)
            .toString('hex')
            .padEnd(VALUE_BYTES),
        );
        this.writtenBytes += VALUE_BYTES;
      });
    }
    let release = 0;
    timeline.every(1000, 'team A changes its configuration, and both programs follow', async () => {
      await ann.put('team-a/config/release', String(++release));
      const isCurrent = (): boolean => configs.every((config) => config.isCurrent && config.values.release === release);
      await until(isCurrent, `release ${release}`, { timeoutMs: CONFIGURATION_DELAY_MS });
    });
    timeline.every(500, 'team A finds its registered service', async () => {
      lease.signal.throwIfAborted();
      assert.equal((await ann.get('team-a/services/shop'))?.value, 'shop:80');
    });
    timeline.every(3000, 'team A runs a job with a new connection, lease and watch', () => this.#runJob());
  }

  /** Idempotent. */
  async stop(): Promise<void> {
    for (const each of this.#open.splice(0)) await each.close();
  }

  async #runJob(): Promise<void> {
    const client = this.connect('certificate');
    try {
      const lease = await client.lease({ ttl: '15s' });
      const { revision } = await client.put('team-a/job', 'running', { lease });
      const events = client.watch('team-a/job', { from: revision, signal: AbortSignal.timeout(10_000) });
      assert.equal((await events[Symbol.asyncIterator]().next()).value?.type, 'put');
      await lease.revoke();
    } finally {
      await client.close();
    }
  }
}
