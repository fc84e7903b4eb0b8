import { SeededRandom } from '@kontiki/std';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, createClient, type Transport } from '../../src/index.js';
import {
  counter,
  doubleBarrier,
  queue,
  rateLimiter,
  readLock,
  register,
  semaphore,
  stm,
} from '../../src/recipes/index.js';
import { interceptUnary } from '../support/delayed-calls.js';
import { TestEnvironment } from '../support/environment.js';

let environment: TestEnvironment;
let clients: Client[];
/** Of the unary calls of all clients. */
let cost: { calls: number; bytes: number };
/** Lets a test delay or fail a call. */
let intercept: (send: () => Promise<Uint8Array>) => Promise<Uint8Array>;

beforeEach(() => {
  environment = new TestEnvironment();
  clients = [];
  cost = { calls: 0, bytes: 0 };
  intercept = (send) => send();
});
afterEach(async () => {
  for (const client of clients) await client.close();
  await environment.close();
});

/** A client whose calls take a millisecond, so that they overlap. */
function connect(server: () => Transport = environment.etcd.connect): Client {
  const transport = interceptUnary(server, async (_, send) => {
    await environment.sleep(1);
    const response = await intercept(send);
    cost.calls++;
    cost.bytes += response.length;
    return response;
  });
  clients.push(
    createClient({
      endpoints: 'memory',
      transport,
      clock: environment.clock,
      random: new SeededRandom(clients.length + 100),
    }),
  );
  return clients.at(-1)!;
}

function atOnce<T>(count: number, call: (i: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, i) => call(i)));
}

function codeOf(call: Promise<unknown>): Promise<unknown> {
  return call.then(
    () => 'ok',
    ({ code }) => code,
  );
}

const JOBS: Readonly<Record<string, (client: Client, name: string, callers: number) => Promise<unknown>>> = {
  counter: async (client, name, n) =>
    expect(new Set(await atOnce(n, () => counter(client, name).add()))).toHaveProperty('size', n),
  'rate limiter with room': (client, name, n) =>
    atOnce(n, () => rateLimiter(client, name, { limit: n, per: '1m' }).take()),
  'full rate limiter': (client, name, n) => atOnce(n, () => rateLimiter(client, name, { limit: 5, per: '1s' }).take()),
  'double barrier': (client, name, n) =>
    atOnce(n, async (i) => {
      const participant = await doubleBarrier(client, name, { parties: n });
      await environment.sleep(i);
      await participant.leave();
    }),
  semaphore: (client, name, n) => atOnce(n, async () => (await semaphore(client, name, { permits: 2 })).release()),
  readers: (client, name, n) => atOnce(n, () => readLock(client, name)),
  async 'waiting consumers'(client, name, n) {
    const jobs = queue(client, name);
    const consumers = atOnce(n, async () => (await jobs.take()).done());
    for (let i = 0; i < n; i++) await jobs.put('a').then(() => environment.sleep(20));
    await consumers;
  },
};

it.each(Object.keys(JOBS))('%s: the cost of a caller does not grow with their number', async (name) => {
  const client = connect();
  const costOf = async (callers: number): Promise<typeof cost> => {
    cost = { calls: 0, bytes: 0 };
    await environment.until(JOBS[name]!(client, `job${callers}`, callers));
    return { calls: cost.calls / callers, bytes: cost.bytes / callers };
  };
  const [few, many] = [await costOf(20), await costOf(80)];
  expect(many.calls).toBeLessThan(few.calls * 1.25);
  expect(many.bytes).toBeLessThan(few.bytes * 1.25);
});

it('a double barrier needs few reads if the newest participant leaves first', async () => {
  const client = connect();
  const participants = await environment.until(atOnce(100, () => doubleBarrier(client, 'round', { parties: 100 })));
  cost.calls = 0;
  await environment.until(atOnce(100, (i) => environment.sleep(1_000 - 10 * i).then(() => participants[i]!.leave())));
  expect(cost.calls).toBeLessThan(100 * 15);
});

it('a registration reads its key once before and once after its write', async () => {
  const withLateEvents = (): Transport => {
    const transport = environment.etcd.connect();
    const open = transport.stream.bind(transport);
    transport.stream = (path, options) => {
      const stream = open(path, options);
      const receive = stream.receive.bind(stream);
      stream.receive = () => receive().finally(() => environment.sleep(10));
      return stream;
    };
    return transport;
  };
  await environment.until(register(connect(withLateEvents), 'users', { address: 'a:80' }));
  await environment.clock.advance(100);
  // With the grant of the lease.
  expect(cost.calls).toBe(4);
});

it('concurrent consumers claim different items', async () => {
  const jobs = queue(connect(), 'jobs');
  await environment.until(atOnce(40, (i) => jobs.put(`${i}`)));
  cost.calls = 0;
  const items = await environment.until(atOnce(40, () => jobs.take()));
  expect([new Set(items.map(({ value }) => value)).size, cost.calls]).toEqual([40, 3 * 40]);
});

