import { deepStrictEqual } from 'node:assert';
import { rpc } from '@kontiki/proto';
import { describe, expect, it } from 'vitest';
import { interceptUnary } from '../test/support/delayed-calls.js';
import { Client, createClient } from './index.js';
import { memoryEtcd } from './testing/index.js';

const { methods } = rpc.KVDefinition;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

describe('encoded messages', () => {
  it('a call returns the response as the server sent it', async () => {
    await using client = createClient({ endpoints: 'memory', transport: memoryEtcd().connect });
    await client.put('a', '1');
    const request = rpc.RangeRequest.encode(rpc.RangeRequest.create({ key: bytes('a') })).finish();
    const response = await client.call({ path: methods.range.path, isRepeatable: true }, request);
    expect(rpc.RangeResponse.decode(response)).toMatchObject({ header: { revision: 2 }, kvs: [{ value: bytes('1') }] });
  });

  it('a stream returns messages as they arrive', async () => {
    await using client = createClient({ endpoints: 'memory', transport: memoryEtcd().connect });
    const stream = await client.stream('/etcdserverpb.Watch/Watch');
    const value = rpc.WatchCreateRequest.create({ key: bytes('a') });
    const request = rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } });
    stream.send(rpc.WatchRequest.encode(request).finish());
    const [first] = (await stream.receive()) ?? [];
    expect(rpc.WatchResponse.decode(first!)).toMatchObject({ created: true });
    stream.cancel();
  });

  it('an existing token is used until it is rejected', async () => {
    const etcd = memoryEtcd();
    const tokens: (string | undefined)[] = [];
    await using client = createClient({
      endpoints: 'memory',
      auth: { username: 'app', password: 'never sent', token: 'from before' },
      transport: () => {
        const transport = etcd.connect();
        const unary: typeof transport.unary = (path, message, options) => {
          tokens.push(options?.metadata?.['token']);
          return transport.unary(path, message, options);
        };
        return { ...transport, unary, stream: transport.stream.bind(transport), close: () => transport.close() };
      },
    });
    await client.put('a', '1');
    expect(tokens).toEqual(['from before']);
  });
});

describe('endpoints', () => {
  it('are local only without any argument', () => {
    expect(createClient().endpoints).toEqual(['http://127.0.0.1:2379']);
    for (const options of [undefined, {}, ...[undefined, '', [], ',', 'a,'].map((endpoints) => ({ endpoints }))]) {
      expect(() => createClient(options as never)).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    }
  });

  it('may be separated by commas', () => {
    const { endpoints } = createClient({ endpoints: 'a:1, b,unix:/c,d,https://e:2' });
    expect(endpoints).toEqual(['http://a:1', 'http://b:2379', 'unix:/c,d', 'https://e:2']);
  });
});

it('the class of a client is exported', () => {
  expect(createClient({ endpoints: 'memory' })).toBeInstanceOf(Client);
});

it('results with ids have a JSON form, and stay plain data', async () => {
  const alarms = rpc.AlarmResponse.encode(
    rpc.AlarmResponse.create({ alarms: [{ memberID: 255n, alarm: 1 }] }),
  ).finish();
  const transport = interceptUnary(memoryEtcd().connect, async (path, send) =>
    path.endsWith('Alarm') ? alarms : send(),
  );
  await using client = createClient({ endpoints: 'memory', transport });
  const { cluster, maintenance, leases } = client;
  const lease = await client.lease({ ttl: '1m' });
  const results = await Promise.all([cluster.members(), maintenance.status(), maintenance.alarms(), leases.list()]);
  deepStrictEqual(results, structuredClone(results));
  const [member, id] = [String(results[1].id), String(lease.id)];
  const replacer = (_: string, value: unknown) => (typeof value === 'bigint' ? value.toString() : value);
  expect(JSON.stringify(results, replacer)).toBe(JSON.stringify(structuredClone(results), replacer));
  expect(JSON.parse(JSON.stringify([...results, lease]))).toMatchObject([
    [{ id: member }],
    { id: member, leader: member },
    [{ member: '255' }],
    [id],
    { id },
  ]);
});
