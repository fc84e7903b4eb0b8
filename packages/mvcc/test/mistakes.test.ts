import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { MemoryLevel } from 'memory-level';
import { expect, it } from 'vitest';
import { openFileBackend } from '../src/adapters/file-backend.js';
import { openLevelBackend } from '../src/adapters/level.js';
import { MvccStore, single } from '../src/index.js';
import { openMemoryBackend } from '../src/testing/index.js';

const value = Uint8Array.of(1);
const range = single('a');
const put = { kind: 'put', key: 'a', value } as const;
const txnOf = (parts: object): never => ({ compares: [], success: [put], failure: [], ...parts }) as never;

it.each<readonly [string, (store: MvccStore) => unknown]>([
  ['no option "ttl"', (store) => store.put('a', value, { ttl: 5 } as never)],
  ['no option "rev"', (store) => store.range(range, { rev: 1 } as never)],
  ['"limit"?', (store) => store.rangeInSlices(range, { limt: 1 } as never)],
  ['ascend or descend', (store) => store.range(range, { sortOrder: 'desc' as never })],
  ['has no options', (store) => Reflect.apply(store.deleteRange, store, [range, { limit: 1 }])],
  ['no option "from"', (store) => store.watch({ range, from: 1 } as never)],
  ['filters must', (store) => store.watch({ range, filters: ['del' as never] })],
  ['"ignoreLease"?', (store) => store.txn(txnOf({ failure: [{ ...put, ignorelease: true }] }))],
  ['"revision"', (store) => store.txn(txnOf({ compares: [{ range, target: 'mod', result: 'equal', revision: 2 }] }))],
  ['field number', (store) => store.txn(txnOf({ compares: [{ range, target: 'mod', result: 'equal', value: 2 }] }))],
  ['field lease', (store) => store.txn(txnOf({ compares: [{ range, target: 'lease', result: 'equal', number: 2 }] }))],
  ['not in value', (store) => store.txn(txnOf({ compares: [{ range, target: 'mod', result: 'equal', value }] }))],
  ['be a number', (store) => store.txn(txnOf({ compares: [{ range, target: 'mod', result: 'equal', number: null }] }))],
  ['no option "rev"', (store) => store.encoded.range(range, { rev: 1 } as never)],
  ['no option "rev"', (store) => store.encoded.rangeInSlices(range, { rev: 1 } as never)],
  ['no option "rev"', (store) => store.cached.rangeEncoded(range, { rev: 1 } as never)],
  ['no option "compare"', (store) => store.cached.read(txnOf({ success: [], compare: [] }))],
  ['no option "rev"', (store) => store.scan.part(range, { maxBytes: 1, rev: 1 } as never)],
  ['no option "limit"', (store) => store.scan.keys(range, () => undefined as never, { limit: 1 } as never)],
  ['no option "limit"', (store) => store.scan.ranges([], () => true, { limit: 1 } as never)],
  ['"prefix"?', (store) => store.scan.usage({ prefx: 'a' } as never)],
])('a call with an option that would be ignored throws, and changes nothing: %s', async (message, call) => {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  const { revision } = store.put('a', value);
  await expect(async () => call(store)).rejects.toThrow(message);
  expect(store.revision).toBe(revision);
});

it.each([
  [{ result: 'equals' }, 'no result "equals": use equal, notEqual, greater or less'],
  [{ result: undefined }, 'no result "undefined"'],
  [{ target: 'modRevision' }, 'no target "modRevision": use version, create, mod, value or lease'],
])('a comparison with %o throws, and changes nothing', async (mistake, message) => {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  const { revision } = store.put('a', value);
  for (const key of ['a', 'absent']) {
    const compares = [{ range: single(key), target: 'mod', result: 'equal', number: revision, ...mistake }];
    expect(() => store.txn(txnOf({ compares, failure: [put] }))).toThrow(message);
    expect(() => store.plannedTxn(txnOf({ compares, failure: [put] }))).toThrow(message);
    expect(() => store.read(txnOf({ compares, success: [] }))).toThrow(message);
    expect(() => store.txn(txnOf({ failure: [{ kind: 'txn', txn: txnOf({ compares }) }] }))).toThrow(message);
  }
  expect(store.revision).toBe(revision);
  // These stand for numbers that etcd logs without knowing them.
  const unknown = txnOf({ compares: [{ range, target: 'unknown', result: 'unknown' }] });
  expect([store.txn(unknown).succeeded, store.plannedTxn(unknown).succeeded]).toEqual([true, true]);
});

it('stores and backends refuse unknown options', async () => {
  const [clock, fileSystem] = [new ManualClock(), new MemoryFileSystem()];
  await expect(openFileBackend({ fileSystem, clock, directory: '/db', sync: true } as never)).rejects.toThrow('"sync"');
  expect(await fileSystem.exists('/db')).toBe(false);
  await expect(openLevelBackend({ db: new MemoryLevel(), onErorr() {} } as never)).rejects.toThrow('"onError"?');
  const backend = await openMemoryBackend({ clock });
  await expect(MvccStore.open({ backend, clock, directory: '/db' } as never)).rejects.toThrow('"directory"');
  await expect(backend.commit({ synch: true } as never)).rejects.toThrow('"sync"?');
});

it('close rejects once if a commit in the background has failed', async () => {
  const [clock, disk] = [new ManualClock(), new MemoryFileSystem()];
  const backend = await openMemoryBackend({ clock }, disk);
  const store = await MvccStore.open({ backend, clock });
  disk.capacityBytes = 0;
  store.put('a', value);
  clock.advance(100);
  await new Promise(setImmediate);
  await expect(store.close()).rejects.toMatchObject({ code: 'POISONED' });
  await backend.close();
});
