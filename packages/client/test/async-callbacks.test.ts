import { afterEach, beforeEach, expect, it } from 'vitest';
import { createClient } from '../src/index.js';
import { TestEnvironment } from './support/environment.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

it('an async index is an error instead of an index that finds nothing', async () => {
  const client = environment.client();
  await client.put('a', '1');
  // @ts-expect-error an index is synchronous
  const replica = client.replica({ prefix: '' }, { indexes: { size: async ({ value }) => value.length } });
  await expect(replica).rejects.toThrow('the index size must be synchronous');
});

it('an async observer sees the start of calls, and causes no uncaught exception', async () => {
  const { etcd, clock } = environment;
  let calls = 0;
  await using client = createClient({
    endpoints: 'a',
    transport: etcd.connect,
    clock,
    // @ts-expect-error an observer is synchronous
    observers: [async () => calls++],
  });
  await client.put('a', '1');
  expect(calls).toBe(1);
});
