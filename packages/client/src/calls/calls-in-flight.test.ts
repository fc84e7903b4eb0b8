import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
  environment.etcd.faults.delay(100);
});
afterEach(() => environment.close());

it('drain completes an operation of several calls, and closes the client', async () => {
  const client = environment.client();
  const both = Promise.all([client.put('a', '1', { ttl: '1h' }), client.drain()]);
  expect(await environment.until(both)).toMatchObject([{ revision: 2 }, true]);
  expect(client.status).toBe('closed');
});

it('drain stops a steady writer between two writes', async () => {
  const client = environment.client();
  let writes = 0;
  const write = async (): Promise<void> => {
    for (; ; writes++) await client.put('a', '1');
  };
  const both = Promise.all([write().catch(({ code }) => code), client.drain()]);
  expect(await environment.until(both)).toEqual(['CLOSED', true]);
  expect((await environment.until(environment.client().get('a')))?.version).toBe(writes);
});

it('drain gives up after its timeout', async () => {
  const client = environment.client();
  const both = Promise.all([client.get('a').catch(({ code }) => code), client.drain({ timeout: 20 })]);
  expect(await environment.until(both)).toEqual(['CLOSED', false]);
});

it('drain of an idle client does not wait for fake timers', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(await environment.client().drain()).toBe(true);
});
