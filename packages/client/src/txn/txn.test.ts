import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';
import type { Client } from '../client.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const put = (key: string) => () => [client.op.put(key, '1')];
const guard = () => [client.when.exists('guard')];

it('a transaction is not sent without its first part, if that result was dropped', async () => {
  const start = client.txn();
  expect(() => start.if(() => [false as never])).toThrow('a condition');
  start.if(guard);
  for (const use of [() => start.then(put('a')), () => start.else(put('a')), () => client.op.txn(start)]) {
    expect(use).toThrow('can be used once');
  }
  await expect(start.commit()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
});

it('a common part stays usable after an invalid, a dropped and an overtaken transaction', async () => {
  await client.put('guard', '1');
  const common = client.txn().if(guard);
  expect(() => common.if(guard).then((t) => [t.put('a', 1 as never)])).toThrow('must be a string');
  const [_dropped, slow, fast] = ['a', 'b', 'c'].map((key) => common.then(put(key)));
  for (const txn of [fast!, slow!, common.then(put('d'))]) expect((await txn.commit()).succeeded).toBe(true);
});

it('a common part serves several transactions, and a transaction can be sent again', async () => {
  await client.put('guard', '1');
  const common = client.txn().if(guard);
  await common.then(put('a')).commit();
  await common.if(guard).then(put('b')).commit();
  const prepared = ['c', 'd', 'e'].map((key) => common.then(put(key)));
  await Promise.all([...prepared, ...prepared].map((txn) => txn.commit()));
  await common.then((t) => [t.txn(common.then(put('f')))]).commit();
  await common.commit();
  expect(await client.count({ prefix: '' })).toBe(7);
});
