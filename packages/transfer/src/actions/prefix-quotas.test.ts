import { expect, it } from 'vitest';
import { isRefusal } from '../refusals.js';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { planMove } from './move.js';
import { checkPrefixQuotas, orderForRoom } from './prefix-quotas.js';
import { runPlan } from './run.js';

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

it('frees room first, and refuses writes that would fail half way', () => {
  const create = { key: 'a/0', value: 'x' };
  const deletes = ['a/1', 'a/2'].map((key) => ({ key, value: undefined, before: { length: 1 } }));
  expect(orderForRoom([create, ...deletes], FULL)).toEqual([...deletes, create]);
  expect(() => orderForRoom([create, deletes[0]!], FULL)).toThrow('--max-keys to at least 3');
});

it.each([{ maxWrites: 10 }, { maxWriteBytes: 1000 }])('sizes transactions by the rate %o', async (rate) => {
  const store = new MemoryStore();
  store.stated = {
    ...store.stated,
    prefixQuotas: [{ prefix: 'a/', keys: 0, bytes: 0, maxKeys: 0, maxBytes: 0, ...rate }],
  };
  const plan = (prefix: string, length: number) =>
    planImport(
      store,
      Array.from({ length }, (_, line) => ({ key: `${prefix}${line}`, value: 'x'.repeat(96), line })),
    );
  expect((await plan('a/', 15)).transactions).toBe(1);
  expect((await plan('b/', 60)).transactions).toBe(1);
  expect(await runPlan(store, await plan('a/', 60))).toMatchObject({ ending: 'complete', done: 60 });
  for (let revision = 2; revision <= store.revision; revision++)
    expect(store.at(revision).size - store.at(revision - 1).size).toBeLessThanOrEqual(10);
  const intoItself = await planMove(store, { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'a/old/' });
  expect(intoItself.transactions).toBe(1);
});