it('a transaction reads again after a backoff', async () => {
  const [client, other] = [connect(), environment.client()];
  let runs = 0;
  const seen: (string | undefined)[] = [];
  const running = stm(client, async (tx) => {
    seen.push(await tx.get('a'));
    tx.put('a', 'own');
    if (++runs <= 2) await other.put('a', `${runs}`);
    if (runs !== 2) return;
    // Directly after the second conflict.
    intercept = async (send) => {
      intercept = (next) => next();
      return send().finally(() => other.put('a', 'latest'));
    };
  });
  await environment.until(running);
  expect(seen).toEqual([undefined, '1', 'latest']);
});

describe('a caller that has the turn', () => {
  /** The first call succeeds at once, and the second has the first turn. @param inTurn  ends its second run */
  function compete(client: Client, inTurn: () => unknown): { second: Promise<unknown>; others: Promise<number[]> } {
    void counter(client, 'n').add();
    let runs = 0;
    const second = stm(client, async (tx) => {
      tx.put('n', `${Number((await tx.get('n')) ?? 0) + 1}`);
      if (++runs === 2) await inTurn();
    });
    return { second: codeOf(second), others: atOnce(5, () => counter(client, 'n').add()) };
  }

  /** The first commits of the others are still under way. */
  const beforeNextCommit = (fault: () => void): void => void environment.clock.after(0.5, fault);

  it.each([
    ['waits', () => new Promise(() => {})],
    ['throws', () => Promise.reject(new Error('refused'))],
  ])('does not delay the others if its function %s', async (_, inTurn) => {
    expect(await environment.until(compete(connect(), inTurn).others, 100)).toEqual([2, 3, 4, 5, 6]);
  });

  it('can make nested calls that compete for its key', async () => {
    const client = connect();
    const { second, others } = compete(client, () => atOnce(3, () => counter(client, 'n').add()));
    await environment.until(Promise.all([second, others]));
    expect(await environment.until(counter(client, 'n').get())).toBe(10);
  });

  it('does not block the others if its request is never answered', async () => {
    const { others } = compete(connect(), () => {
      beforeNextCommit(() => {
        intercept = () => {
          intercept = (send) => send();
          return new Promise(() => {});
        };
      });
    });
    expect((await environment.until(others, 2_000)).sort()).toEqual([2, 3, 4, 5, 6]);
  });

  it('alone fails if its response is lost', async () => {
    const { second, others } = compete(connect(), () => beforeNextCommit(() => environment.etcd.faults.loseAnswers(1)));
    expect((await environment.until(others)).sort()).toEqual([3, 4, 5, 6, 7]);
    expect(await second).toBe('MAYBE_APPLIED');
  });
});

it('an add that is canceled while it waits for its turn is not applied', async () => {
  const hits = counter(connect(), 'hits');
  const abort = new AbortController();
  const codes = atOnce(20, (i) => codeOf(hits.add(1, { signal: i % 10 === 9 ? abort.signal : undefined })));
  environment.clock.after(5, () => abort.abort());
  expect((await environment.until(codes)).filter((code) => code !== 'ok')).toEqual(['CANCELED', 'CANCELED']);
  expect(await environment.until(hits.get())).toBe(18);
});

describe('participants of a double barrier that share a client', () => {
  it('wait on if the first gives up, or another loses its key', async () => {
    const [client, other] = [connect(), environment.client()];
    const first = codeOf(doubleBarrier(client, 'a/round', { parties: 4, wait: '1s' }));
    await environment.clock.advance(100);
    const second = codeOf(doubleBarrier(client, 'a/round', { parties: 4 }));
    const third = codeOf(doubleBarrier(client.namespace('a/'), 'round', { parties: 4 }));
    expect(await environment.until(first)).toBe('DEADLINE_EXCEEDED');
    const { kvs } = await other.list({ prefix: 'a/', sort: ['create', 'asc'] }).all();
    await other.delete(kvs[0]!.key);
    expect(await environment.until(second)).toBe('LEASE_LOST');
    const rest = atOnce(3, () => doubleBarrier(other, 'a/round', { parties: 4 }));
    expect((await environment.until(Promise.all([third, rest])))[0]).toBe('ok');
  });

  it('are rejected if they are too many', async () => {
    const client = connect();
    const codes = await environment.until(atOnce(5, () => codeOf(doubleBarrier(client, 'round', { parties: 3 }))));
    expect(codes).toEqual(['ok', 'ok', 'ok', 'FAILED_PRECONDITION', 'FAILED_PRECONDITION']);
  });
});

it('a semaphore admits the next waiter whichever holder releases, and if waiters give up', async () => {
  const client = connect();
  const held: { release(): Promise<void> }[] = [];
  const order: number[] = [];
  for (let i = 0; i < 9; i++) {
    const taking = semaphore(client, 'a', { permits: 3, wait: i === 4 || i === 5 ? '1s' : undefined });
    void codeOf(taking.then((lock) => [held.push(lock), order.push(i)]));
    await environment.clock.advance(10);
  }
  await environment.clock.advance(2_000);
  for (const [at, admitted] of [
    [0, 3],
    [3, 6],
    [1, 7],
    [5, 8],
  ] as const) {
    void held[at]!.release();
    await environment.clock.advance(100);
    expect(order.at(-1)).toBe(admitted);
  }
});
