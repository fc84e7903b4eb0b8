import { noopLogger } from '@kontiki/std';
import { expect, it } from 'vitest';
import { type Lookup, OwnAddress } from './own-address.js';

const NAMES: Readonly<Record<string, readonly string[]>> = { both: ['192.0.2.1', '127.0.0.1'], other: ['192.0.2.1'] };
const lookup: Lookup = async (host) =>
  NAMES[host]?.map((address) => ({ address, family: 4 })) ?? Promise.reject(new Error('ENOTFOUND'));

async function check(own: string, ...addresses: readonly string[]): Promise<void> {
  const endpoints = addresses.map((address) => ({ address, secure: false, priority: 0 }));
  await (await OwnAddress.of(own, lookup)).checkEndpoints(endpoints, noopLogger);
}

it.each([
  ['127.0.0.1:1', 'both:1'],
  ['both:1', '127.0.0.1:1'],
  ['127.0.0.1:1', '[::ffff:127.0.0.1]:1'],
  ['127.0.0.1:1', '0.0.0.0:1'],
  ['[::1]:1', '[0:0::1]:1'],
  ['0.0.0.0:1', '127.0.0.2:1'],
  ['[::]:1', '127.0.0.1:1'],
  [':1', '[::1]:1'],
])('a proxy at %s is reached by %s', async (own, endpoint) => {
  await expect(check(own, 'other:2', endpoint)).rejects.toThrow('would forward to itself');
});

it.each([
  ['127.0.0.1:1', '127.0.0.1:2'],
  ['127.0.0.1:1', '127.0.0.2:1'],
  ['0.0.0.0:1', '198.51.100.77:1'],
])('a proxy at %s is not reached by %s', async (own, endpoint) => {
  await expect(check(own, endpoint)).resolves.toBeUndefined();
});

it('an unknown name prevents the start only if no other one is known', async () => {
  await check('127.0.0.1:1', 'unknown:2', 'other:2');
  await expect(check('127.0.0.1:1', 'unknown:2')).rejects.toThrow('failed to resolve endpoint host: unknown:2');
  await expect(check('unknown:1', 'other:2')).rejects.toThrow('failed to resolve listen host');
});
