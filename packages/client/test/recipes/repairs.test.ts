import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Client, createClient } from '../../src/index.js';
import { configuration, discover, grpcResolver, lock, openSession, queue, register } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { recordWarnings } from '../support/warnings.js';

const ALWAYS = Number.POSITIVE_INFINITY;
let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const pass = (): Promise<void> => environment.clock.advance(60_000);

async function failWatches(condition: 'PermissionDenied' | 'AuthFailed' | 'Unhealthy'): Promise<void> {
  await environment.clock.advance(0);
  environment.etcd.faults.answer(condition, ALWAYS, { method: 'Watch' });
  environment.etcd.faults.endStreams();
  await pass();
}

function repair(): Promise<void> {
  environment.etcd.faults.heal();
  return pass();
}

it.each(['PermissionDenied', 'AuthFailed', 'Unhealthy'] as const)(
  'a configuration warns once of each outage with %s, and is current again afterwards',
  async (condition) => {
    const warnings = recordWarnings();
    const config = await configuration(client, 'web', { port: { default: 0 } });
    expect(config.isCurrent).toBe(true);
    for (const port of [1, 2]) {
      await failWatches(condition);
      await config.set('port', port);
      expect([config.isCurrent, warnings.length, new Set(warnings).size]).toEqual([false, port, port]);
      await repair();
      expect([config.isCurrent, config.get('port')]).toEqual([true, port]);
    }
    expect(warnings[0]).toMatch(/^KONTIKI_RETRYING.*web\//);
  },
);

it('retries are reported to an observer instead, become rarer, and end with close', async () => {
  const warnings = recordWarnings();
  const times: number[] = [];
  client.on('retry', () => void times.push(environment.clock.monotonic()));
  const config = await configuration(client, 'web', {});
  await failWatches('PermissionDenied');
  expect(times.at(-1)! - times.at(-4)!).toBeGreaterThan(10 * (times[3]! - times[0]!));
  await config.close();
  times.length = 0;
  await pass();
  await repair();
  expect([times, warnings, config.isCurrent]).toEqual([[], [], false]);
});

it('a replica and a list of instances recover from a refusal, unless they are asked to end and throw', async () => {
  const open = (options: { recover?: false }) =>
    Promise.all([client.replica({ prefix: 'api/' }, options), discover(client, 'api', options)]);
  const [recovering, ending] = [await open({}), await open({ recover: false })];
  await failWatches('PermissionDenied');
  await register(client, 'api', { address: 'a:1' });
  for (const copy of recovering) expect([copy.size, copy.isCurrent]).toEqual([0, false]);
  await repair();
  for (const copy of recovering) expect([copy.size, copy.isCurrent]).toEqual([1, true]);
  for (const copy of ending)
    expect(() => copy.values()).toThrow(expect.objectContaining({ code: 'PERMISSION_DENIED' }));
});

it('an instance that was registered with a final slash is also listed under the name without it', async () => {
  await register(client, 'api/', { address: 'a:1' });
  for (const name of ['api', 'api/']) {
    expect((await discover(client, name)).values()).toMatchObject([{ value: { address: 'a:1' } }]);
  }
});

it('a resolver omits and reports an address without a port', async () => {
  const errors: string[] = [];
  client.on('retry', ({ message }) => void errors.push(message));
  for (const address of ['[::1]:1', 'b']) await register(client, 'api', { address });
  let published: unknown;
  new (grpcResolver(client))({ path: 'api' }, ({ value }) => Boolean((published = value)), {});
  await pass();
  expect([published, errors]).toEqual([
    [{ addresses: [{ host: '::1', port: 1 }] }],
    [expect.stringContaining('instance b ')],
  ]);
});

it('a resolver survives a refused first read, and starts again after its channel was idle', async () => {
  let count: number | undefined;
  environment.etcd.faults.answer('PermissionDenied', 3, { method: 'Range' });
  const resolver = new (grpcResolver(client))({ path: 'api' }, ({ value }) => (count = value.length) > 0, {});
  await pass();
  resolver.destroy();
  await register(client, 'api', { address: 'a:1' });
  await pass();
  expect(count).toBe(0);
  resolver.updateResolution();
  await pass();
  expect(count).toBe(1);
});

it.each(['lock', 'queue item'])('a %s whose release is refused is released after the repair', async (kind) => {
  const warnings = recordWarnings();
  const session = await openSession(client);
  await queue(client, 'b').put('1');
  const acquire = (): Promise<AsyncDisposable> =>
    kind === 'lock' ? lock(client, 'a', { session, wait: 0 }) : queue(client, 'b').take({ session, wait: 0 });
  const held = await acquire();
  environment.etcd.faults.answer('PermissionDenied', ALWAYS, { method: 'Txn' });
  await environment.until(Promise.resolve(held[Symbol.asyncDispose]()));
  await pass();
  expect(warnings).toEqual([expect.stringContaining('cannot release')]);
  await repair();
  await acquire();
});

it('autoSync reports that it cannot read the members', async () => {
  const warnings = recordWarnings();
  const { clock, etcd } = environment;
  await using _ = createClient({ endpoints: 'memory', transport: etcd.connect, clock, autoSync: '10s' });
  etcd.faults.answer('PermissionDenied', ALWAYS, { method: 'MemberList' });
  await pass();
  expect(warnings).toEqual([expect.stringContaining('cannot update its endpoints')]);
});

it('a rejected password is sent rarely, and a new one at the next retry', async () => {
  const { clock, etcd } = environment;
  let [password, reads, logins] = ['old', 0, 0];
  const readPassword = (): string => {
    reads++;
    return password;
  };
  await client.auth.users.add('root', { password });
  await client.auth.users.grantRole('root', 'root');
  await client.auth.enable();
  await using app = createClient({
    ...{ endpoints: 'memory', transport: etcd.connect, clock },
    auth: { username: 'root', password: readPassword },
    observers: [({ path }) => void (path.endsWith('Authenticate') && logins++)],
  });
  const config = await configuration(app, 'web', {});
  await app.auth.users.setPassword('root', 'new');
  etcd.faults.endStreams();
  await clock.advance(3_600_000);
  expect(logins).toBeLessThan(reads / 5);
  for (const before = logins; logins === before;) await clock.advance(1_000);
  expect(config.isCurrent).toBe(false);
  password = 'new';
  await pass();
  expect(config.isCurrent).toBe(true);
});
