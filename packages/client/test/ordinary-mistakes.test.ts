import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, json } from '../src/index.js';
import {
  configuration,
  election,
  lock,
  openSession,
  queue,
  readLock,
  register,
  schedule,
  semaphore,
} from '../src/recipes/index.js';
import { TestEnvironment } from './support/environment.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const refusal = (text: string, code = 'INVALID_ARGUMENT') => ({ code, message: expect.stringContaining(text) });

it('a password is not empty, and a user has none only if the option is absent', async () => {
  const { users } = client.auth;
  for (const password of ['', undefined]) {
    await expect(users.add('ada', { password })).rejects.toMatchObject(refusal('omit the option'));
  }
  expect(await users.list()).toEqual([]);
  await users.add('service');
  await users.add('ada', { password: 'secret' });
  await expect(users.setPassword('ada', '')).rejects.toMatchObject(refusal('at least one character'));
});

it('json() refuses built-in objects that would become {}', async () => {
  const store = client.store({ value: json() });
  const lost = [new URLSearchParams('a=1'), new Map([[1, 2]]).values(), [1].keys(), new Headers({ a: '1' })];
  for (const part of [...lost, (function* () {})(), new WeakRef(lost)]) {
    await expect(store.put('a', { part })).rejects.toMatchObject(refusal('does not preserve part', 'INVALID_VALUE'));
  }
  await store.put('a', [{}, Object.create(null), new (class Empty {})(), Object(1), new URL('a:b')]);
  expect((await store.get('a'))?.value).toEqual([{}, {}, {}, 1, 'a:b']);
});

it('a replica does not answer for keys outside its range', async () => {
  const space = client.namespace('app/');
  for (const [range, inside, outside] of [
    [{ prefix: 'b/' }, ['b/', 'b/é'], ['b', 'b0', 'app/b/x']],
    [{ start: 'b', end: 'd' }, ['b', 'cz'], ['a', 'd']],
    [{ start: 'b' }, ['b', 'é'], ['a']],
  ] as const) {
    for (const keys of [client, space]) {
      await using copy = await keys.replica(range);
      for (const key of inside) expect([copy.get(key), copy.has(key)]).toEqual([undefined, false]);
      for (const key of outside) {
        expect(() => copy.get(key)).toThrow('outside the range');
        expect(() => copy.has(key)).toThrow('outside the range');
      }
    }
  }
});

it.each([
  [null, 0],
  [0, 0],
  ['', 0],
  [new Response('', { status: 500 }), 0],
  [new Response(''), 1],
  [undefined, 1],
  ['PONG', 1],
  [new Error('down'), 0],
  [() => false, 0],
])('a health check that returns %o lists %i instances', async (result, count) => {
  await using _listed = await register(client, 'users', { address: 'a:1' }, { check: async () => result });
  expect(await client.count({ prefix: 'users/' })).toBe(count);
});

it('isHeld is a boolean, and guard the condition', async () => {
  const jobs = queue(client, 'jobs');
  await jobs.put('1');
  for (const held of [await lock(client, 'a'), await election(client, 'b').campaign('me'), await jobs.take()]) {
    const write = async () =>
      (
        await client
          .txn()
          .if(() => [held.guard])
          .commit()
      ).succeeded;
    expect(() => client.txn().if(() => [held.isHeld as never])).toThrow('pass held.guard');
    expect([held.isHeld, await write()]).toEqual([true, true]);
    await held[Symbol.asyncDispose]();
    expect([held.isHeld, await write()]).toEqual([false, false]);
  }
});

it('a transaction refuses a condition that an occurrence does not have', async () => {
  const timetable = { nextRun: (after: Date) => new Date(after.getTime() - (after.getTime() % 1_000) + 1_000) };
  const run = schedule(client, 'a', timetable, async (occurrence) => {
    await client
      .txn()
      .if(() => [Object(occurrence).isLatest])
      .commit();
  });
  await expect(environment.until(run)).rejects.toMatchObject(refusal('a condition'));
});

