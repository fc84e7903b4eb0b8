import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Client, json } from '../src/index.js';
import {
  barrier,
  discover,
  lock,
  queue,
  readLock,
  register,
  semaphore,
  stm,
  whileLeader,
  withLock,
  writeLock,
} from '../src/recipes/index.js';
import { TestEnvironment } from './support/environment.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

it('recipes delete keys with a final slash', async () => {
  await barrier(client, 'gate/').hold();
  await barrier(client, 'gate/').release();
  await client.put('folder/', '');
  await stm(client, (tx) => tx.delete('folder/'));
  expect(await client.count({ prefix: '' })).toBe(0);
});

it('a key-value does not pass for its value', async () => {
  const store = client.store({ value: json() });
  await store.put('a', { n: 1 });
  const kv = (await store.get('a'))!;
  for (const convert of [String, Number]) expect(() => convert(kv)).toThrow('.value');
  for (const value of [kv, { ...kv, more: 1 }]) await expect(store.put('a', value)).rejects.toThrow('...kv.value');
  await expect(client.put('a', kv as never)).rejects.toThrow('pass its .value');
  await store.put('b', { kv });
  await store.put('c', JSON.parse(JSON.stringify(kv)));
});

it('the values and entries of a replica are arrays', async () => {
  await using _listed = await register(client, 'users', { address: 'a:1' });
  await using users = await discover(client, 'users');
  expect([users.values().length, users.values()[0]?.value.address, users.entries()[0]?.[0]]).toEqual([1, 'a:1', 'a:1']);
});

it('a watch does not guess what revision 0 means', () => {
  expect(() => client.watch('a', { from: 0 })).toThrow('Pass 1 for the whole history');
});

it('a watch that a loop has ended refuses another loop, and one that was closed just ends it', async () => {
  await client.put('a', '1');
  await client.put('a', '2');
  const watch = client.watch('a', { from: 1 });
  const first = async (events: typeof watch) => {
    for await (const event of events) return event.type === 'put' && event.kv.value;
    return undefined;
  };
  await first(watch);
  await expect(first(watch)).rejects.toThrow('from: watch.revision + 1');
  expect(await first(client.watch('a', { from: watch.revision + 1 }))).toBe('2');

  const failed = client.watch('a', { signal: AbortSignal.abort() });
  await expect(first(failed)).rejects.toMatchObject({ code: 'CANCELED' });
  await expect(first(failed)).rejects.toMatchObject({ code: 'CLOSED' });
  const closed = client.watch('a');
  await closed.close();
  expect(await first(closed)).toBeUndefined();
});

it('the callbacks of whileLeader and withLock cannot be confused', async () => {
  const named = await whileLeader(client, 'a', (signal, leadership) => {
    const given = signal as unknown as typeof leadership;
    return [given.signal === signal, given.fencingToken === leadership.fencingToken, given.isHeld];
  });
  expect(named).toEqual([true, true, true]);
  await expect(withLock(client, 'b', (held) => (held as unknown as AbortSignal).aborted)).rejects.toThrow('{ signal }');
});

it('all kinds of locks of one name exclude each other', async () => {
  const kinds = {
    lock: () => lock(client, 'a', { wait: 0 }),
    read: () => readLock(client, 'a', { wait: 0 }),
    write: () => writeLock(client, 'a', { wait: 0 }),
    permit: () => semaphore(client, 'a', { permits: 2, wait: 0 }),
  };
  const shared: string[] = [];
  for (const [first, hold] of Object.entries(kinds)) {
    await using _held = await hold();
    for (const [second, acquire] of Object.entries(kinds)) {
      const held = await acquire().catch(({ code }) => void expect(code).toBe('DEADLINE_EXCEEDED'));
      if (held !== undefined) shared.push(`${first} ${second}`);
      await held?.release();
    }
  }
  expect(shared).toEqual(['read read', 'permit permit']);

  const writing = await writeLock(client, 'a');
  const waiting = semaphore(client, 'a', { permits: 2 });
  await environment.clock.advance(10);
  await writing.release();
  await waiting;
});

it('errors name the argument that is missing', async () => {
  await expect(queue(client, 'jobs').put({} as never)).rejects.toThrow('queue(client, name, json())');
  await expect(client.update('a', '1', undefined as never)).rejects.toThrow('ifModRevision');
});
