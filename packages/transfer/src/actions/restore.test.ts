import { expect, it } from 'vitest';
import { MemoryStore } from '../testing/memory-store.js';
import { planRestore } from './restore.js';
import { runPlan } from './run.js';

const RESTORE = { selection: [{ folder: '' }], deletesLater: true, recreatesLeased: false, dropsEndedLeases: false };

it.each(['history', 'saved keys'])('writes %s in the order of creation, and takes no released lock', async (from) => {
  const store = new MemoryStore()
    .put([['owner', 'v']])
    .put([['child', 'v']])
    .put([['lock', '']], '1');
  const source = from === 'history' ? store.revision : [...store.at().values()].reverse();
  for (const key of store.content.keys()) store.delete(key);
  const plan = await planRestore(store.put([['a later one', 'v']]), { ...RESTORE, source });
  expect([plan.steps.map(({ key }) => key), plan.leased]).toEqual([['owner', 'child', 'a later one'], ['lock']]);
});

it('restores a value near the request limit, and is not held up by one that cannot fit', async () => {
  const store = Object.assign(new MemoryStore(), { maxRequestBytes: 1000 });
  store.stated = { ...store.stated, maxRequestBytes: 1000 };
  store.put(Object.entries({ full: 'x'.repeat(986), near: 'x'.repeat(950), small: 'x' }));
  for (const key of store.content.keys()) store.delete(key);
  const plan = await planRestore(store, { ...RESTORE, source: 2 });
  await runPlan(store, plan);
  expect([plan.tooLarge, [...store.content.keys()]]).toEqual([['full'], ['near', 'small']]);
});

it('keeps the whole value that it overwrites, for the preview', async () => {
  const store = new MemoryStore().put([['k', 'old']]).put([['k', 'x'.repeat(10_000)]]);
  expect((await planRestore(store, { ...RESTORE, source: 2 })).changes[0]!.before!.value).toHaveLength(10_000);
});
