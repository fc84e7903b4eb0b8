import { equals, fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it, vi } from 'vitest';
import type { Backend } from './backend/backend.js';
import { putRow, rowsOf } from './backend/rows.js';
import { encodeKeyValue } from './codec.js';
import { MvccError } from './errors.js';
import { FileVersionLog } from './files/file-version-log.js';
import type { MvccMetrics } from './metrics.js';
import { all, between, prefix, single } from './range.js';
import { encodeRevision } from './revision.js';
import { MvccStore } from './store.js';
import { openMemoryBackend } from './testing/memory-backend.js';
import type { Op } from './txn/txn.js';
import type { KeyRange } from './types.js';

const clock = new ManualClock();
const newBackend = (): Promise<Backend> => openMemoryBackend({ clock });
const bytes = (text: string): Uint8Array => Uint8Array.from(fromLatin1(text));
const put = (key: string, value = '1'): Op => ({ kind: 'put', key, value: bytes(value) });
const write = (store: MvccStore, ...success: Op[]) => store.txn({ compares: [], success, failure: [] });

/** The complete visible state of a store. */
async function picture(store: MvccStore): Promise<unknown> {
  const { revision, compactedRevision, size } = store;
  return { revision, compactedRevision, size, all: store.range(all()), hash: await clock.until(store.hash()) };
}

