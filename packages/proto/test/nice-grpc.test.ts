import { createChannel, createClient, createServer, type ServiceImplementation } from 'nice-grpc';
import { expect, expectTypeOf, it } from 'vitest';
import { election, lock, rpc } from '../src/index.js';

it('nice-grpc takes the definitions as they are, for its server and its client', async () => {
  const locks: ServiceImplementation<lock.LockDefinition> = {
    lock: async ({ name }) => ({ key: name }),
    unlock: async () => ({}),
  };
  const watches: ServiceImplementation<rpc.WatchDefinition> = {
    async *watch(requests) {
      for await (const { requestUnion } of requests) yield { created: requestUnion?.$case === 'createRequest' };
    },
  };
  const server = createServer();
  server.add(lock.LockDefinition, locks);
  server.add(rpc.WatchDefinition, watches);
  const channel = createChannel(`127.0.0.1:${await server.listen('127.0.0.1:0')}`, undefined, {
    'grpc.enable_http_proxy': 0,
  });
  try {
    const locked = await createClient(lock.LockDefinition, channel).lock({ name: Uint8Array.of(1) });
    expectTypeOf(locked).toEqualTypeOf<lock.LockResponse>();
    expect([...locked.key]).toEqual([1]);

    async function* requests() {
      yield { requestUnion: { $case: 'createRequest', value: {} } } as const;
    }
    const created: boolean[] = [];
    for await (const each of createClient(rpc.WatchDefinition, channel).watch(requests())) created.push(each.created);
    expect(created).toEqual([true]);

    const { KVDefinition, LeaseDefinition, ClusterDefinition, MaintenanceDefinition, AuthDefinition } = rpc;
    const others = [KVDefinition, LeaseDefinition, ClusterDefinition, MaintenanceDefinition, AuthDefinition];
    for (const definition of [...others, election.ElectionDefinition]) {
      expect(Object.keys(createClient(definition, channel))).toEqual(Object.keys(definition.methods));
    }
  } finally {
    channel.close();
    await server.shutdown();
  }
});
