import { expect, it } from 'vitest';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { planDelete } from './delete.js';
import { planMove } from './move.js';
import { type Plan, transactionOf } from './plan.js';
import { planRestore } from './restore.js';
import { resumePlan, runPlan } from './run.js';
import { planUndo, readWrites, type Undo, type UndoPlan, type Write, writesOf } from './undo.js';

const pairs = (count: number, value = 'v'): [string, string][] =>
  Array.from({ length: count }, (_, i) => [`a/${1000 + i}`, value]);
const MOVE = { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'z/' } as const;
const CHOICES = { recreatesLeased: false, dropsEndedLeases: false };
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
  ['a move in several transactions', (store: MemoryStore) => planMove(store, MOVE)],
  [
    'a restore',
    (store: MemoryStore) =>
      planRestore(store, {
        selection: [{ folder: '' }],
        source: 2,
        deletesLater: true,
        recreatesLeased: true,
        dropsEndedLeases: false,
      }),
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
  const store = new MemoryStore().put(pairs(1));
  store.watch = async function* () {
    for (;;) yield { changes: batch };
  };
  await expect(readWrites(store, 2)).rejects.toMatchObject({
    code: 'transfer.undo.tooMany',
  });
});

it('counts a key that was made and deleted again as touched, also for a user who may read only single keys', async () => {
  const store = new MemoryStore().put(pairs(3));
  const writes = await written(store, await planDelete(store, [{ folder: 'a/' }]));
  store.put([['a/1001', 'theirs']]).delete('a/1001');
  const watch = store.watch.bind(store);
  store.watch = (range, first) => {
    if (range.end !== `${range.from}\0`) throw new Error('etcdserver: permission denied');
    return watch(range, first);
  };
  expect((await undo(store, writes)).changedSince).toEqual(['a/1001']);
  expect([...store.content.keys()]).toEqual(['a/1000', 'a/1002']);
});

it.each(['a/', 'z/'])('takes back both halves of a move from the history of %s, with its leases', async (folder) => {
  const store = new MemoryStore().put(pairs(2)).put([['a/lock', 'v']], '1');
  const before = store.content;
  await runPlan(store, await planMove(store, MOVE));
  await undo(store, await readWrites(store, store.revision, { folder }));
  expect([store.content, store.at().get('a/lock')!.lease]).toEqual([before, '1']);
});

it('deletes no created key if the user cannot see the whole revision', async () => {
  const store = new MemoryStore().put(pairs(1));
  await runPlan(store, await planMove(store, MOVE));
  const range = store.range.bind(store);
  store.range = (from, ...rest) =>
    from < 'z/' ? Promise.reject(new Error('permission denied')) : range(from, ...rest);
  expect(await undo(store, await readWrites(store, 3, { folder: 'z/' }))).toMatchObject({ count: 0, kept: ['z/1000'] });
});

it('keeps a moved value whose old name is taken, before the plan or after it', async () => {
  const store = new MemoryStore().put(pairs(3));
  const writes = await written(store, await planMove(store, MOVE));
  store.put([['a/1000', 'theirs']]);
  expect((await planUndo(store, { writes: await readWrites(store, 3), ...CHOICES })).kept).toEqual(['z/1000']);
  const plan = await planUndo(store, { writes, ...CHOICES });
  expect(plan.kept).toEqual(['z/1000']);
  const report = await resumePlan(store, await runPlan(store.put([['a/1001', 'theirs']]), plan), 'without');
  expect(report.changed.map(({ key, reason }) => `${key} ${reason}`)).toEqual(['z/1001 taken']);
  expect([...store.content.keys()].sort()).toEqual(['a/1000', 'a/1001', 'a/1002', 'z/1000', 'z/1001']);
});

it('keeps a created key until the deleted ones are back, whose edited value it may hold', async () => {
  const store = new MemoryStore().put([['a', 'v']]);
  const operations = [
    { type: 'delete', key: 'a' },
    { type: 'put', key: 'z', value: 'edited', lease: '' },
  ] as const;
  const writes = await readWrites(store, store.commit({ conditions: [], operations })!);
  const plan = await planUndo(store, { writes, ...CHOICES });
  const report = await resumePlan(store, await runPlan(store.put([['a', 'theirs']]), plan), 'without');
  expect(report.changed.map(({ key, reason }) => `${key} ${reason}`)).toEqual(['a added', 'z needed']);
  expect((await planUndo(store, { writes, ...CHOICES })).kept).toEqual(['z']);
});

it('does not bring back a moved key that was deleted since, and lists it', async () => {
  const store = new MemoryStore().put(pairs(3));
  await runPlan(store, await planMove(store, MOVE));
  store.delete('z/1001');
  expect((await undo(store, await readWrites(store, 3))).changedSince).toEqual(['a/1001']);
  expect([...store.content.keys()]).toEqual(['a/1000', 'a/1002']);
});

it('says that copies remain of a value that was moved out of sight, or to a key that stays', async () => {
  const store = new MemoryStore().put(pairs(1));
  const puts = ['y', 'z'].map((key) => ({ type: 'put', key, value: 'v', lease: '' }) as const);
  store.commit({ conditions: [], operations: [{ type: 'delete', key: 'a/1000' }, ...puts] });
  const copied = async (folder: string): Promise<readonly string[]> =>
    (await planUndo(store, { writes: await readWrites(store, 3, { folder, isFolderOnly: true }), ...CHOICES })).copied;
  expect([await copied(''), await copied('a/')]).toEqual([[], ['a/1000']]);
  store.put([['z', 'v']]);
  expect(await copied('')).toEqual(['a/1000']);
});

