import { describe, expect, it } from 'vitest';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { planRestore, type RestorePlan } from './restore.js';
import { resumePlan, runPlan } from './run.js';
import { planUndo } from './undo.js';

const RESTORE = {
  selection: [{ key: 'k' }],
  source: 2,
  recreatesLeased: true,
  deletesLater: false,
  dropsEndedLeases: false,
};

/** Revision 2 puts `old`, and revision 3 changes the key. The lease `ended` ends after that. */
function changed(then: string, now: string, value = 'new'): MemoryStore {
  const store = new MemoryStore().put([['k', 'old']], then);
  if (now === 'deleted') store.delete('k');
  else store.put([['k', value]], now);
  store.revoke('ended');
  return store;
}

describe.each(['restore', 'undo'])('%s', (action) => {
  // The lease `other` is that of a client which holds the key now, for example as a lock.
  it.each([
    // The lease then, the lease now, the list that names the key until its choice is made, and the resulting lease.
    ['', 'deleted', undefined, ''],
    ['', '', undefined, ''],
    ['', 'other', undefined, ''],
    ['alive', 'deleted', 'leased', 'alive'],
    ['alive', '', undefined, 'alive'],
    ['alive', 'alive', undefined, 'alive'],
    ['alive', 'other', 'leased', 'alive'],
    ['ended', 'deleted', 'expired', ''],
    ['ended', '', 'expired', ''],
    ['ended', 'other', 'expired', ''],
  ])('of a key with the lease "%s" then and "%s" now', async (then, now, list, lease) => {
    for (const value of ['new', 'old']) {
      for (const chosen of [[], ['leased'], ['expired'], ['leased', 'expired']]) {
        const store = changed(then, now, value);
        const before = store.at().get('k');
        const choices = { recreatesLeased: chosen.includes('leased'), dropsEndedLeases: chosen.includes('expired') };
        const writes = [{ target: { key: 'k' }, revision: 3, kind: before ? 'changed' : 'deleted' } as const];
        const plan: Omit<RestorePlan, 'later'> = await (action === 'undo'
          ? planUndo(store, { writes, ...choices })
          : planRestore(store, { ...RESTORE, ...choices }));
        expect([plan.leased, plan.expired]).toEqual(['leased', 'expired'].map((each) => (each === list ? ['k'] : [])));
        expect((await runPlan(store, plan)).ending).toBe('complete');
        if (list === undefined || chosen.includes(list))
          expect(store.at().get('k')).toMatchObject({ value: 'old', lease });
        else expect(store.at().get('k')).toBe(before);
      }
    }
  });
});

it('reports a key that has got the right value with a lease meanwhile, and removes the lease on request', async () => {
  const store = changed('', '');
  const plan = await planRestore(store, RESTORE);
  const report = await runPlan(store.put([['k', 'old']], 'other'), plan);
  expect(report.changed).toMatchObject([{ key: 'k', reason: 'modified' }]);
  await resumePlan(store, report, 'with');
  expect(store.at().get('k')!.lease).toBe('');
});

it('leaves a key alone whose earlier lease ends after the plan was made', async () => {
  const store = changed('alive', '');
  const plan = await planRestore(store, RESTORE);
  store.revoke('alive');
  expect((await runPlan(store, plan, { isJustPlanned: true })).changed).toMatchObject([{ reason: 'leaseEnded' }]);
});

it('does not take an equal value for proof that a lost request has changed the lease', async () => {
  const store = changed('', 'other', 'old');
  const plan = await planRestore(store, RESTORE);
  store.write = () => Promise.reject(new Error('etcdserver: request timed out'));
  expect(await runPlan(store, plan)).toMatchObject({ ending: 'failed', done: 0, unknown: 1 });
});

it('needs no permission for the other keys of a lease that stays', async () => {
  const store = changed('alive', 'alive').put([['secret', 'v']], 'alive');
  store.stated = { ...store.stated, isRestricted: true };
  store.mayWrite = (key) => key !== 'secret';
  expect((await runPlan(store, await planRestore(store, RESTORE))).done).toBe(1);
});

it('keeps the lease in an import', async () => {
  const store = changed('', 'other');
  await runPlan(store, await planImport(store, [{ key: 'k', value: 'old', line: 1 }]));
  expect(store.at().get('k')).toMatchObject({ value: 'old', lease: 'other' });
});
