import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

it('a key with a ttl expires, unless it is put again without one', async () => {
  const client = environment.client();
  await client.put('a', '1', { ttl: '5s' });
  await client.put('b', '1', { ttl: '5s' });
  await client.put('b', '2');
  await environment.clock.advance(4_000);
  expect(await client.count({ prefix: '' })).toBe(2);
  await environment.clock.advance(3_000);
  expect((await client.list({ prefix: '' }).all()).kvs.map(({ key }) => key)).toEqual(['b']);
  expect(await client.leases.list()).toEqual([]);
});
