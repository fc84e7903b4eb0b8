import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Client, type Duration, type DurationWithUnit, json } from '../src/index.js';
import * as recipes from '../src/recipes/index.js';
import { TestEnvironment } from './support/environment.js';

/** Any text, with the parts that once had a meaning, and with half of a surrogate pair, as `slice` leaves it. */
const PARTS = ['/', '*', '/*', '/read', '/write', '/items', 'null', 'undefined', ':', '{}', '\0', '\ufeff', '\ud83d'];
const text = fc
  .array(fc.oneof(fc.constantFrom(...PARTS), fc.string({ unit: 'binary', minLength: 1, maxLength: 3 })), {
    minLength: 1,
    maxLength: 4,
  })
  .map((parts) => parts.join(''));

const UNIT_MS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const withUnit = (ms: fc.Arbitrary<number>) =>
  fc
    .tuple(ms, fc.constantFrom('ms', 's', 'm', 'h', 'd'))
    .map(([amount, unit]): DurationWithUnit => `${amount / UNIT_MS[unit]}${unit}`);
const positiveMs = fc.oneof(
  fc.constantFrom(5, 900, 3_600, 18_000, 1_799_163_582, Date.UTC(2027, 0)),
  fc.double({ min: 1e-9, max: 9e12, noNaN: true }),
);

const content = fc.record({
  key: text,
  value: text,
  data: fc.jsonValue({ maxDepth: 2 }).map((value) => JSON.parse(JSON.stringify(value)) as unknown),
  ttl: withUnit(positiveMs),
  per: withUnit(fc.integer({ min: 1, max: 9e9 }).map((seconds) => seconds * 1_000)),
  period: fc.oneof(positiveMs, withUnit(positiveMs)),
  wait: fc.oneof<fc.Arbitrary<Duration>[]>(fc.double({ noNaN: true }), withUnit(fc.double({ noNaN: true }))),
});
type Content = typeof content extends fc.Arbitrary<infer T> ? T : never;

const USES: Record<string, (client: Client, content: Content) => Promise<unknown>> = {
  async 'reads and writes'(client, { key, value, ttl, period: timeout }) {
    await client.put(`${key}.`, 'other');
    await client.create(key, value, { ttl });
    await client.touch(key, { ttl });
    const { revision } = await client.put(key, value, { ttl });
    expect((await client.update(key, value, { ifModRevision: revision, ttl })).ok).toBe(true);
    expect((await client.get(key, { timeout }))?.value).toBe(value.toWellFormed());
    expect((await client.namespace(key).get(''))?.version).toBe(4);
    const { kvs } = await client.list({ prefix: key }).all();
    expect([(await client.delete(kvs[0]!.key)).deleted, await client.count({ prefix: key })]).toEqual([1, 1]);
  },
  async 'a time limit that may have passed'(client, { key, wait: timeout }) {
    await client.get(key, { timeout }).catch(({ code }) => expect(code).toBe('DEADLINE_EXCEEDED'));
  },
  async 'typed values and transactions'(client, { key, data }) {
    const store = client.store({ value: json() });
    await store.put(key, data);
    await recipes.stm(store, async (tx) => tx.put(key, await tx.get(key)), { prefetch: [key] });
    const equal = store.txn().if((t) => [t.value(key).eq(data)]);
    const { results } = await equal.then((t) => [t.get(key), t.delete(key)]).commit();
    expect(results).toMatchObject([{ kv: { value: data } }, { deleted: 1 }]);
  },
  async 'watches and replicas'(client, { key, value }) {
    await using watch = client.watch(key);
    await using copy = await client.replica({ prefix: key });
    await watch.ready();
    await client.put(`${key}.`, 'other');
    await copy.waitForRevision((await client.put(key, value)).revision);
    expect((await watch[Symbol.asyncIterator]().next()).value.key).toBe(key.toWellFormed());
    expect(copy.get(key)?.value).toBe(value.toWellFormed());
  },
  async 'locks and barriers'(client, { key, ttl, wait }) {
    const options = { ttl, wait };
    for (const acquire of [recipes.lock, recipes.readLock, recipes.writeLock]) {
      await using _held = await acquire(client, key, options);
      await expect(recipes.lock(client, key, { wait: -1 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    }
    await recipes.withLock(client, key, () => {}, options);
    await (await recipes.semaphore(client, key, { ...options, permits: 2 })).release();
    await (await recipes.doubleBarrier(client, key, { ...options, parties: 1 })).leave();
    const barrier = recipes.barrier(client, key);
    await barrier.hold({ lease: await client.lease({ ttl }) });
    await barrier.release();
    await barrier.wait({ wait });
  },
  async elections(client, { key, value, ttl, wait }) {
    await using session = await recipes.openSession(client, { ttl });
    const leadership = await recipes.election(client, key).campaign(value, { session, wait });
    expect((await recipes.election(client, key).leader())?.value).toBe(value.toWellFormed());
    await leadership.resign();
    await recipes.whileLeader(client, key, () => {}, { value, ttl });
  },
  async 'a queue'(client, { key, data, ttl, wait }) {
    const jobs = recipes.queue(client, key, json());
    await jobs.put(data);
    const job = await jobs.take({ ttl, wait });
    await job.done();
    expect([job.value, await jobs.size()]).toEqual([data, 0]);
  },
  async 'a counter, a rate limiter and a schedule'(client, { key, per, wait, ttl: maxDelay }) {
    expect(await recipes.counter(client, `c${key}`).add(2)).toBe(2);
    await recipes.rateLimiter(client, `r${key}`, { limit: 1, per }).take({ wait });
    await recipes.schedule(client, key, { nextRun: () => null }, () => {}, { maxDelay });
  },
  async 'a registry'(client, { key, value: address, data, ttl, period: every }) {
    await using _listed = await recipes.register(client, key, { address, metadata: [data] }, { ttl, every });
    await using found = await recipes.discover(client, key);
    expect(found.values().map(({ value }) => value)).toEqual([{ address, metadata: [data] }]);
  },
  async 'a configuration'(client, { key, value, data }) {
    const settings = { title: { default: '' }, any: { default: null as unknown } };
    await using writer = await recipes.configuration(client, key, settings);
    await Promise.all([writer.set('title', value), writer.set('any', data)]);
    await using reader = await recipes.configuration(client, key, settings);
    expect(reader.values).toEqual({ title: value, any: data });
  },
};

it.each(Object.entries(USES))('no key, name, value or duration is refused for its content: %s', (_, use) =>
  fc.assert(
    fc.property(content, async (given) => {
      const environment = new TestEnvironment();
      await use(environment.client(), given).finally(() => environment.close());
    }),
    { numRuns: 60 },
  ),
);
