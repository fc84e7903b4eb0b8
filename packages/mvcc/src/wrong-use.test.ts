import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { all, prefix, single } from './range.js';
import { MvccStore } from './store.js';
import { openMemoryBackend } from './testing/memory-backend.js';
import type { Key } from './types.js';

const clock = new ManualClock();
const value = new Uint8Array([1]);
const openStore = async (): Promise<MvccStore> =>
  MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });

describe('opening', () => {
  const open = MvccStore.open as (options?: object) => Promise<MvccStore>;

  it.each([
    [undefined, 'MvccStore.open needs an object with the options backend, clock'],
    [{ clock }, 'backend must be an object, not undefined'],
    [{ clock, backend: Promise.resolve() }, 'such as the result of `await openFileBackend(…)`'],
  ])('names the missing option: %#', async (options, message) => {
    await expect(open(options)).rejects.toThrow(message);
  });

  it('rejects the writes of a second store on a backend, which would repeat revisions', async () => {
    const backend = await openMemoryBackend({ clock });
    const first = await MvccStore.open({ backend, clock });
    const second = await MvccStore.open({ backend, clock });
    first.put('a', value);
    expect(() => second.put('b', value)).toThrow('another store has written to this backend');
    expect(() => second.deleteRange(all())).toThrow('another store has written to this backend');
    first.put('a', value);
    await first.close();
    const third = await MvccStore.open({ backend, clock });
    expect(third.put('b', value)).toEqual({ revision: 4 });
  });
});

it('a metric that throws changes nothing', async () => {
  const fail = (): never => {
    throw new Error('no registry');
  };
  const counter = { add: fail };
  const gauge = { set: fail };
  const metrics = {
    txns: counter,
    puts: counter,
    putBytes: counter,
    ranges: counter,
    keys: gauge,
    currentRevision: gauge,
  };
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock, metrics });
  expect([store.put('a', value), store.put('a', value)]).toEqual([{ revision: 2 }, { revision: 3 }]);
  expect(store.range(all()).kvs).toMatchObject([{ createRevision: 2, modRevision: 3, version: 2 }]);
});

describe('a wrong argument is named, and changes nothing', () => {
  const wrong: Record<string, [(store: Untyped) => unknown, string]> = {
    'a range': [(store) => store.range(), 'a range of keys must be made by'],
    'a range of a comparison': [
      (store) => store.txn({ compares: [{ target: 'mod', result: 'equal' }], success: [], failure: [] }),
      'a range of keys must be made by',
    ],
    'a watch': [(store) => store.watch(), 'watch needs an object with the option range'],
    'a transaction': [
      (store) => store.txn({ success: [] }),
      'a transaction needs the arrays compares, success and fail',
    ],
    'a nested transaction': [
      (store) => store.txn({ compares: [], success: [{ kind: 'txn' }], failure: [] }),
      'a transaction needs the arrays',
    ],
    'a read-only transaction': [(store) => store.read(), 'a transaction needs the arrays'],
    'a lease': [(store) => store.put('a', value, { lease: 7 }), 'the id of a lease must be a bigint, such as 7n'],
    'a prefix': [(store) => store.range(prefix(value as unknown as Key)), 'convert bytes with toLatin1(bytes)'],
  };
  type Untyped = Record<'range' | 'txn' | 'read' | 'put' | 'watch', (...args: unknown[]) => unknown>;

  it.each(Object.entries(wrong))('%s', async (_name, [call, message]) => {
    const store = await openStore();
    store.put('a', value);
    expect(() => call(store as unknown as Untyped)).toThrow(message);
    expect(store.put('b', value)).toEqual({ revision: 3 });
    expect(store.range(single('a')).kvs).toHaveLength(1);
  });
});

it('a replacement without a backend is rejected, and the store continues', async () => {
  const store = await openStore();
  const replace = store.replace.bind(store) as (backend?: unknown) => Promise<void>;
  await expect(replace()).rejects.toThrow('replace needs a Backend');
  await expect(replace(openMemoryBackend({ clock }))).rejects.toThrow(
    'such as the result of `await openFileBackend(…)`',
  );
  expect(store.put('a', value)).toEqual({ revision: 2 });
});

it('is closed at the end of an `await using` block', async () => {
  let closed: MvccStore;
  {
    await using backend = await openMemoryBackend({ clock });
    await using store = await MvccStore.open({ backend, clock });
    closed = store;
  }
  expect(() => closed.put('a', value)).toThrow('the store is closed');
});