it('nested names are independent, unless they have the keys of a read-write lock', async () => {
  for (const name of ['jobs/high', 'jobs/items', 'jobs/', 'jobs']) {
    await lock(client, name, { wait: 0 });
    await expect(queue(client, name).take({ wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await queue(client, name).put(name);
  }
  await lock(client, 'db/read', { wait: 0 });
  await election(client, 'db/write').campaign('me', { wait: 0 });
  await expect(readLock(client, 'db', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
});

it('a semaphore keeps to the smallest limit of its holders', async () => {
  const strict = await semaphore(client, 'a', { permits: 2 });
  await semaphore(client, 'a', { permits: 5 });
  await expect(semaphore(client, 'a', { permits: 5, wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  const waiting = [1, 2, 3].map(() => semaphore(client, 'a', { permits: 5 }));
  await environment.clock.advance(10);
  await strict.release();
  await Promise.all(waiting);
});

it('a default is not NaN', async () => {
  await expect(configuration(client, 'app', { a: { default: Number.NaN } })).rejects.toMatchObject(refusal('NaN'));
});

it.each(['cat.png', 'annulled.png'])('json() refuses an error, also beside the text %s', async (file) => {
  const error = Object.assign(new Error('lost'), { code: 'EIO' });
  await expect(client.store({ value: json() }).put('a', { file, error })).rejects.toThrow('preserve error (Error)');
});

it('a delete whose end is undefined does not run to the last key', async () => {
  await client.put('z', '1');
  const range = { start: 'a', end: undefined } as never;
  await expect(client.delete(range)).rejects.toMatchObject(refusal('pass only { start }'));
  expect(() => client.op.delete(range)).toThrow('pass only { start }');
  expect((await client.delete({ start: 'a' })).deleted).toBe(1);
});

it('numbers are not ordered as text', () => {
  const value = client.store({ value: json<number>() }).when.value('a');
  expect(() => value.gt(9)).toThrow('update or stm');
  expect(() => value.lt(9)).toThrow('update or stm');
  value.eq(9);
  const padded = { encode: (n: number) => `${n}`.padStart(3, '0'), decode: () => 0 };
  for (const n of [99, 100]) client.store({ value: padded }).when.value('a').gt(n);
});

describe('an error names the mistake', () => {
  const validate = (value: unknown) =>
    Object.hasOwn(Object(value), 'a') ? { value } : { issues: [{ message: 'no a' }] };
  /** Like a schema of zod, it has the methods of a codec. */
  const schema = {
    '~standard': { version: 1, vendor: 'test', validate },
    encode: (value: unknown) => value,
    decode: (): never => {
      throw new TypeError('expected an object');
    },
  };

  it('in an element of an array', () => {
    expect(() => client.txn().if((t) => [t.exists('a'), false as never])).toThrow(
      /^element 1 of what `if` is given must be a condition .*, not false\. /,
    );
    expect(() => client.txn().then(() => [Promise.resolve() as never])).toThrow(
      /not a promise.*outside the transaction/,
    );
  });

  it('of a missing await', async () => {
    const [lease, session] = [client.lease({ ttl: '10s' }), openSession(client)];
    const value = Promise.resolve({ a: 1 }) as never;
    for (const call of [
      () => client.put('a', '1', { lease: lease as never }),
      () => lock(client, 'a', { session: session as never }),
      () => client.put('a', value),
      () => client.store({ value: json() }).put('a', { value }),
      () => client.store({ value: json(schema as never) }).put('a', value),
      () => queue(client, 'jobs', json()).put(value),
    ]) {
      await expect(call()).rejects.toThrow(/await it first/i);
    }
    await Promise.all([lease, session]);
  });

  it('of a schema in place of a codec', async () => {
    const store = client.store<unknown>({ value: schema as never });
    await client.put('a', '{"a":1}');
    await expect(store.put('a', { a: 1 })).rejects.toThrow('json(schema)');
    await expect(store.get('a')).rejects.toThrow('json(schema)');
    expect(() => client.store({ value: { '~standard': schema['~standard'] } as never })).toThrow('json(schema)');
  });
});
