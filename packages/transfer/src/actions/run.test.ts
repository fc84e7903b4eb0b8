import { describe, expect, it } from 'vitest';
import { exportKeys } from '../export.js';
import { isRefusal } from '../refusals.js';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { planDelete } from './delete.js';
import { type Move, planMove } from './move.js';
import { planRestore } from './restore.js';
import { type Report, resumePlan, runPlan } from './run.js';
import { selectedStore } from './selection.js';

const filled = (count: number): MemoryStore =>
  new MemoryStore().put(Array.from({ length: count }, (_, i) => [`a/${1000 + i}`, 'v']));
const rename: Move = { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'b/' };
const changedOf = ({ changed }: Report): string[] => changed.map(({ key, reason }) => `${key} ${reason}`);

/** Another client writes the key just before each transaction, as long as it exists. */
function keepBusy(store: MemoryStore, key: string): void {
  store.write = async (transaction) => {
    if (store.content.has(key)) store.put([[key, `${store.revision}`]]);
    return store.commit(transaction);
  };
}

describe('a delete', () => {
  it('takes one transaction for a folder of any size, and does not list it', async () => {
    const store = filled(5000);
    const report = await runPlan(store, await planDelete(store, [{ folder: 'a/' }]));
    expect(report).toMatchObject({ ending: 'complete', done: 5000, total: 5000 });
    expect([store.content.size, store.requests]).toEqual([0, 3]);
  });

  it.each([
    ['without', ['a/1001']],
    ['with', []],
  ] as const)('names a busy key, and goes on %s it', async (choice, left) => {
    const store = filled(300);
    keepBusy(store, 'a/1001');
    const first = await runPlan(store, await planDelete(store, [{ folder: 'a/' }]));
    expect([first.ending, changedOf(first), store.content.size]).toEqual(['changed', ['a/1001 modified'], 300]);
    expect(await resumePlan(store, first, choice)).toMatchObject({ ending: 'complete', done: 300 - left.length });
    expect([...store.content.keys()]).toEqual(left);
  });
});

describe('a move', () => {
  it('is one transaction as long as that fits', async () => {
    expect((await planMove(filled(64), rename)).transactions).toBe(1);
    expect((await planMove(filled(65), rename)).transactions).toBe(2);
    expect((await planMove(filled(128), { ...rename, kind: 'duplicate' })).transactions).toBe(1);
  });

  it('refuses before the first write what would fail later', async () => {
    const store = filled(100);
    const refusal = (stated: object, move = rename): Promise<unknown> => {
      store.stated = { ...new MemoryStore().stated, ...stated };
      return planMove(store, move).catch(({ message }: Error) => message);
    };
    expect(await refusal({ maxRequestBytes: 300 })).toMatch('b/1000 does not fit');
    expect(await refusal({ mayWrite: (key: string) => key !== 'b/1099' })).toMatch('may not write b/1099');
    expect(await refusal({ freeBytes: 100 })).toMatch('100 are left of the quota');
    expect(await refusal({}, { ...rename, to: 'a/b/' })).toMatch('into their own folder');
    store.put([['b/1099', 'other']]);
    expect(await refusal({})).toMatch('b/1099 exists already');
  });

  it('reports a key that is added while it runs, and takes it along on request', async () => {
    const store = filled(200);
    const first = await runPlan(store, await planMove(store, rename), {
      onProgress: (phase, done) => phase === 'writing' && done === 64 && store.put([['a/0', 'late']], 'ab'),
    });
    expect([first.ending, first.done, first.total, changedOf(first)]).toEqual(['changed', 200, 201, ['a/0 added']]);
    expect(await resumePlan(store, first, 'with')).toMatchObject({ ending: 'complete', done: 201, changed: [] });
    expect(store.at().get('b/0')).toMatchObject({ value: 'late', lease: 'ab' });
  });

  it('moves all others if one key changes before each attempt', async () => {
    const store = filled(50);
    keepBusy(store, 'a/1020');
    const report = await resumePlan(store, await runPlan(store, await planMove(store, rename)), 'with');
    expect([report.ending, report.done, changedOf(report)]).toEqual(['complete', 49, ['a/1020 busy']]);
  });

  it('does not blame others for a name that it has left and used again', async () => {
    const store = new MemoryStore().put([['a/c/0', 'x']]);
    store.stated = { ...store.stated, maxTxnOps: 2 };
    const plan = await planMove(store, { ...rename, to: 'a/c/' });
    store.put(['a/0', 'a/+'].map((key) => [key, 'y']));
    const report = await resumePlan(store, await resumePlan(store, await runPlan(store, plan), 'without'), 'with');
    expect(report).toMatchObject({ ending: 'complete', done: 3, changedSince: [] });
  });

  it('plans the rest of a duplicate that was interrupted', async () => {
    const store = filled(3).put([['b/1000', 'v']]);
    const report = await runPlan(store, await planMove(store, { ...rename, kind: 'duplicate' }));
    expect(report).toMatchObject({ ending: 'complete', done: 2, changed: [] });
  });
});

it.each(['delete', 'move', 'duplicate'] as const)(
  '%s asks about a key that changed after it was shown',
  async (kind) => {
    const store = filled(2);
    const sources = [...store.at().values()].map(({ key, modRevision }) => ({ key, modRevision }));
    store.put([['a/1000', 'new']]);
    const plan = await (kind === 'delete' ? planDelete(store, sources) : planMove(store, { ...rename, kind, sources }));
    const first = await runPlan(store, plan);
    expect([first.ending, first.done, changedOf(first)]).toEqual(['changed', 0, ['a/1000 modified']]);
    expect(await resumePlan(store, first, 'with')).toMatchObject({ ending: 'complete', done: 2 });
  },
);

