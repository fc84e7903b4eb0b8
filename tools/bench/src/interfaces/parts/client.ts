import { equal, ok } from 'node:assert/strict';
import { bytes, type Client, json } from '@kontiki/client';
import * as recipes from '@kontiki/client/recipes';
import { VALUE_BYTES } from '../../key-space.js';
import { fillLarge, LARGE_PREFIX } from '../../loads/large-keys.js';
import { BareCalls } from '../bare-calls.js';
import { atOnce, inTurn, type Pair, type Part, partOfPairs, timed } from '../part.js';

const VALUE = 'v'.repeat(VALUE_BYTES);

interface Job {
  readonly name: string;
  /** The bare calls of each caller. */
  readonly needs: { readonly puts?: number; readonly gets?: number };
  /** The callers exclude each other, so the bare calls are made in turn. */
  readonly isSerial?: true;
  /** Runs so many callers at once, and checks the result. @param key  a new name */
  run(client: Client, key: string, callers: number): Promise<unknown>;
}

/** Callers that compete, of which at most `permits` may hold something. @param acquire  returns the release */
async function compete(
  callers: number,
  permits: number,
  acquire: () => Promise<() => Promise<unknown>>,
): Promise<void> {
  let holders = 0;
  await atOnce(callers, async () => {
    const release = await acquire();
    ok(++holders <= permits, 'too many holders');
    await new Promise(setImmediate);
    holders--;
    await release();
  });
}

const releaseOf = (held: { release(): Promise<unknown> }) => () => held.release();

/** The grant and the revocation of a lease each count as a put. */
const JOBS: readonly Job[] = [
  { name: 'put', needs: { puts: 1 }, run: (client, _, n) => atOnce(n, () => client.put('value', VALUE)) },
  {
    name: 'get',
    needs: { gets: 1 },
    run: (client, _, n) => atOnce(n, async () => equal((await client.get('value'))?.value, VALUE)),
  },
  {
    name: 'typed create, update',
    needs: { puts: 2, gets: 1 },
    run(client, key, n) {
      const store = client.namespace(`${key}/`).store({ value: json<{ count: number }>() });
      return atOnce(n, async (i) => {
        await store.create(`${i}`, { count: 0 });
        const { modRevision } = (await store.get(`${i}`))!;
        ok((await store.update(`${i}`, { count: 1 }, { ifModRevision: modRevision })).ok);
      });
    },
  },
  {
    name: 'stm',
    needs: { puts: 1, gets: 1 },
    async run(client, key, n) {
      const store = client.namespace(`${key}/`).store({ value: json<number>() });
      await atOnce(n, (i) => recipes.stm(store, async (tx) => tx.put(`${i}`, (await tx.get(`${i}`)) ?? 0)));
      equal(await client.count({ prefix: `${key}/` }), n);
    },
  },
  {
    name: 'lock',
    needs: { puts: 4 },
    isSerial: true,
    run: (client, key, n) => compete(n, 1, () => recipes.lock(client, key).then(releaseOf)),
  },
  {
    name: 'semaphore',
    needs: { puts: 4 },
    isSerial: true,
    run: (client, key, n) => compete(n, 3, () => recipes.semaphore(client, key, { permits: 3 }).then(releaseOf)),
  },
  {
    name: 'election',
    needs: { puts: 4 },
    isSerial: true,
    run: (client, key, n) =>
      compete(n, 1, async () => {
        const leadership = await recipes.election(client, key).campaign('candidate');
        return () => leadership.resign();
      }),
  },
  {
    name: 'doubleBarrier',
    needs: { puts: 4, gets: 2 },
    run: (client, key, n) => atOnce(n, async () => (await recipes.doubleBarrier(client, key, { parties: n })).leave()),
  },
  {
    name: 'queue',
    needs: { puts: 3, gets: 1 },
    isSerial: true,
    async run(client, key, n) {
      const [queue, session] = [recipes.queue(client, key, json<number>()), await recipes.openSession(client)];
      await inTurn(n, (i) => queue.put(i));
      await inTurn(n, async (i) => {
        const item = await queue.take({ session });
        equal(item.value, i);
        await item.done();
      });
      await session.close();
    },
  },
  {
    name: 'counter',
    needs: { puts: 1, gets: 1 },
    isSerial: true,
    async run(client, key, n) {
      const counter = recipes.counter(client, key);
      await atOnce(n, () => counter.add());
      equal(await counter.get(), n);
    },
  },
  {
    name: 'rateLimiter',
    needs: { puts: 1, gets: 1 },
    isSerial: true,
    run(client, key, n) {
      const limiter = recipes.rateLimiter(client, key, { limit: n, per: '1m' });
      return atOnce(n, () => limiter.take());
    },
  },
  {
    name: 'register, discover',
    needs: { puts: 3 },
    async run(client, key, n) {
      const listed = await atOnce(n, (i) => recipes.register(client, key, { address: `instance-${i}:80` }));
      const instances = await recipes.discover(client, key);
      equal(instances.size, n);
      await Promise.all([instances, ...listed].map((each) => each[Symbol.asyncDispose]()));
    },
  },
  {
    name: 'configuration',
    needs: { puts: 1, gets: 1 },
    run: (client, key, n) =>
      atOnce(n, async (i) => {
        const config = await recipes.configuration(client, `${key}/${i}`, { port: { default: 80 } });
        const changed = new Promise((resolve) => config.on('change', resolve));
        await Promise.all([config.set('port', 8080), changed]);
        equal(config.get('port'), 8080);
        await config[Symbol.asyncDispose]();
      }),
  },
];