it('deletes no key if only a folder is asked for, and says that copies remain', async () => {
  const store = new MemoryStore().put([['f/old', 'v']]);
  await runPlan(
    store,
    await planMove(store, { kind: 'move', sources: [{ key: 'f/old' }], from: 'f/old', to: 'f/new' }),
  );
  const plan = await undo(store, await readWrites(store, 3, { folder: 'f/', isFolderOnly: true }));
  expect([plan.kept, plan.copied, store.content.size]).toEqual([['f/new'], ['f/old'], 2]);
});

it('moves keys back in smaller transactions if the server refuses one', async () => {
  const store = new MemoryStore().put(pairs(10));
  const before = store.content;
  const writes = await written(store, await planMove(store, MOVE));
  await undo(Object.assign(store, { maxTxnOps: 4 }), writes);
  expect(store.content).toEqual(before);
});

it('finishes an undo of a move that was interrupted', async () => {
  const store = new MemoryStore().put(pairs(2));
  const before = store.content;
  await runPlan(store, await planMove(store, MOVE));
  store.put([['a/1000', 'v']]);
  expect(await undo(store, await readWrites(store, 3))).toMatchObject({ changedSince: [], kept: [] });
  expect(store.content).toEqual(before);
});

it('refuses a revision of the future', async () => {
  await expect(readWrites(new MemoryStore(), 2)).rejects.toMatchObject({ code: 'transfer.undo.future' });
});

/** Deletes `count` keys, and plans the undo. `beforeWrite` gets the keys of each transaction that can write. */
async function plannedUndo(count: number, beforeWrite: (keys: string[]) => void = () => {}) {
  const store = new MemoryStore().put(pairs(count));
  const writes = await written(store, await planDelete(store, [{ folder: 'a/' }]));
  const plan = await planUndo(store, { writes, ...CHOICES });
  store.write = async (transaction) => {
    if (transaction.conditions.every(({ revision }) => revision >= 0))
      beforeWrite(transaction.operations.map(({ type, key }) => `${type} ${key}`));
    return store.commit(transaction);
  };
  return { store, writes, plan };
}

it.each(['a/1001', 'a/1299'])('never writes %s if others make and delete it after the plan', async (key) => {
  const sent: string[] = [];
  const churn = () => store.put([[key, 'theirs']]).delete(key);
  const { store, plan } = await plannedUndo(300, (keys) => {
    if (sent.length === 0 && key === 'a/1299') churn();
    sent.push(...keys);
  });
  if (key === 'a/1001') churn();
  const report = await resumePlan(store, await runPlan(store, plan), 'without');
  expect(report).toMatchObject({ done: 299, total: 300, changed: [{ key, reason: 'deleted' }] });
  expect([sent.length, sent.includes(`put ${key}`), store.content.size]).toEqual([299, false, 299]);
  expect((await resumePlan(store, report, 'with')).ending).toBe('complete');
  expect(store.content.size).toBe(300);
});

it('deletes a key again before its next write, if others make and delete it while its own is on the way', async () => {
  const sent: string[] = [];
  const { store, plan } = await plannedUndo(300, (keys) => {
    if (sent.push(keys[0]!) === 1) store.put([['a/1001', 'theirs']]).delete('a/1001');
  });
  const report = await resumePlan(store, await runPlan(store, plan), 'without');
  expect(sent.slice(0, 3)).toEqual(['put a/1000', 'delete a/1001', 'put a/1128']);
  expect(report).toMatchObject({ done: 299, changed: [{ key: 'a/1001', reason: 'deleted' }] });
});

it('lists such a key in the next run, if it is killed in between', async () => {
  const { store, writes, plan } = await plannedUndo(3);
  store.put([['a/1001', 'theirs']]).delete('a/1001');
  store.commit(transactionOf(plan.steps));
  expect(await planUndo(store, { writes, ...CHOICES })).toMatchObject({
    count: 0,
    changedSince: ['a/1001'],
    reappeared: ['a/1001'],
  });
});

it('writes its plan after a compaction, and says that it could not check the keys', async () => {
  const { store, plan } = await plannedUndo(3);
  store.compacted = store
    .put([['b', '1']])
    .put([['b', '2']])
    .put([['b', '3']]).revision;
  expect(await runPlan(store, plan)).toMatchObject({
    ending: 'complete',
    done: 3,
    changedSince: undefined,
    hasGap: true,
  });
});

it.each(['never', 'before the plan', 'after the plan'])(
  'keeps a value that was moved onto an existing key, if its old name is taken (%s)',
  async (when) => {
    const store = new MemoryStore().put([['current', 'old']]).put([['pending', 'v']]);
    const revision = store.commit({
      conditions: [],
      operations: [
        { type: 'delete', key: 'pending' },
        { type: 'put', key: 'current', value: 'v', lease: '' },
      ],
    })!;
    if (when === 'before the plan') store.put([['pending', 'theirs']]);
    const plan = await planUndo(store, { writes: await readWrites(store, revision), ...CHOICES });
    if (when === 'after the plan') store.put([['pending', 'theirs']]);
    await resumePlan(store, await runPlan(store, plan), 'without');
    const expected = when === 'never' ? { current: 'old', pending: 'v' } : { current: 'v', pending: 'theirs' };
    expect(Object.fromEntries(store.content)).toEqual(expected);
  },
);

it.each([
  ['a/1000', ['a/1000']],
  ['other', []],
])('lists the keys that were written again during the run, if others write %s', async (key, changedSince) => {
  const { store, plan } = await plannedUndo(300, ([first]) => {
    if (first === 'put a/1128') store.put([[key, 'theirs']]);
  });
  expect(await runPlan(store, plan)).toMatchObject({ ending: 'complete', changedSince });
});