it('names an equal copy of a duplicate that is deleted meanwhile', async () => {
  const store = filled(3).put([['b/1000', 'v']]);
  const plan = await planMove(store, { ...rename, kind: 'duplicate' });
  store.delete('b/1000');
  const first = await runPlan(store, plan);
  expect(changedOf(first)).toEqual(['b/1000 deleted']);
  expect(await resumePlan(store, first, 'with')).toMatchObject({ ending: 'complete', done: 3, changed: [] });
});

it('names the key and the lease if the lease has keys that the user may not write', async () => {
  const store = filled(2)
    .put([['a/own', 'v']], 'a1')
    .put([['a/shared', 'v']], 'a2');
  store.stated = { ...store.stated, isRestricted: true };
  store.mayWrite = (key) => key !== 'secret';
  const { revision } = store;
  const plan = await planMove(store, rename);
  store.put([['secret', 'v']], 'a2');
  const message = expect.stringMatching(/^a\/shared has the lease a2,/);
  expect(await runPlan(store, plan)).toMatchObject({ done: 0, error: { message } });
  await expect(planMove(store, rename)).rejects.toMatchObject({ message });
  store.delete('a/shared');
  const restore = {
    selection: rename.sources,
    source: revision,
    deletesLater: false,
    recreatesLeased: true,
    dropsEndedLeases: false,
  };
  await expect(planRestore(store, restore)).rejects.toMatchObject({ message });
});

describe('a restore', () => {
  const restore = {
    selection: [{ folder: 'a/' }],
    deletesLater: false,
    recreatesLeased: true,
    dropsEndedLeases: false,
  };

  it('gives a key its lease again, and makes none permanent unasked', async () => {
    const store = new MemoryStore().put([['a/ended', '1']], 'e').put([['a/alive', '2']], 'a');
    const { revision } = store;
    store.revoke('e');
    store.delete('a/alive');
    const plan = await planRestore(store, { ...restore, source: revision });
    expect([plan.count, plan.expired]).toEqual([1, ['a/ended']]);
    await runPlan(store, await planRestore(store, { ...restore, source: revision, dropsEndedLeases: true }));
    expect([...store.at().values()].map(({ key, lease }) => key + lease).sort()).toEqual(['a/alivea', 'a/ended']);
  });

  it('reports a lease that ends between two transactions', async () => {
    const store = filled(200).put([['a/z', '1']], 'e');
    const { revision } = store;
    await runPlan(store, await planDelete(store, restore.selection));
    const report = await runPlan(store, await planRestore(store, { ...restore, source: revision }), {
      onProgress: (phase, done) => phase === 'writing' && done > 0 && store.revoke('e'),
    });
    expect([report.ending, changedOf(report)]).toEqual(['changed', ['a/z leaseEnded']]);
  });
});

describe('after a request has failed', () => {
  const entries = [{ key: 'k', value: 'v', line: 1 }];

  it.each([
    ['etcdserver: request timed out', false, { ending: 'failed', done: 0, unknown: 1 }],
    ['etcdserver: request timed out', true, { ending: 'complete', done: 1, unknown: 0 }],
    ['etcdserver: mvcc: database space exceeded', false, { ending: 'failed', done: 0, unknown: 0 }],
    ['etcdserver: mvcc: database space exceeded', true, { ending: 'complete', done: 1, unknown: 0 }],
  ])('the store says what it has done: %s, applied: %s', async (message, isApplied, expected) => {
    const store = new MemoryStore();
    store.write = async (transaction) => {
      if (isApplied) store.commit(transaction);
      throw new Error(message);
    };
    expect(await runPlan(store, await planImport(store, entries))).toMatchObject(expected);
  });

  it.each([
    [2, false, { ending: 'complete', done: 2, unknown: 0, changed: [], changedSince: ['b/1000'] }],
    [1, false, { ending: 'complete', done: 1, unknown: 0, changed: [], changedSince: ['b/1000'] }],
    [2, true, { done: 1, unknown: 1, changed: [{ key: 'a/1000', reason: 'unknown' }] }],
  ])(
    'a moved key that others overwrite is not left alone: %i keys, compacted: %s',
    async (count, isCompacted, expected) => {
      const store = filled(count);
      store.write = async (transaction) => {
        store.commit(transaction);
        store.put([['b/1000', 'theirs']]);
        if (isCompacted) store.compacted = store.revision;
        throw new Error('Failed to fetch');
      };
      expect(await runPlan(store, await planMove(store, rename))).toMatchObject(expected);
    },
  );

  it.each([
    'etcdserver: request timed out, possibly due to previous leader failure',
    'etcdserver: leader changed',
    'etcdserver: server stopped',
    'context deadline exceeded',
    'Failed to fetch',
    'HTTP 502',
  ])('the outcome is unknown: %s', (message) => expect(isRefusal(message)).toBe(false));
});

it('exports a selection at one revision', async () => {
  const store = filled(100).put(['0', 'b', 'c', 'd'].map((key) => [key, 'old']));
  let file = '';
  const selection = [{ key: 'd' }, { folder: 'a/' }, { key: 'gone' }, { key: '0' }, { key: 'b' }];
  for await (const { text } of exportKeys(await selectedStore(store, selection))) {
    file += text;
    store.put([['d', 'new']]);
  }
  const { keys } = JSON.parse(file) as { readonly keys: readonly object[] };
  expect(keys).toHaveLength(103);
  expect([keys[0], ...keys.slice(-2)]).toEqual(['0', 'b', 'd'].map((key) => ({ key, value: 'old' })));
});
