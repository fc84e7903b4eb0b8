import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';
import { type Client, createClient } from '../client.js';

let environment: TestEnvironment;
let client: Client;
/** Streams that would keep the process alive. */
let open: Set<object>;
beforeEach(() => {
  environment = new TestEnvironment();
  open = new Set();
  const connect = (): ReturnType<typeof environment.etcd.connect> => {
    const way = environment.etcd.connect();
    return {
      unary: (...call) => way.unary(...call),
      close: () => way.close(),
      stream: (...call) => {
        const stream = way.stream(...call);
        open.add(stream);
        return Object.assign(Object.create(stream), {
          cancel: () => {
            open.delete(stream);
            stream.cancel();
          },
        });
      },
    };
  };
  client = createClient({ endpoints: 'memory', transport: connect, clock: environment.clock });
});
afterEach(async () => {
  await client.close();
  await environment.close();
});

it('a client without watches and leases has no open stream', async () => {
  const watch = client.watch('a');
  const lease = await client.lease({ ttl: '10s' });
  await watch.ready();
  await environment.clock.advance(5_000);
  expect(open.size).toBe(2);
  await watch.close();
  await lease.revoke();
  await environment.clock.advance(1_000);
  expect(open.size).toBe(0);
});

it('nor if they ended before the stream was open', async () => {
  const watch = client.watch('a');
  await watch.close();
  await (await client.lease({ ttl: '10s' })).revoke();
  await environment.clock.advance(1_000);
  expect(open.size).toBe(0);
});

it('the next watch and the next lease work as usual', async () => {
  for (const pauseMs of [0, 100, 199, 200, 201, 1_000]) {
    const lease = await client.lease({ ttl: '3s' });
    await client.put('a', '1', { lease });
    const watch = client.watch('a');
    await watch.ready();
    const { revision } = await client.put('a', '2', { lease });
    for await (const event of watch) {
      expect(event.revision).toBe(revision);
      break;
    }
    await environment.clock.advance(10_000);
    expect(lease.signal.aborted).toBe(false);
    await lease.revoke();
    await environment.clock.advance(pauseMs);
  }
});
