import { expect, it } from 'vitest';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport, planRestore } from './compare.js';
import { planDelete } from './delete.js';
import type { Plan } from './plan.js';
import { runPlan } from './run.js';
import { planUndo, readWrites, type Undo, type UndoPlan, type Write, writesOf } from './undo.js';

const pairs = (count: number, value = 'v'): [string, string][] =>
  Array.from({ length: count }, (_, i) => [`a/${1000 + i}`, value]);
const entries = (count: number) => pairs(count, 'new').map(([key, value]) => ({ key, value, line: 1 }));
const written = async (store: MemoryStore, plan: Plan): Promise<readonly Write[]> =>
  writesOf((await runPlan(store, plan)).doneSteps);

async function undo(store: MemoryStore, writes: readonly Write[], choices: Partial<Undo> = {}): Promise<UndoPlan> {
  const plan = await planUndo(store, { writes, recreatesLeased: false, dropsEndedLeases: false, ...choices });
  expect((await runPlan(store, plan)).ending).toBe('complete');
  return plan;
}

it.each([
  ['a delete of a folder', (store: MemoryStore) => planDelete(store, [{ folder: 'a/' }, { key: 'b' }])],
  ['a delete of all keys', (store: MemoryStore) => planDelete(store, [{ folder: '' }])],
  ['an import in several transactions', (store: MemoryStore) => planImport(store, entries(500))],
  [
    'a restore',
    (store: MemoryStore) =>
      planRestore(store, { selection: [{ folder: '' }], revision: 2, deletesLater: true, dropsEndedLeases: false }),
  ],
])('takes back %s', async (_, plan) => {
  const store = new MemoryStore().put([...pairs(10, 'old'), ['gone', 'v']]).put([...pairs(300), ['b', 'v']]);
  store.delete('gone');
  const before = store.content;
  const writes = await written(store, await plan(store));
  expect(store.content).not.toEqual(before);
  await undo(store, writes);
  expect(store.content).toEqual(before);
});

it('leaves the keys that have changed since, and lists them', async () => {
  const store = new MemoryStore().put([...pairs(3), ['b', 'v']]);
  const writes = [
    ...(await written(store, await planImport(store, entries(5)))),
    ...(await written(store, await planDelete(store, [{ key: 'b' }]))),
  ];
  store
    .put([
      ['a/1000', 'theirs'],
      ['a/1003', 'new'],
      ['b', 'theirs'],
    ])
    .delete('a/1001');
  expect((await undo(store, writes)).changedSince).toEqual(['a/1000', 'a/1001', 'a/1003', 'b']);
  expect(Object.fromEntries(store.content)).toEqual({
    'a/1000': 'theirs',
    'a/1002': 'v',
    'a/1003': 'new',
    b: 'theirs',
  });
});

it('does not take back what another client did in place of the action', async () => {
  const store = new MemoryStore().put(pairs(2));
  const plan = await planImport(store, entries(2));
  store.put([['a/1000', 'new']]);
  await undo(store, await written(store, plan));
  expect([...store.content.values()]).toEqual(['new', 'v']);
});

it('creates keys that had a lease only on request', async () => {
  const store = new MemoryStore().put([['a/lock', 'v']], '1').put([['a/session', 'v']], '2');
  const writes = await written(store, await planDelete(store, [{ folder: 'a/' }]));
  store.revoke('2');
  expect(await undo(store, writes)).toMatchObject({ count: 0, leased: ['a/lock'], expired: ['a/session'] });
  await undo(store, writes, { recreatesLeased: true, dropsEndedLeases: true });
  expect([...store.at().values()].map(({ lease }) => lease)).toEqual(['1', '']);
});

it('is prevented by a compaction, unless the action has only created keys', async () => {
  const store = new MemoryStore().put([['b', 'v']]);
  const deleted = await written(store, await planDelete(store, [{ key: 'b' }]));
  const created = await written(store, await planImport(store, entries(2)));
  store.compacted = store.revision;
  await expect(undo(store, deleted)).rejects.toMatchObject({ code: 'transfer.undo.compacted' });
  expect((await undo(store, created)).count).toBe(2);
});

it('does not guess what a delete without a response has deleted', async () => {
  const store = new MemoryStore().put(pairs(2));
  store.write = async (transaction) => Promise.reject(new Error(`timeout at ${store.commit(transaction)}`));
  const writes = await written(store, await planDelete(store, [{ folder: 'a/' }]));
  await expect(undo(store, writes)).rejects.toMatchObject({ code: 'transfer.undo.unknown' });
});

it('says that a revision is too large', async () => {
  const batch = pairs(1000).map(([key]) => ({ key, revision: 2, kind: 'deleted' as const, size: 0, start: '' }));
  async function* endless() {
    for (;;) yield batch;
  }
  await expect(readWrites(endless, { from: '', end: '\0' }, 2)).rejects.toMatchObject({
    code: 'transfer.undo.tooMany',
  });
});
