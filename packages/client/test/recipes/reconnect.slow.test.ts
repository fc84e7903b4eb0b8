/* Cases that depend on the order of single steps, or on many recipes. kontikictl's table of events has every recipe. */
import { getEventListeners } from 'node:events';
import { rpc } from '@kontiki/proto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, createClient, type Transport } from '../../src/index.js';
import * as recipes from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { recordWarnings } from '../support/warnings.js';

const LOST = { code: 'LEASE_LOST' };
const ALWAYS = Number.POSITIVE_INFINITY;

type Intercept = (method: string, request: Uint8Array, send: () => Promise<Uint8Array>) => Promise<Uint8Array>;

let environment: TestEnvironment;
let operator: Client;
/** Its requests are recorded, and its connection can be cut. */
let app: Client;
let requests: string[];
let startRevisions: number[];
let intercept: Intercept;
let isCut: boolean;

beforeEach(() => {
  environment = new TestEnvironment();
  operator = environment.client();
  [requests, startRevisions, isCut] = [[], [], false];
  intercept = (_method, _request, send) => send();
  app = createClient({ endpoints: 'memory', transport: connect, clock: environment.clock });
});
afterEach(async () => {
  await app.close();
  await environment.close();
});

function connect(): Transport {
  const transport = environment.etcd.connect();
  return {
    unary: (path, message, options) => {
      if (isCut) return Promise.reject(failure(14, 'cut'));
      const method = path.split('/').at(-1)!;
      requests.push(method);
      return intercept(method, message, () => transport.unary(path, message, options));
    },
    stream: (path, options) => {
      const stream = transport.stream(path, options);
      return {
        send: (message) => {
          const method = path.split('/').at(-1)!;
          const request = method === 'Watch' ? rpc.WatchRequest.decode(message).requestUnion : undefined;
          if (request?.$case === 'createRequest') startRevisions.push(request.value.startRevision);
          requests.push(method);
          return isCut || stream.send(message);
        },
        receive: () => (isCut ? Promise.reject(failure(14, 'cut')) : stream.receive()),
        drained: () => stream.drained(),
        end: () => stream.end(),
        cancel: () => stream.cancel(),
      };
    },
    close: () => transport.close(),
  };
}

function failure(grpcCode: number, message: string): Error {
  return Object.assign(new Error(message), { grpcCode, unsent: false });
}

const pass = (): Promise<void> => environment.clock.advance(4_000);

async function compact(): Promise<void> {
  await operator.put('other', '');
  await operator.compact((await operator.put('other', '')).revision);
}

async function whileCut(act: () => Promise<unknown>): Promise<void> {
  await pass();
  isCut = true;
  environment.etcd.faults.endStreams();
  await environment.clock.advance(0);
  await act();
  [requests, startRevisions, isCut] = [[], [], false];
  await pass();
}

async function lockMany(count: number): Promise<recipes.Lock[]> {
  const session = await recipes.openSession(app, { ttl: '1m' });
  return Promise.all(Array.from({ length: count }, (_, n) => recipes.lock(app, `devices/${n}`, { session })));
}

const lostOf = (locks: readonly recipes.Lock[]): number[] =>
  locks.flatMap(({ signal }, n) => (signal.aborted ? n : []));

describe('the holders of many locks', () => {
  it('learn which keys were deleted or replaced, with few reads and no history', async () => {
    const locks = await lockMany(600);
    await whileCut(async () => {
      for (const n of [0, 300, 599]) await operator.delete(locks[n]!.key);
      await operator.put(locks[300]!.key, '');
      await compact();
    });
    expect(lostOf(locks)).toEqual([0, 300, 599]);
    expect(new Set(startRevisions)).toEqual(new Set([0]));
    expect(requests.filter((method) => method === 'Range' || method === 'Txn').length).toBeLessThan(locks.length / 10);
    await operator.delete(locks[5]!.key);
    await pass();
    expect(lostOf(locks)).toEqual([0, 5, 300, 599]);
  });

  it('read each key alone if the server refuses their transaction', async () => {
    const locks = await lockMany(20);
    intercept = (method, request, send) =>
      method === 'Txn' && rpc.TxnRequest.decode(request).success.length > 2
        ? Promise.reject(failure(3, 'etcdserver: too many operations in txn request'))
        : send();
    await whileCut(() => operator.delete(locks[9]!.key));
    expect(lostOf(locks)).toEqual([9]);
  });

  it('add a single listener to a signal that they share, and remove it', async () => {
    const session = await recipes.openSession(app);
    const { signal } = new AbortController();
    const options = { session, signal };
    const pending = Array.from({ length: 20 }, () => recipes.lock(app, 'a', options));
    const configs = await Promise.all(pending.map(() => recipes.configuration(app, 'b', {}, { signal })));
    await pass();
    const countListeners = (): number[] => [signal, session.signal].map((of) => getEventListeners(of, 'abort').length);
    expect(countListeners()).toEqual([1, 1]);
    for (const held of pending) await (await held).release();
    for (const config of configs) await config.close();
    expect(countListeners()).toEqual([0, 0]);
  });
});

