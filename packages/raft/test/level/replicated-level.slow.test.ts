import { statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Level } from 'level';
import { afterEach, beforeEach, expect, expectTypeOf, it, vi } from 'vitest';
import { type ReplicatedChange, ReplicatedLevel } from '../../src/abstract-level/index.js';
import { type LevelStore, type RaftLevel, startRaftLevel } from '../../src/level/index.js';
import { STEADY, TestCluster } from '../node/test-cluster.js';

const require = createRequire(import.meta.url);
// Node's loader follows no symbolic links while the last `stat` of the process, as in an earlier test, was of a socket.
statSync('.');
const { EntryStream } = require('level-read-stream');
const { KeyStream } = require('level-web-stream');

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(3);
});
afterEach(() => cluster.close());

function optionsOf(id: number) {
  const store = new Level<string, number>(cluster.path(`store-${id}`), { valueEncoding: 'json' });
  return { ...cluster.optionsOf(BigInt(id)), ...STEADY, catchUpDiskBytes: 0, store, exclusive: false };
}
const create = (id: number): ReplicatedLevel<string, number> => cluster.keep(new ReplicatedLevel(optionsOf(id)));

it('emits the changes of all members on each, also beside a member of startRaftLevel', async () => {
  const [one, two, three] = [create(1), create(2), cluster.keep(await startRaftLevel(optionsOf(3)))];
  const seen: string[][] = [[], []];
  for (const [i, db] of [one, two].entries())
    db.on('change', (changes: ReplicatedChange[]) =>
      seen[i]!.push(changes.map(({ type, key }) => `${type} ${key}`).join()),
    );
  await one.sublevel('s').put('é', '1');
  await three.put('a', 2);
  await two.batchIf([{ key: 'a', exists: false }], [{ type: 'del', key: 'a' }]);
  expect(await two.get('a')).toBe(2);
  await two.clear();
  expect([await one.has('a'), await three.keys().all()]).toEqual([false, []]);
  expect(seen).toEqual(Array(2).fill(['put !s!é', 'put a', 'del !s!é,del a']));
});

it('lets one of several conditional writes win', async () => {
  const members = [1, 2, 3].map(create);
  const onWrite = vi.fn();
  const claims = members.map((db) => {
    const sublevel = db.on('write', onWrite).sublevel('locks');
    return db.batchIf(
      [{ sublevel, key: 'job', exists: false }],
      [{ type: 'put', sublevel, key: 'job', value: 'mine' }],
    );
  });
  expect((await Promise.all(claims)).sort()).toEqual([false, false, true]);
  expect(onWrite).toHaveBeenCalledOnce();
  expect(await members[0]!.batchIf([{ key: 'job', exists: true }], [])).toBe(false);
  await expect(members[0]!.put('a', 1, { conditions: [] } as object)).rejects.toThrow('batchIf');
});

it('emits restore on a member that returns by a snapshot', async () => {
  const [one, , three] = [create(1), create(2), create(3)];
  await three.put('k', 0);
  await three.close();
  for (let i = 1; i <= 50; i++) await one.put('k', i);
  const onRestore = vi.fn();
  await three.on('restore', onRestore).open();
  expect(await three.get('k')).toBe(50);
  expect(onRestore).toHaveBeenCalled();
});

it('keeps the order of calls that are not awaited, and completes them when it closes', async () => {
  const db = cluster.keep(new ReplicatedLevel({ ...optionsOf(1), peers: cluster.peersOf(1) }));
  await db.put('k', 0);
  const [before] = await Promise.all([db.get('k'), db.put('k', 1), db.has('k'), db.put('k', 2), db.close()]);
  await db.open();
  expect([before, await db.get('k')]).toEqual([0, 2]);
});

it('closes the store if it is closed before it opens', async () => {
  const options = optionsOf(1);
  await new ReplicatedLevel(options).close();
  expect(options.store.status).toBe('closed');
});

it('runs level-read-stream and level-web-stream', async () => {
  const [one, two, three] = [create(1), create(2), create(3)];
  const entries = Array.from({ length: 2500 }, (_, value) => ({ key: `k${1000 + value}`, value }));
  await one.batch(entries.map((entry) => ({ type: 'put', ...entry })));
  expect(await new EntryStream(two).toArray()).toEqual(entries);
  const keys: unknown[] = [];
  for await (const key of new KeyStream(three, { reverse: true })) keys.unshift(key);
  expect(keys).toEqual(entries.map(({ key }) => key));
});

it('has a type for stores that does not depend on the order in which the compiler compares their hooks', () => {
  expectTypeOf<LevelStore<string, number>['hooks']>().toBeAny();
});

it('infers the types of an inline store, and of events', () => {
  const options = { ...cluster.optionsOf(1n), exclusive: true };
  const plain = () => new ReplicatedLevel({ ...options, store: new Level('store') });
  const typed = () => new ReplicatedLevel({ ...options, store: new Level<Buffer, number>('store') });
  const explicit = () => new ReplicatedLevel<string, number>({ ...options, store: new Level('store') });
  const small = () => startRaftLevel({ ...options, store: new Level('store') });
  expectTypeOf(plain).returns.toEqualTypeOf<ReplicatedLevel<string, string>>();
  expectTypeOf(typed).returns.toEqualTypeOf<ReplicatedLevel<Buffer, number>>();
  expectTypeOf(explicit).returns.toEqualTypeOf<ReplicatedLevel<string, number>>();
  expectTypeOf(small).returns.resolves.toEqualTypeOf<RaftLevel<string, string>>();
  create(1).on('change', (operations) => expectTypeOf(operations).toEqualTypeOf<ReplicatedChange[]>());
});

it('refuses an object that utf8 would lose, also in sublevels', async () => {
  const db = cluster.keep(new ReplicatedLevel({ ...optionsOf(1), peers: cluster.peersOf(1), valueEncoding: 'utf8' }));
  const [sublevel, object] = [db.sublevel('a').sublevel('b'), { name: 'ada' } as never];
  for (const write of [
    () => db.put('k', object),
    () => sublevel.put('k', [object] as never),
    () => db.batch([{ type: 'put', sublevel: db.sublevel('a'), key: 'k', value: object }]),
    async () => db.batch().put('k', object).write(),
  ]) {
    await expect(write()).rejects.toMatchObject({
      code: 'LEVEL_INVALID_VALUE',
      message: expect.stringContaining("'json'"),
    });
  }
  await expect(sublevel.put(object, 'v')).rejects.toThrow('keyEncoding');
  expect(await db.keys().all()).toEqual([]);
  await sublevel.put('k', object, { valueEncoding: 'json' });
  for (const text of ['[object Object]', ['a [object Map]'], new Error('got [object Object]')]) {
    await db.put('text', text as never);
    expect(await db.get('text')).toBe(String(text));
  }
  expect(await sublevel.get('k')).toBe('{"name":"ada"}');
});