export const clientCalls: Part = partOfPairs({
  name: 'client',
  title: 'typed client',
  unit: 'callers',
  sizes: [10, 500],
  runs: [9, 3],
  async pairs(stage) {
    const bare = new BareCalls(await stage.start('kontiki'), stage);
    let names = 0;
    return JOBS.map(({ name, needs, isSerial, run }): Pair => {
      const caller = async (): Promise<void> => {
        await inTurn(needs.puts ?? 0, () => bare.put());
        await inTurn(needs.gets ?? 0, () => bare.get());
      };
      const calls = Object.entries(needs).map(([kind, count]) => (count > 1 ? `${count} ${kind}` : kind.slice(0, -1)));
      return {
        name,
        versus: `${calls.join(', ')}${isSerial ? ' in turn' : ''}`,
        ours: () => timed(() => run(bare.client, `job-${names++}`, stage.size)),
        theirs: () => timed(() => (isSerial ? inTurn : atOnce)(stage.size, caller)),
      };
    });
  },
});

export const clientRanges: Part = partOfPairs({
  name: 'client-ranges',
  title: 'typed client',
  unit: 'keys',
  sizes: [100, 200_000],
  runs: [9, 3],
  async pairs(stage) {
    const { size } = stage;
    const server = await stage.start('kontiki');
    await fillLarge(server.client, size);
    const bare = new BareCalls(server, stage);
    const [store, all] = [bare.client.store({ value: bytes }), { prefix: LARGE_PREFIX }];
    /** Each returns the number of keys that it has read. */
    const readers: Readonly<Record<string, () => Promise<number>>> = {
      list: async () => (await store.list(all).all()).kvs.length,
      async watch() {
        let events = 0;
        for await (const _ of store.watch(all, { from: 1 })) if (++events === size) break;
        return events;
      },
      async replica() {
        const replica = await store.replica(all);
        const keys = replica.size;
        await replica[Symbol.asyncDispose]();
        return keys;
      },
    };
    return Object.entries(readers).map(([name, read]) => ({
      name,
      versus: 'one range',
      ours: () => timed(async () => equal(await read(), size)),
      theirs: () => timed(() => bare.range(size)),
    }));
  },
});
