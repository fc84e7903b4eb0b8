import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';
import type { Client } from '../client.js';
import type { StandardSchema } from '../typed/standard-schema.js';
import { configuration, discover, grpcResolver, register, whileLeader } from './index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

describe('a registry', () => {
  it('lists an instance in the format of etcd’s resolver, and again after its lease was lost', async () => {
    const api = await discover(environment.client(), 'api');
    await using listed = await register(client, 'api', { address: '10.0.0.1:80', metadata: { zone: 'eu' } });
    const kv = await client.get('api/10.0.0.1:80', { as: 'json' });
    expect(kv?.value).toEqual({ Op: 0, Addr: '10.0.0.1:80', Metadata: { zone: 'eu' } });
    await environment.client().leases.revoke(kv!.lease!);
    await environment.clock.advance(15_000);
    expect([...api.values()].map(({ value }) => value)).toEqual([{ address: '10.0.0.1:80', metadata: { zone: 'eu' } }]);
    await listed.close();
    await environment.clock.advance(0);
    expect([api.size, listed.isListed]).toEqual([0, false]);
    await api.close();
  });

  it('does not list unhealthy instances', async () => {
    let isWell = false;
    const check = async (): Promise<void> => {
      if (!isWell) throw new Error('not well');
    };
    await using instance = await register(client, 'api', { address: 'a:1' }, { check, every: '1s' });
    const seen = [instance.isListed];
    for (isWell of [true, false, true]) {
      await environment.clock.advance(1_000);
      seen.push((await client.get('api/a:1')) !== undefined);
    }
    expect(seen).toEqual([false, true, false, true]);
  });

  it('resolves names for channels of grpc-js', async () => {
    const seen: string[] = [];
    const Resolver = grpcResolver(client);
    const target = { path: 'api' };
    const resolver = new Resolver(
      target,
      ({ value }) =>
        seen.push(value.flatMap(({ addresses }) => addresses.map((a) => `${a.host} ${a.port}`)).join()) > 0,
      {},
    );
    await environment.clock.advance(0);
    await using _one = await register(client, 'api', { address: '10.0.0.1:80' });
    await environment.clock.advance(0);
    await using _two = await register(client, 'api', { address: '[::1]:81' });
    await environment.clock.advance(0);
    resolver.destroy();
    expect([seen, Resolver.getDefaultAuthority(target)]).toEqual([['', '10.0.0.1 80', '10.0.0.1 80,::1 81'], 'api']);
  });

  it('gives a channel a long list once for many registrations, and the last one in any case', async () => {
    const lengths: number[] = [];
    const resolver = new (grpcResolver(client))({ path: 'api' }, ({ value }) => lengths.push(value.length) > 0, {});
    await environment.clock.advance(0);
    for (let port = 1; port <= 40; port++) {
      await client.put(`api/a:${port}`, JSON.stringify({ Op: 0, Addr: `a:${port}` }));
      await environment.clock.advance(0);
    }
    await environment.clock.advance(1000);
    resolver.destroy();
    expect(lengths).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 40]);
  });
});

describe('a configuration', () => {
  const number: StandardSchema<unknown, number> = {
    '~standard': {
      version: 1,
      vendor: 'test',
      validate: (value) => (typeof value === 'number' ? { value } : { issues: [{ message: 'no number' }] }),
    },
  };

  it('returns the current values synchronously', async () => {
    const refused: string[] = [];
    const changed: string[] = [];
    const settings = { port: { schema: number, default: 80 }, workers: { default: 1 } };
    await client.put('web/workers', '4');
    await using config = await configuration(client, 'web', settings, {
      onInvalid: ({ message }) => refused.push(message),
    });
    config.on('change', (name) => changed.push(`${name} ${config.get(name)}`));
    expect(config.values).toEqual({ port: 80, workers: 4 });
    await config.set('port', 8080);
    await environment.clock.advance(0);
    await client.put('web/port', '"http"');
    await client.put('web/other', '1');
    await environment.clock.advance(0);
    expect(config.get('port')).toBe(8080);
    await client.delete({ prefix: 'web/' });
    await environment.clock.advance(0);
    expect(config.values).toEqual({ port: 80, workers: 1 });
    expect(changed).toEqual(['port 8080', 'port 80', 'workers 1']);
    await client.put('web/workers', '"some"');
    await environment.clock.advance(0);
    expect(refused).toEqual(['port keeps its last value: no number', 'workers uses its default: it is no number']);
    // @ts-expect-error a port is a number
    await expect(config.set('port', 'http')).rejects.toMatchObject({ code: 'INVALID_VALUE' });
  });

  it('compares the type of a value with its default, if that has one', async () => {
    const settings = {
      name: { default: undefined as string | undefined },
      limit: { default: null as number | null },
      hosts: { default: ['a'] },
      tls: { default: { on: false } },
    };
    await using config = await configuration(client, 'web', settings);
    await config.set('name', 'ada');
    await config.set('limit', 5);
    await client.put('web/hosts', '{"0":"b"}');
    await client.put('web/tls', 'null');
    await environment.clock.advance(0);
    expect(config.values).toEqual({ name: 'ada', limit: 5, hosts: ['a'], tls: { on: false } });
  });
});

describe('a task of the leader', () => {
  it('runs in one process, and continues in another if that one fails', async () => {
    const log: string[] = [];
    const stop = new AbortController();
    const run = (name: string) =>
      whileLeader(
        environment.client(),
        'task',
        async (signal, leadership) => {
          log.push(`${name} begins`);
          if (name === 'a' && log.length === 1) await client.leases.revoke((await client.get(leadership.key))!.lease!);
          await new Promise((resolve) => signal.addEventListener('abort', resolve));
          log.push(`${name} ends`);
        },
        { value: name, signal: stop.signal },
      );
    const all = ['a', 'b'].map(run);
    const ends = Promise.allSettled(all);
    await environment.clock.advance(30_000);
    expect([...log].sort()).toEqual(['a begins', 'a ends', 'b begins']);
    stop.abort();
    for (const end of await environment.until(ends)) {
      expect(end).toMatchObject({ status: 'rejected', reason: { code: 'CANCELED' } });
    }
    expect(log).toHaveLength(4);
    await expect(whileLeader(client, 'task', () => 7)).resolves.toBe(7);
    await expect(whileLeader(client, 'task', () => Promise.reject(new Error('mine')))).rejects.toThrow('mine');
  });
});
