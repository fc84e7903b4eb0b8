import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { noopLogger } from '../ports/logger.js';
import { ManualClock } from '../testing/manual-clock.js';
import { HostResolver } from './host-resolver.js';

const FAST_MS = 1;
const SLOW_MS = 5000;

/** A model of libuv's pool: lookups wait in one queue for a few threads, and cannot be cancelled. */
class Pool {
  readonly clock = new ManualClock();
  /** A name without an address fails. Names that are not listed resolve fast. */
  readonly records = new Map<string, { readonly ms: number; readonly address?: string }>();
  readonly resolver: HostResolver;
  readonly reverse = vi.fn(async () => ['name']);
  maxPerName = 0;
  readonly #submitted: string[] = [];
  readonly #freeAtMs: number[];

  constructor(maxLookups = 2) {
    const { clock, reverse } = this;
    this.#freeAtMs = new Array(maxLookups).fill(0);
    this.resolver = new HostResolver({ lookup: (host) => this.#lookUp(host), reverse, maxLookups, clock });
  }

  async ask(host: string, family = 0): Promise<{ address: string | undefined; ms: number }> {
    const startMs = this.clock.monotonic();
    const [first] = await this.resolver.addresses(host, { family }).catch(() => []);
    return { address: first?.address, ms: this.clock.monotonic() - startMs };
  }

  async finish<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    void work.then(() => (isDone = true));
    while (!isDone) await this.clock.advance(500);
    return work;
  }

  async #lookUp(host: string): Promise<{ address: string; family: number }[]> {
    const { ms, address } = this.records.get(host) ?? { ms: FAST_MS, address: '192.0.2.1' };
    this.#submitted.push(host);
    this.maxPerName = Math.max(this.maxPerName, this.#submitted.filter((each) => each === host).length);
    const nowMs = this.clock.monotonic();
    const endMs = Math.max(nowMs, this.#freeAtMs.sort((a, b) => a - b).shift()!) + ms;
    this.#freeAtMs.push(endMs);
    await new Promise<void>((resolve) => this.clock.after(endMs - nowMs, resolve));
    this.#submitted.splice(this.#submitted.indexOf(host), 1);
    if (address === undefined) throw new Error(`EAI_AGAIN ${host}`);
    return [{ address, family: 4 }];
  }
}

it('names that are known to be slow delay no other name, and each gets its turn', async () => {
  const hosts = ['a', 'b', 'c', 'd', 'e', 'f'];
  const durations = fc.array(fc.integer({ min: 1000, max: SLOW_MS }), { minLength: 1, maxLength: 4 });
  const call = fc.tuple(fc.constantFrom(...hosts), fc.constantFrom(0, 4), fc.constantFrom(0, 10, 300, 2000));
  const calls = fc.array(call, { minLength: 20, maxLength: 60 });
  const queries = 2 * hosts.length;
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 4 }), durations, calls, async (threads, slow, history) => {
      const pool = new Pool(threads);
      for (const [i, ms] of slow.entries()) pool.records.set(hosts[i]!, { ms });
      // Healthy names wait in this round, which must not make them count as slow.
      await pool.finish(Promise.all(hosts.map((host) => pool.ask(host))));
      const results = [];
      for (const [host, family, pauseMs] of history) {
        results.push(pool.ask(host, family));
        await pool.clock.advance(pauseMs);
      }
      for (const [i, { address, ms }] of (await pool.finish(Promise.all(results))).entries()) {
        const isSlow = pool.records.has(history[i]![0]);
        expect(address === undefined).toBe(isSlow);
        expect(ms).toBeLessThanOrEqual(queries * (isSlow ? SLOW_MS : FAST_MS));
      }
      expect([pool.maxPerName, pool.clock.pending]).toEqual([1, 0]);
    }),
  );
});

it('the next lookup sees that a name has recovered or moved', async () => {
  const pool = new Pool();
  pool.records.set('a', { ms: SLOW_MS }).set('gone', { ms: SLOW_MS });
  await pool.finish(Promise.all([pool.ask('a'), pool.ask('gone')]));
  for (const address of ['192.0.2.2', '192.0.2.3']) {
    pool.records.set('a', { ms: FAST_MS, address });
    expect(await pool.finish(pool.ask('a'))).toEqual({ address, ms: FAST_MS });
    void pool.ask('gone');
  }
});

it('a slow answer serves the retry of a caller that has timed out, and then expires', async () => {
  const pool = new Pool();
  pool.records.set('a', { ms: SLOW_MS, address: '192.0.2.2' });
  await pool.finish(pool.ask('a'));
  pool.records.set('a', { ms: SLOW_MS, address: '192.0.2.3' });
  expect(await pool.finish(pool.ask('a'))).toEqual({ address: '192.0.2.2', ms: 0 });
  await pool.clock.advance(10_000);
  expect((await pool.finish(pool.ask('a'))).address).toBe('192.0.2.3');
});

it('a blocked event loop does not make a name slow', async () => {
  const pool = new Pool();
  pool.records.set('gone', { ms: SLOW_MS });
  await pool.finish(pool.ask('gone'));
  void pool.ask('a');
  await pool.clock.stall(SLOW_MS);
  void pool.ask('gone');
  expect((await pool.finish(pool.ask('a'))).ms).toBe(FAST_MS);
});

it('slow and failing names are logged, but not at each retry', async () => {
  const pool = new Pool();
  const lines: string[] = [];
  const stop = pool.resolver.logTo({ ...noopLogger, warn: (text, fields) => lines.push(`${fields!['host']} ${text}`) });
  pool.records.set('gone', { ms: SLOW_MS }).set('typo', { ms: FAST_MS });
  for (const host of ['a', 'gone', 'gone', 'typo', 'typo']) await pool.finish(pool.ask(host));
  expect(lines).toEqual([expect.stringMatching(/^gone DNS.*slow/), expect.stringMatching(/^typo DNS.*failed/)]);
  for (let i = 0; i < 2; i++) {
    await pool.clock.advance(3_600_000);
    await pool.finish(pool.ask('gone'));
    expect(lines).toHaveLength(3);
    stop();
  }
});

it('only concurrent reverse lookups share a query', async () => {
  const { resolver, reverse } = new Pool();
  await Promise.all([resolver.reverse('192.0.2.1'), resolver.reverse('192.0.2.1')]);
  expect(await resolver.reverse('192.0.2.1')).toEqual(['name']);
  expect(reverse).toHaveBeenCalledTimes(2);
});
