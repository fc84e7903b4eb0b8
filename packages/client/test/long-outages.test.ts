import { rpc } from '@kontiki/proto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, type ClientOptions, createClient, type Transport } from '../src/index.js';
import { keepAlive } from '../src/lease/keep-alive.js';
import { lock } from '../src/recipes/index.js';
import { interceptUnary } from './support/delayed-calls.js';
import { TestEnvironment } from './support/environment.js';
import { recordWarnings } from './support/warnings.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

const connect = (options: Partial<ClientOptions>): Client =>
  createClient({ endpoints: 'memory', transport: environment.etcd.connect, clock: environment.clock, ...options });

describe('a client that has logged in', () => {
  let client: Client;
  let password: string;
  let logins: number;
  let latestToken: string | undefined;
  let hangs: (path: string, token: string | undefined) => boolean;

  function transport(): Transport {
    const inner = environment.etcd.connect();
    return {
      close: () => inner.close(),
      unary: async (path, message, options) => {
        if (path.endsWith('Authenticate')) logins++;
        latestToken = options?.metadata?.['token'];
        if (!hangs(path, latestToken)) return inner.unary(path, message, options);
        await environment.sleep(options!.timeoutMs!);
        throw Object.assign(new Error('context deadline exceeded'), { grpcCode: 4, unsent: false });
      },
      stream: (path, options) => {
        const stream = inner.stream(path, options);
        return hangs(path, options?.metadata?.['token']) ? Object.assign(stream, { send: () => true }) : stream;
      },
    };
  }

  /** Like a restored etcd, which waits for the Raft index in the token. */
  function ignoreToken(): void {
    const old = latestToken;
    hangs = (_, token) => token === old;
    environment.etcd.faults.disconnect();
  }

  async function failWrites(count: number): Promise<void> {
    for (let i = 0; i < count; i++) await expect(environment.until(client.put('a', '2'))).rejects.toThrow();
  }

  beforeEach(async () => {
    password = 'secret';
    hangs = () => false;
    const { auth } = environment.client();
    await auth.users.add('root', { password });
    await auth.users.grantRole('root', 'root');
    await auth.enable();
    client = connect({ transport, auth: { username: 'root', password: () => password } });
    await client.put('a', '1');
    logins = 0;
  });
  afterEach(() => environment.until(client.close()));

  it('replaces an ignored token once for all calls', async () => {
    ignoreToken();
    await environment.until(Promise.allSettled([client.get('a'), client.get('b'), client.put('c', '')]));
    await environment.clock.advance(10_000);
    expect(await environment.until(client.get('a'))).toMatchObject({ value: '1' });
    expect(logins).toBe(1);
  });

  it('replaces an ignored token for a watch', async () => {
    const watch = client.watch('a');
    await watch.ready();
    ignoreToken();
    await using writer = connect({ auth: { username: 'root', password } });
    await writer.put('a', '2');
    expect((await environment.until(watch[Symbol.asyncIterator]().next())).value).toMatchObject({ type: 'put' });
  });

  it('replaces an ignored token for a lease', async () => {
    const lease = await client.lease({ ttl: '15s' });
    await environment.clock.advance(1_000);
    ignoreToken();
    await environment.clock.advance(60_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it.each([
    ['all calls', ''],
    ['writes', 'Put'],
  ])('does not log in because %s are slow', async (_, method) => {
    hangs = (path) => path.endsWith(method);
    await failWrites(20);
    expect(logins).toBe(0);
  });

  it('rarely logs in if new tokens are ignored too', async () => {
    hangs = (_, token) => token !== undefined;
    await failWrites(30);
    expect(logins).toBeLessThan(10);
  });

  it('warns and keeps its token if the password has become wrong', async () => {
    const warnings = recordWarnings();
    password = 'wrong';
    ignoreToken();
    await failWrites(3);
    expect(warnings).toEqual([expect.stringContaining('UNAUTHENTICATED')]);
    hangs = () => false;
    expect(await environment.until(client.get('a'))).toMatchObject({ value: '1' });
  });
});

describe('a lock', () => {
  it('is acquired after an outage that is longer than its TTL', async () => {
    const { etcd, clock } = environment;
    await using client = connect({ timeout: '60s' });
    etcd.faults.refuse(Number.POSITIVE_INFINITY);
    clock.after(12_000, () => etcd.faults.heal());
    const held = await environment.until(lock(client, 'a', { ttl: '10s' }));
    await clock.advance(30_000);
    expect(held.signal.aborted).toBe(false);
    expect(await client.count({ prefix: 'a/' })).toBe(1);
  });

  it('writes no key if its lease has expired before the grant arrives', async () => {
    const paths: string[] = [];
    const transport = interceptUnary(environment.etcd.connect, (path, send) => {
      paths.push(path);
      return send().finally(() => path.endsWith('LeaseGrant') && environment.sleep(12_000));
    });
    await using client = connect({ timeout: '60s', transport });
    await expect(environment.until(lock(client, 'a', { ttl: '10s' }))).rejects.toMatchObject({ retryable: true });
    expect(paths).not.toContain('/etcdserverpb.KV/Txn');
  });

  it.each([1, 5, 30])(
    'of kontikictl survives an outage of %i s with the TTL that its README advises',
    async (outage) => {
      const { etcd, clock } = environment;
      const TTL = 2 * outage + 5;
      const marginMs = Math.min(TTL * 100, 5_000) + 100;
      for (let run = 0; run < 20; run++) {
        const { connection } = environment.client();
        const grant = { path: '/etcdserverpb.Lease/LeaseGrant', isRepeatable: false };
        const response = await connection.calls.unary(grant, rpc.LeaseGrantRequest.encode({ ID: 0n, TTL }).finish());
        const lease = await environment.until(
          keepAlive(connection, rpc.LeaseGrantResponse.decode(response).ID, { marginMs }),
        );
        // The worst moment is just before a renewal.
        await clock.advance((TTL * 1_000 - marginMs) / 3 - 10);
        etcd.faults.refuse(Number.POSITIVE_INFINITY);
        etcd.faults.disconnect();
        await clock.advance(outage * 1_000);
        etcd.faults.heal();
        await clock.advance(TTL * 1_000);
        expect(lease.signal.aborted).toBe(false);
        await lease.revoke();
      }
    },
  );
});
