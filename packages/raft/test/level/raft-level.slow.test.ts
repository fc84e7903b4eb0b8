import { cp } from 'node:fs/promises';
import { SeededRandom } from '@kontiki/std';
import { Level } from 'level';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { CheckedStore } from '../../src/level/checked-store.js';
import {
  type BatchOperation,
  type Condition,
  type RaftLevel,
  type RaftLevelOptions,
  startRaftLevel,
} from '../../src/level/index.js';
import { LevelStateMachine } from '../../src/level/level-state-machine.js';
import { encodeWrite } from '../../src/level/write.js';
import { type RaftNode, recoverRaftNode, restoreRaftNode, SnapshotContent } from '../../src/node/index.js';
import { encode, STEADY, TestCluster } from '../node/test-cluster.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(3);
});
afterEach(() => cluster.close());

function storeOf<K = string, V = number>(name: string, options: object = { valueEncoding: 'json' }): Level<K, V> {
  return cluster.keep(new Level<K, V>(cluster.path(name), options));
}

async function start(
  id: number,
  options: Partial<RaftLevelOptions<string, number>> = {},
): Promise<RaftLevel<string, number>> {
  const store = options.store ?? storeOf(`store-${id}`);
  const db = await startRaftLevel({ ...cluster.optionsOf(BigInt(id)), ...STEADY, store, ...options });
  cluster.keep(db.node);
  return db;
}

it('behaves like one map, also on a member that returns by a snapshot', async () => {
  const random = new SeededRandom(1);
  const options = { catchUpDiskBytes: 0 };
  const members = await Promise.all([1, 2, 3].map((id) => start(id, options)));
  const model = new Map<string, number>();
  const key = (): string => ['', 'a', 'b', 'c', 'é', '!raft!index'][random.int(6)]!;
  const operation = (): BatchOperation<string, number> =>
    random.int(3) === 0 ? { type: 'del', key: key() } : { type: 'put', key: key(), value: random.int(2) };
  const condition = (): Condition<string, number> =>
    random.int(2) === 0
      ? { key: key(), exists: random.int(2) === 0 }
      : { key: key(), value: [0, 1, undefined][random.int(3)] };
  const any = (): RaftLevel<string, number> => members[random.int(members.length)]!;
  for (let step = 0; step < 60; step++) {
    if (step === 10) await members.pop()!.close();
    if (step === 50) await members[members.push(await start(3, options)) - 1]!.node.ready;
    const db = any();
    // A member that is behind could get its own commands within a snapshot, and so no results.
    await db.get('a');
    // These are applied in one batch, in which each sees those before it.
    const checks = Array.from({ length: 4 }, async () => {
      const [operations, conditions] = [[operation(), operation()], Array.from({ length: random.int(3) }, condition)];
      const holds = conditions.every((each) =>
        'exists' in each ? model.has(each.key) === each.exists : model.get(each.key) === each.value,
      );
      for (const each of holds ? operations : [])
        each.type === 'put' ? model.set(each.key, each.value) : model.delete(each.key);
      expect(await db.batch(operations, { conditions })).toBe(holds);
    });
    await Promise.all(checks);
    const entries = [...model].sort(([a], [b]) => (a < b ? -1 : 1));
    expect(await any().iterator().all()).toEqual(entries);
    expect(await any().keys({ gt: 'a', reverse: true }).all()).toEqual(
      entries
        .map(([key]) => key)
        .filter((key) => key > 'a')
        .reverse(),
    );
    expect(await any().getMany(['a', 'b'])).toEqual([model.get('a'), model.get('b')]);
  }
  expect(members[2]!.node.metrics().snapshotsRestored).toBeGreaterThan(0);
});

it('an iterator keeps its state, and a snapshot begins another database', async () => {
  const db = await start(1, { peers: cluster.peersOf(1) });
  await db.batch([1, 2, 3].map((value) => ({ type: 'put', key: `k${value}`, value })));
  await db.node.saveSnapshot(cluster.path('saved'));
  const seen: number[] = [];
  for await (const value of db.values()) await Promise.all([seen.push(value), db.del('k3'), db.put('k4', 4)]);
  expect(seen).toEqual([1, 2, 3]);

  await restoreRaftNode({ id: 2n, directory: cluster.path(2n), snapshot: cluster.path('saved') });
  const restored = await start(2, { peers: cluster.peersOf(2) });
  expect([await restored.get('k3'), await restored.get('k4')]).toEqual([3, undefined]);
});

