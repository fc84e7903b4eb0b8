import { expect, it } from 'vitest';
import { checkPrefixQuotas } from './prefix-quotas.js';
import { isRefusal } from './refusals.js';

const FULL = [{ prefix: 'a/', keys: 3, maxKeys: 2, bytes: 100, maxBytes: 100 }];
const move = (from: string, key: string) => ({ key, value: 'x', source: { key: from, isRemoved: true } });

it('accepts plans that do not grow a full prefix', () => {
  const writes = [{ key: 'a/1', value: 'x', before: { length: 1 } }, move('a/2', 'a/3'), { key: 'b/1', value: 'x' }];
  expect(() => checkPrefixQuotas(writes, FULL)).not.toThrow();
});

it('names the limit that a plan needs', () => {
  expect(() => checkPrefixQuotas([move('b/1', 'a/1')], FULL)).toThrow('--max-keys to at least 4');
  expect(() => checkPrefixQuotas([{ key: 'a/1', value: 'xx', before: { length: 1 } }], FULL)).toThrow(
    '--max-bytes to at least 101',
  );
});

it('a write that a quota has refused is known to have no effect', () => {
  expect(isRefusal('rpc error: code = FailedPrecondition desc = prefix quota exceeded: "a/" is limited')).toBe(true);
});
