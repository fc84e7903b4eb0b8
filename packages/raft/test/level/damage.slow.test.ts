import { runDamageSeeds } from '@kontiki-tools/harness';
import { MemoryLevel } from 'memory-level';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CheckedStore } from '../../src/level/checked-store.js';
import { type RaftLevel, startRaftLevel } from '../../src/level/index.js';
import { TestCluster } from '../node/test-cluster.js';

const CORRUPT = { code: 'CORRUPT' };
const HISTORY = { id: 'owner', includes: () => true };

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(1);
});
afterEach(() => cluster.close());

const start = async (store: MemoryLevel): Promise<RaftLevel> =>
  cluster.keep(await startRaftLevel({ ...cluster.optionsOf(1n), store }));

describe.each<[string, string, (store: MemoryLevel) => Promise<void>]>([
  ['an outdated value', 'b', (store) => store.put('!data!b', 'old')],
  ['an altered key', 'b', (store) => store.batch().del('!data!b').put('!data!c', 'new').write()],
  ['a lost record', 'b', (store) => store.del('!data!b')],
  ['a deleted key that reappears', 'a', (store) => store.put('!data!a', 'old')],
])('%s', (_, key, damage) => {
  it.each<[string, (db: RaftLevel) => Promise<unknown>]>([
    ['get', (db) => db.get(key)],
    ['iterator', (db) => db.iterator().all()],
    ['condition', (db) => db.batch([], { conditions: [{ key, value: 'old' }] })],
    ['snapshot', (db) => db.node.saveSnapshot(cluster.path('saved'))],
  ])('stops the member at the next %s, and prevents its start', async (_, read) => {
    const store = new MemoryLevel();
    const db = await start(store);
    await Promise.all([db.put('a', 'old'), db.put('b', 'old'), db.del('a'), db.put('b', 'new')]);
    await damage(store);
    await Promise.all([expect(read(db)).rejects.toThrow(), expect(db.node.closed).rejects.toMatchObject(CORRUPT)]);
    await db.close();
    await expect(start(store)).rejects.toMatchObject(CORRUPT);
  });
});

it('accepts the batches of a release without checksums, but no damaged index or digest', async () => {
  const store = new MemoryLevel();
  const open = (): Promise<number> => new CheckedStore(store as never).open('owner', HISTORY);
  await store.put('!raft!owner', 'owner');
  for (const index of [5, 6]) {
    await store.batch().put(`!data!k${index}`, 'v').put('!raft!index', `${index}`).write();
    expect([await open(), await open(), Number(await store.get('!raft!index'))]).toEqual([index, index, index]);
  }
  for (const [key, value] of await store.iterator().all()) {
    for (const damaged of [undefined, '6', '+7.0']) {
      await (damaged === undefined ? store.del(key) : store.put(key, damaged));
      await expect(open()).rejects.toMatchObject(CORRUPT);
    }
    await store.put(key, value);
  }
});

it('serves the state of its index or reports CORRUPT after random damage to the files of LevelDB', () => {
  expect(
    runDamageSeeds(
      new URL('./damage-main.ts', import.meta.url),
      cluster.path('runs'),
      process.env['KONTIKI_THOROUGH'] === '1' ? 100 : 12,
    ),
  ).toContain('reported');
});