describe('a store', () => {
  it('is empty at revision 1', async () => {
    const store = await MvccStore.open({ backend: await newBackend(), clock });
    expect(store.range(all())).toEqual({ revision: 1, kvs: [], more: false, count: 0 });
    expect(store).toMatchObject({ revision: 1, compactedRevision: -1, size: 0 });
  });

  it('stores the records of etcd: revision to KeyValue, a tombstone with only its key', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    store.put('a', bytes('1'), { lease: 7n });
    write(store, put('b'), { kind: 'delete', range: single('a') });
    const kv = { createRevision: 2, modRevision: 2, version: 1, value: bytes('1'), lease: 7n };
    const stored: (readonly [Uint8Array, Uint8Array])[] = [];
    for await (const records of rowsOf(backend, 'key')) stored.push(...records);
    expect(stored).toEqual([
      [encodeRevision(2, 0, false), encodeKeyValue({ ...kv, key: bytes('a') })],
      [encodeRevision(3, 0, false), expect.anything()],
      [encodeRevision(3, 1, true), bytes('\x0a\x01a')],
    ]);
    store.compact(2);
    const mark = encodeRevision(2, 0, false);
    expect(backend.get('meta', bytes('scheduledCompactRev'))).toEqual(mark);
    await clock.until(store.compacted());
    expect(equals(backend.get('meta', bytes('finishedCompactRev'))!, mark)).toBe(true);
  });

  it.each([
    ['text that is not latin1', 'price in €'],
    ['bytes', bytes('a') as unknown as string],
    ['a number', 5 as unknown as string],
  ])('rejects a key that is %s, and stores nothing of it', async (_, key) => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    store.put('a', bytes('1'));
    const before = await picture(store);
    expect(() => store.put(key, bytes('2'))).toThrow('a key is a latin1 string');
    expect(() => write(store, put('b'), put(key))).toThrow('a key is a latin1 string');
    expect(await picture(store)).toEqual(before);
    store.put('b', bytes('3'));
    expect(await picture(await MvccStore.open({ backend, clock }))).toEqual(await picture(store));
  });

  it('rejects text as a value, and stores nothing of it', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    const before = await picture(store);
    const text = 'text' as unknown as Uint8Array;
    const message = 'must be a Uint8Array, not string: convert text with';
    expect(() => store.put('a', text)).toThrow(message);
    expect(() => write(store, put('b'), { kind: 'put', key: 'a', value: text })).toThrow(message);
    const compares = [{ range: single('a'), target: 'value', result: 'notEqual', value: text }] as const;
    store.put('a', bytes('1'));
    expect(() => store.txn({ compares, success: [], failure: [] })).toThrow(message);
    store.deleteRange(single('a'));
    expect(before).toMatchObject({ revision: 1, size: 0 });
    expect(store).toMatchObject({ revision: 3, size: 0 });
    expect(await picture(await MvccStore.open({ backend, clock }))).toEqual(await picture(store));
  });

  it.each([Number.NaN, 2.5, '2', undefined])('rejects the revision %s, and stays usable', async (value) => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    for (const key of ['a', 'b', 'a']) store.put(key, bytes('1'));
    const before = await picture(store);
    const revision = value as number;
    const message = 'a revision must be an integer, not';
    expect(() => store.compact(revision)).toThrow(message);
    if (value !== undefined) {
      expect(() => store.range(all(), { revision })).toThrow(message);
      expect(() => store.pin(revision)).toThrow(message);
      expect(() => store.watch({ range: all(), startRevision: revision })).toThrow(message);
      await expect(store.hash(revision)).rejects.toThrow(message);
      await expect(store.rangeInSlices(all(), { revision })).rejects.toThrow(message);
    }
    expect(await picture(store)).toEqual(before);
    store.compact(3);
    await clock.until(store.compacted());
    expect(store.range(all()).count).toBe(2);
  });

  it('rejects a text as a range, a range without its end, and unknown operations', async () => {
    const store = await MvccStore.open({ backend: await newBackend(), clock });
    store.put('a', bytes('1'));
    const message = 'a range of keys must be made by';
    for (const range of ['a', between('a', undefined as never)] as KeyRange[]) {
      expect(() => store.range(range)).toThrow(message);
      expect(() => store.deleteRange(range)).toThrow(message);
      expect(() => store.watch({ range })).toThrow(message);
      await expect(store.rangeInSlices(range)).rejects.toThrow(message);
    }
    expect(() => write(store, put('b'), { kind: 'remove', key: 'a' } as never)).toThrow('no such operation: remove');
    expect(store).toMatchObject({ revision: 2, size: 1 });
  });

  it('copies values in both directions', async () => {
    const store = await MvccStore.open({ backend: await newBackend(), clock });
    const value = bytes('before');
    store.put('a', value);
    value.fill(0);
    expect(toLatin1(store.range(single('a')).kvs[0]!.value)).toBe('before');
  });

  it('rejects keys that are not latin1', async () => {
    const store = await MvccStore.open({ backend: await newBackend(), clock });
    expect(() => write(store, put('fine'), put('Ωmega'))).toThrow('latin1');
    expect(store).toMatchObject({ revision: 1, size: 0 });
    store.put('\xff'.repeat(100), bytes(''));
    expect(store.range(all()).kvs[0]!.key).toEqual(new Uint8Array(100).fill(0xff));
  });

  it('reverts all changes if a transaction fails', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    write(store, put('a'), put('b'), put('gone'));
    write(store, put('a', '2'), { kind: 'delete', range: single('b') });
    const watcher = store.watch({ range: all() });
    const state = store.range(prefix('a'));
    const hash = await clock.until(store.hash());
    const { history } = backend;
    const read = vi.spyOn(history, 'read').mockImplementation((ordinal) => {
      if (ordinal === 3) throw new MvccError('CORRUPT', 'it is gone');
      return FileVersionLog.prototype.read.call(history, ordinal);
    });
    const broken = (...ops: Op[]) => write(store, ...ops);
    expect(() =>
      broken(put('a', '3'), put('new'), put('b'), { kind: 'delete', range: single('a') }, put('a'), {
        kind: 'range',
        range: all(),
      }),
    ).toThrow(expect.objectContaining({ code: 'CORRUPT' }));
    expect(store).toMatchObject({ revision: 3, size: 2 });
    expect(store.range(prefix('a'))).toEqual(state);
    expect(store.range(single('b')).kvs).toEqual([]);
    expect(store.range(single('b'), { revision: 2 }).count).toBe(1);
    expect(store.range(single('new')).kvs).toEqual([]);
    expect(watcher.take()).toBeUndefined();
    read.mockRestore();
    expect(await clock.until(store.hash())).toEqual(hash);
    expect(write(store, put('b')).revision).toBe(4);
    expect(store.range(single('b')).kvs[0]).toMatchObject({ createRevision: 4, version: 1 });
    expect(write(store, put('a')).revision).toBe(5);
    expect(store.range(single('a')).kvs[0]).toMatchObject({ createRevision: 2, version: 3 });
  });

  it('reverts all changes if the backend fails', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    write(store, put('a'));
    const before = await picture(store);
    vi.spyOn(backend.history, 'add').mockImplementationOnce(() => {
      throw new Error('poisoned');
    });
    expect(() => write(store, put('a'), put('b'))).toThrow('poisoned');
    expect(await picture(store)).toEqual(before);
    expect(write(store, put('a'), put('b')).revision).toBe(3);
  });

  it('reports all keys with a lease when it is opened', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    for (const [key, lease] of [
      ['a', 1n],
      ['b', 1n],
      ['c', 2n],
      ['d', -3n],
      ['e', 4n],
    ] as const) {
      store.put(key, bytes(''), { lease });
    }
    store.put('b', bytes(''));
    store.put('c', bytes(''), { lease: 5n });
    store.deleteRange(single('e'));
    await store.close();
    const attached: [string, bigint][] = [];
    await MvccStore.open({ backend, clock, onAttached: (key, lease) => attached.push([key, lease]) });
    expect(attached.toSorted()).toEqual([
      ['a', 1n],
      ['c', 5n],
      ['d', -3n],
    ]);
  });

  it('rejects all calls once it is closed, and does not close the backend', async () => {
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock });
    await store.close();
    await store.close();
    const uses: (() => unknown)[] = [
      () => store.range(all()),
      () => store.encoded.range(all()),
      () => store.read({ compares: [], success: [], failure: [] }),
      () => store.put('a', bytes('')),
      () => store.deleteRange(all()),
      () => store.compact(1),
      () => store.watch({ range: all() }),
    ];
    for (const use of uses) expect(use).toThrow(expect.objectContaining({ code: 'CLOSED' }));
    await expect(store.rangeInSlices(all())).rejects.toMatchObject({ code: 'CLOSED' });
    await expect(store.hash()).rejects.toMatchObject({ code: 'CLOSED' });
    backend.put('t', bytes('k'), bytes('v'));
  });

  it('is CORRUPT if stored data is invalid', async () => {
    const backend = await newBackend();
    putRow(backend, 'key', encodeRevision(2, 0, false), bytes('\x0a\x7f'));
    await expect(MvccStore.open({ backend, clock })).rejects.toMatchObject({ code: 'CORRUPT' });
  });

  it('updates its metrics', async () => {
    const counts: Record<string, number> = {};
    const counter = (name: string) => ({ add: (by = 1) => void (counts[name] = (counts[name] ?? 0) + by) });
    const gauge = (name: string) => ({ set: (value: number) => void (counts[name] = value) });
    const metrics: Partial<MvccMetrics> = {
      puts: counter('puts'),
      deletes: counter('deletes'),
      ranges: counter('ranges'),
      txns: counter('txns'),
      keys: gauge('keys'),
      currentRevision: gauge('currentRevision'),
      compactRevision: gauge('compactRevision'),
      putBytes: counter('putBytes'),
      compactedVersions: counter('compactedVersions'),
    };
    const backend = await newBackend();
    const store = await MvccStore.open({ backend, clock, metrics });
    write(store, put('a'), put('b'), put('c'));
    write(store, put('a'), { kind: 'delete', range: prefix('b') });
    store.range(all());
    // A transaction of one operation is counted as that only.
    write(store, { kind: 'range', range: all() });
    const inner = { compares: [], success: [{ kind: 'range', range: all() }], failure: [] } as const;
    store.read({ compares: [], success: [...inner.success, { kind: 'txn', txn: inner }], failure: [] });
    await clock.until(store.compact(3).done);
    expect(counts).toEqual({
      puts: 4,
      deletes: 1,
      ranges: 4,
      txns: 3,
      keys: 2,
      currentRevision: 3,
      compactRevision: 3,
      putBytes: 4 * (3 + 2 + 2 + 2 + 3),
      compactedVersions: 2,
    });
    await store.close();
    counts['compactRevision'] = 0;
    await MvccStore.open({ backend, clock, metrics });
    expect(counts['compactRevision']).toBe(3);
  });

  it('delivers events of new and earlier writes, with previous values', async () => {
    const store = await MvccStore.open({ backend: await newBackend(), clock });
    write(store, put('a', '1'), put('b', '1'));
    const live = store.watch({ range: all() });
    const past = store.watch({ range: all(), startRevision: 2, prevKv: true });
    write(store, put('a', '2'), { kind: 'delete', range: single('b') });
    const now = live.take();
    expect(now).toMatchObject({ kind: 'events', revision: 3, events: [{ type: 'put' }, { type: 'delete' }] });
    let batch = past.take();
    for (let turns = 0; batch === undefined && turns < 100; turns++) {
      await new Promise<void>((resolve) => setImmediate(resolve));
      batch = past.take();
    }
    const events = batch?.kind === 'events' ? batch.events : [];
    expect(
      events.map(({ type, kv, prevKv }) => [type, toLatin1(kv.key), kv.modRevision, prevKv && toLatin1(prevKv.value)]),
    ).toEqual([
      ['put', 'a', 2, undefined],
      ['put', 'b', 2, undefined],
      ['put', 'a', 3, '1'],
      ['delete', 'b', 3, '1'],
    ]);
  });
});