it('many ranges are not all read at once, and each becomes current', async () => {
  const names = Array.from({ length: 500 }, (_, n) => `config/${n}`);
  const configs = await Promise.all(names.map((name) => recipes.configuration(app, name, { a: { default: 0 } })));
  let [running, most] = [0, 0];
  intercept = async (_method, _request, send) => {
    most = Math.max(most, ++running);
    await environment.sleep(10);
    return send().finally(() => running--);
  };
  await whileCut(() => Promise.all(names.map((name) => operator.put(`${name}/a`, '1'))).then(compact));
  expect(configs.filter((config) => config.get('a') !== 1 || !config.isCurrent)).toEqual([]);
  expect(most).toBeLessThan(names.length / 4);
});

it('a lock that was awaited for long is watched without history', async () => {
  const first = await recipes.lock(operator, 'a');
  const second = recipes.lock(app, 'a');
  await pass();
  await compact();
  startRevisions = [];
  await first.release();
  await second;
  await pass();
  expect(startRevisions).toEqual([0]);
});

describe.each([
  ['before the read', (change: () => Promise<unknown>, send: () => Promise<Uint8Array>) => change().then(send)],
  [
    'between the read and its response',
    async (change: () => Promise<unknown>, send: () => Promise<Uint8Array>) => {
      const response = await send();
      await change();
      await environment.sleep(10);
      return response;
    },
  ],
])('a change after a reconnect, %s,', (_, order) => {
  function changeAtNextRead(change: () => Promise<unknown>): void {
    const usual = intercept;
    intercept = (_method, _request, send) => {
      intercept = usual;
      return order(change, send);
    };
  }

  it('reaches a holder', async () => {
    const held = await recipes.lock(app, 'a');
    await whileCut(async () => changeAtNextRead(() => operator.delete(held.key)));
    expect(held.signal.reason).toMatchObject(LOST);
  });

  it('reaches a configuration once', async () => {
    const config = await recipes.configuration(app, 'web', { port: { default: 0 } });
    const seen: number[] = [];
    config.on('change', () => seen.push(config.get('port')));
    await whileCut(async () => changeAtNextRead(() => operator.put('web/port', '1')));
    await operator.put('web/port', '2');
    await pass();
    expect([seen, config.isCurrent]).toEqual([[1, 2], true]);
  });
});

describe('a participant of a double barrier', () => {
  const arrive = (client: Client, parties = 2) => recipes.doubleBarrier(client, 'round', { parties, ttl: '1m' });

  it.each([false, true])('passes if the other has arrived and left during a disconnect (compacted: %s)', async (is) => {
    const first = arrive(app);
    let left: Promise<void> | undefined;
    await whileCut(async () => {
      left = (await arrive(operator)).leave();
      await environment.clock.advance(0);
      if (is) await compact();
    });
    await (await environment.until(first)).leave();
    await environment.until(left!);
  });

  it('watches no compacted revision, which would silence other watches behind the proxy of etcd', async () => {
    const first = arrive(app);
    await whileCut(compact);
    expect(startRevisions).toEqual([0]);
    await environment.until(Promise.all([first, arrive(operator)]));
  });

  it('keeps waiting if another has given up during a disconnect', async () => {
    const first = recipes.doubleBarrier(app, 'round', { parties: 3, wait: '1m' });
    await whileCut(async () => {
      await recipes.doubleBarrier(operator, 'round', { parties: 3, wait: 0 }).catch(() => undefined);
      await compact();
    });
    await expect(environment.until(first)).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  });

  it('passes if its own arrival is compacted at once', async () => {
    const first = arrive(operator);
    await pass();
    intercept = (method, _request, send) => (method === 'Range' ? compact().then(send) : send());
    await environment.until(Promise.all([first, arrive(app)]));
  });

  it('passes on a server that allows few operations in a transaction', async () => {
    intercept = (method, request, send) =>
      method === 'Txn' && rpc.TxnRequest.decode(request).success.length > 2
        ? Promise.reject(failure(3, 'etcdserver: too many operations in txn request'))
        : send();
    await environment.until(Promise.all(Array.from({ length: 7 }, () => arrive(app, 7))));
  });
});

it.each(['PermissionDenied', 'AuthFailed'] as const)(
  'withLock fails if %s hides its deleted key',
  async (condition) => {
    recordWarnings();
    const body = async (): Promise<void> => {
      for (const method of ['Watch', 'Range']) environment.etcd.faults.answer(condition, ALWAYS, { method });
      await operator.delete({ prefix: 'a/' });
    };
    await expect(environment.until(recipes.withLock(app, 'a', body))).rejects.toMatchObject(LOST);
  },
);
