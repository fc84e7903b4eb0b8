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
    expect([await stored(), workers[1 - first]!.isListed, warnings.length]).toEqual([expect.anything(), true, first]);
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

  it('is not listed while its key has a foreign value', async () => {
    const warnings = recordWarnings();
    const registration = await register(client, 'api', INSTANCE);
    await client.put('api/a:1', 'other');
    await pass();
    expect([registration.isListed, warnings]).toEqual([false, [expect.stringContaining('delete that key')]]);
    await client.delete('api/a:1');
    await pass();
    expect(registration.isListed).toBe(true);
  });

  it.each([false, 0, null, '', undefined])('fails its check only by false: %s', async (result) => {
    const { isListed } = await register(client, 'api', INSTANCE, { check: async () => result });
    expect([isListed, (await stored()) !== undefined]).toEqual([result !== false, result !== false]);
  });

  it('warns of a check that hangs, replaces its lease meanwhile, and closes', async () => {
    const warnings = recordWarnings();
    let checks = 0;
    const registration = await register(client, 'api', INSTANCE, {
      check: () => ++checks === 1 || new Promise(() => {}),
    });
    await pass();
    expect(warnings).toEqual([expect.stringContaining('KONTIKI_CHECK_OVERDUE')]);
    await client.leases.revoke((await stored())!.lease!);
    await pass();
    expect([await stored(), checks]).toEqual([expect.anything(), 2]);
    await registration.close();
    expect(await stored()).toBeUndefined();
  });
});