it('works on a sublevel with binary keys and values', async () => {
  const root = storeOf('root');
  const store = root.sublevel<Buffer, Buffer>('part', { keyEncoding: 'buffer', valueEncoding: 'buffer' });
  await root.put('beside', 1);
  const db = await startRaftLevel({ ...cluster.optionsOf(1n), peers: cluster.peersOf(1), store });
  const entry = [Buffer.of(0xff, 0), Buffer.alloc(0)] as const;
  await db.put(...entry);
  expect(await db.iterator().all()).toEqual([entry]);
  await db.close();
  expect(await root.get('beside')).toBe(1);
});

it('rejects wrong stores and wrong calls, and goes on', async () => {
  const [peers, used, store] = [cluster.peersOf(1), storeOf('used'), storeOf('store')];
  await used.put('mine', 1);
  await expect(start(1, { peers, store: used })).rejects.toThrow('keys that were not replicated');
  await expect(start(1, { peers, store: 'path' as never })).rejects.toThrow('abstract-level');
  const db = await start(1, { peers, store });
  await expect(start(2, { peers: cluster.peersOf(2), store })).rejects.toThrow('another directory');
  await expect(db.put('a', undefined as never)).rejects.toThrow('a value must not be undefined');
  await expect(db.put('a', 1, { valueEncoding: 'utf8' } as never)).rejects.toThrow('has no option "valueEncoding"');
  await expect(db.batch([{ type: 'set', key: 'a' } as never])).rejects.toThrow('put or del');
  await expect(db.batch([], { conditions: [{ key: 'a' } as never] })).rejects.toThrow('a condition must have');
  await db.put('a', 1);
  expect(await db.get('a')).toBe(1);
});

it('the node of a database takes no commands', async () => {
  const db = await start(1, { peers: cluster.peersOf(1) });
  await expect((db.node as RaftNode<boolean>).propose(encode('hello'))).rejects.toThrow('takes no commands');
  await db.put('a', 1);
});

it('a start that fails closes the store', async () => {
  const store = storeOf('store');
  await expect(start(1, { peers: cluster.peersOf(2), store })).rejects.toThrow('peers must have');
  expect(store.status).toBe('closed');
});

it('a recovered directory takes a store from before the recovery only without later writes', async () => {
  const [peers, directory] = [cluster.peersOf(1), cluster.path('copy')];
  const write = async (keys: string, options: Partial<RaftLevelOptions<string, number>> = {}): Promise<string> => {
    await using db = await start(1, { peers, snapshotEveryEntries: 1000, ...options });
    for (const key of keys) await db.put(key, 1);
    return (await db.keys().all()).join('');
  };
  await write('a');
  await cp(cluster.path(1n), directory, { recursive: true });
  await cp(cluster.path('store-1'), cluster.path('early'), { recursive: true });
  await write('x');
  await recoverRaftNode({ id: 1n, directory });
  await write('bcd', { directory, store: storeOf('early') });
  await expect(write('', { directory })).rejects.toThrow('another history');
  await recoverRaftNode({ id: 1n, directory });
  await expect(write('', { directory })).rejects.toThrow('another history');
  expect(await write('', { directory, store: storeOf('early') })).toBe('abcd');
});

it('a store whose restore has ended early has no index, and is whole after the next restore', async () => {
  const stores = ['from', 'to'].map((name) => storeOf<Uint8Array, Uint8Array>(name, {}));
  const [from, to] = stores.map((store) => new LevelStateMachine(new CheckedStore(store))) as [
    LevelStateMachine,
    LevelStateMachine,
  ];
  const history = { id: 'owner', includes: () => true };
  const fill = async (machine: LevelStateMachine, prefix: string, index: number): Promise<void> => {
    const changes = Array.from({ length: 3000 }, (_, i) => ({
      key: encode(prefix + i),
      value: encode('v'.repeat(1000)),
    }));
    await machine.open('owner', history);
    await machine.applyBatch([{ command: encodeWrite({ requirements: [], changes }), index }], index);
  };
  await Promise.all([fill(from, 'new', 9), fill(to, 'old', 5)]);
  async function* firstChunks(count: number): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of from.snapshot()) if (count-- > 0) yield chunk;
  }
  await expect(to.restore(new SnapshotContent(firstChunks(2)), 9)).rejects.toThrow('more is expected');
  expect(await to.open('owner', history)).toBe(0);
  await to.restore(new SnapshotContent(from.snapshot()), 9);
  expect(await stores[1]!.iterator().all()).toEqual(await stores[0]!.iterator().all());
});
