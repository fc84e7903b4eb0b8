/* Cases that depend on the order of single steps. kontikictl's table of events has every recipe, on a cluster. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Client } from '../../src/index.js';
import { lock, openSession, queue, register, whileLeader, withLock } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { recordWarnings } from '../support/warnings.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const pass = (): Promise<void> => environment.clock.advance(20_000);
/** Returns before any timer has fired. */
const block = (): void => void environment.clock.stall(60_000);
const LOST = { code: 'LEASE_LOST' };
const INSTANCE = { address: 'a:1' };

describe.each<[string, () => unknown]>([
  ['blocks past the TTL', block],
  ['loses its key', () => client.delete({ prefix: 'a/' })],
])('a callback that %s just before it ends', (_, lose) => {
  it('fails withLock', async () => {
    await expect(withLock(client, 'a', lose)).rejects.toMatchObject(LOST);
  });

  it('is run again by whileLeader, with a warning', async () => {
    const warnings = recordWarnings();
    let runs = 0;
    const result = whileLeader(client, 'a', () => (++runs === 1 ? lose() : 'second'));
    await vi.waitUntil(() => runs > 0);
    expect(await environment.until(result)).toBe('second');
    expect(warnings).toEqual([expect.stringContaining('longer than the event loop is blocked')]);
  });
});

it('a TTL that is longer than the block keeps the leadership', async () => {
  await whileLeader(client, 'a', block, { ttl: '2m' });
});

it('withLock succeeds if an outage begins within its lease', async () => {
  const body = (): void => environment.etcd.faults.answer('NoLeader', Number.POSITIVE_INFINITY);
  await environment.until(withLock(client, 'a', body));
});

it('nothing counts as held directly after a block', async () => {
  await queue(client, 'q').put('1');
  const held = [
    await client.lease({ ttl: '5s' }),
    await openSession(client),
    await lock(client, 'a'),
    await queue(client, 'q').take(),
  ];
  const registration = await register(client, 'api', INSTANCE);
  block();
  expect([...held.map(({ signal }) => !signal.aborted), registration.isListed]).not.toContain(true);
});

it('a deleted lock ends its own lease, but not a shared one', async () => {
  const session = await openSession(client);
  const locks = [await lock(client, 'a/1'), await lock(client, 'a/2', { session })];
  await client.compact((await client.delete({ prefix: 'a/' })).revision);
  await pass();
  expect(locks.map(({ signal }) => signal.reason)).toMatchObject([LOST, LOST]);
  expect(await client.leases.list()).toEqual([session.lease.id]);
});

it('an item is not done by an unanswered request after its claim was deleted', async () => {
  await queue(client, 'q').put('1');
  const item = await queue(client, 'q').take();
  await client.delete({ prefix: 'q/taken/' });
  environment.etcd.faults.loseAnswers(1);
  await expect(environment.until(item.done())).rejects.toMatchObject(LOST);
});

describe.each(['its own', 'a shared'])('an item that was taken with %s session', (kind) => {
  async function take() {
    await queue(client, 'q').put('old');
    const { kvs } = await client.list({ prefix: 'q/items/' }).all();
    const item = await queue(client, 'q').take(kind === 'a shared' ? { session: await openSession(client) } : {});
    return { item, key: kvs[0]!.key, done: () => environment.until(item.done([client.op.put('result', '1')])) };
  }

  it.each([0, 1])('is not done after an edit, and is taken again, with %i lost responses', async (lost) => {
    const { item, key, done } = await take();
    await client.put(key, 'new');
    if (lost > 0) environment.etcd.faults.loseAnswers(lost);
    await expect(done()).rejects.toMatchObject({ ...LOST, message: expect.stringContaining('was changed') });
    expect([await client.get('result'), item.signal.reason]).toMatchObject([undefined, LOST]);
    const again = await queue(client, 'q').take({ wait: 0 });
    await again.done();
    expect([again.value, await queue(client, 'q').size()]).toEqual(['new', 0]);
  });

  it('is not done after it was deleted without its claim, and leaves no key', async () => {
    const { item, key, done } = await take();
    await client.delete(key);
    await pass();
    await expect(done()).rejects.toMatchObject({ ...LOST, message: expect.stringContaining('was deleted') });
    expect(item.signal.reason).toMatchObject(LOST);
    expect((await client.list({ prefix: '' }).all()).kvs).toEqual([]);
  });
});

describe('a registration', () => {
  const stored = () => client.get('api/a:1');

  it.each([0, 1])('of two workers lasts until both have stopped, number %i first', async (first) => {
    const warnings = recordWarnings();
    const workers = [await register(client, 'api', INSTANCE), await register(environment.client(), 'api', INSTANCE)];
    const before = await stored();
    await pass();
    expect([await stored(), ...workers.map(({ isListed }) => isListed)]).toEqual([before, true, true]);
    await workers[first]!.close();
    await pass();
    expect([await stored(), workers[1 - first]!.isListed, warnings.length]).toEqual([expect.anything(), true, 0]);
    await workers[1 - first]!.close();
    await pass();
    expect(await stored()).toBeUndefined();
  });

  it('that becomes unhealthy leaves the key of another worker', async () => {
    let isWell = true;
    const sick = await register(client, 'api', INSTANCE, { check: () => isWell });
    await register(client, 'api', { ...INSTANCE, metadata: 'newer' });
    const before = await stored();
    isWell = false;
    await pass();
    expect([await stored(), sick.isListed, before?.value]).toEqual([before, false, expect.stringContaining('newer')]);
  });

  it('lists the instance again after its key got a foreign value', async () => {
    const registration = await register(client, 'api', INSTANCE);
    const { value, lease } = (await stored())!;
    await client.put('api/a:1', 'other', { lease: await client.lease({ ttl: '1m' }) });
    await pass();
    expect([registration.isListed, await stored()]).toMatchObject([true, { value, lease, version: 3 }]);
  });

  it('refuses metadata that cannot be stored, and is not affected by a later change of it', async () => {
    const unhealthy = register(client, 'api', { ...INSTANCE, metadata: 1n }, { check: () => false });
    await expect(unhealthy).rejects.toMatchObject({ code: 'INVALID_VALUE' });
    const metadata: { load: unknown } = { load: 1 };
    await register(client, 'api', { ...INSTANCE, metadata });
    metadata.load = 1n;
    await client.delete('api/a:1');
    await pass();
    expect((await stored())?.value).toContain('"load":1');
  });

  it.each([
    ['the same value', '{"Op":0,"Addr":"a:1","Metadata":null}', true],
    ['edited metadata', '{"Op":0,"Addr":"a:1","Metadata":7}', true],
    ['an invalid value', 'other', false],
  ])('attaches its lease again after a put without one: %s', async (_, value, isKept) => {
    const warnings = recordWarnings();
    const registration = await register(client, 'api', INSTANCE);
    const before = (await stored())!;
    await client.put('api/a:1', value);
    await pass();
    expect(await stored()).toMatchObject({ lease: before.lease, value: isKept ? value : before.value, version: 3 });
    expect([registration.isListed, warnings]).toEqual([true, []]);
    await registration.close();
    expect(await stored()).toBeUndefined();
  });

  it('that is unhealthy deletes its key after a put without a lease', async () => {
    const warnings = recordWarnings();
    await register(client, 'api', INSTANCE, { check: () => false });
    await client.put('api/a:1', '{"Addr":"a:1"}');
    await pass();
    expect([await stored(), warnings]).toEqual([undefined, []]);
  });

  it('warns of the first error that its check throws', async () => {
    const warnings = recordWarnings();
    let checks = 0;
    await register(client, 'api', INSTANCE, { check: () => ++checks > 1 && Promise.reject(new Error(`no ${checks}`)) });
    await pass();
    expect([checks > 2, warnings]).toEqual([true, [expect.stringMatching(/^KONTIKI_CHECK_FAILED.*api\/a:1.*no 2/)]]);
  });

  it.each([false, 0, null, '', undefined])(
    'fails its check by every falsy result except undefined: %s',
    async (result) => {
      const { isListed } = await register(client, 'api', INSTANCE, { check: async () => result });
      expect([isListed, (await stored()) !== undefined]).toEqual([result === undefined, result === undefined]);
    },
  );

  it('is not listed while its check hangs, and is listed again when a later one passes', async () => {
    const warnings = recordWarnings();
    let isHanging = false;
    const late: ((isHealthy: boolean) => void)[] = [];
    const check = (): unknown => !isHanging || new Promise((resolve) => late.push(resolve));
    const registration = await register(client, 'api', INSTANCE, { check });
    isHanging = true;
    await pass();
    expect([await stored(), warnings]).toEqual([
      undefined,
      [expect.stringMatching(/^KONTIKI_CHECK_FAILED.*no result/)],
    ]);
    isHanging = false;
    await pass();
    for (const resolve of late) resolve(false);
    await environment.clock.advance(0);
    expect([await stored(), registration.isListed]).toEqual([expect.anything(), true]);
    isHanging = true;
    await environment.clock.advance(5_000);
    await registration.close();
    expect(await stored()).toBeUndefined();
  });
});
