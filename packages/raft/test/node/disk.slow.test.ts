import { Deferred } from '@kontiki/std';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type DiskRaftNodeOptions, type RaftNode, startRaftNode } from '../../src/node/index.js';
import { StoredList } from './stored-list.js';
import { encode, STEADY, TestCluster } from './test-cluster.js';

let cluster: TestCluster;
let lists: StoredList[];
beforeEach(async () => {
  cluster = await TestCluster.create(3);
  lists = [new StoredList(), new StoredList(), new StoredList()];
});
afterEach(() => cluster.close());

type Options = Partial<DiskRaftNodeOptions<number>>;
const LONG = { timeout: 20_000 };
const wordsUpTo = (count: number): string[] => Array.from({ length: count }, (_, i) => `${i}`);

async function start(id: number, options: Options = {}): Promise<RaftNode<number>> {
  return cluster.keep(
    await startRaftNode({ ...cluster.optionsOf(BigInt(id)), ...STEADY, stateMachine: lists[id - 1]!, ...options }),
  );
}

const alone = (options: Options = {}): Promise<RaftNode<number>> => start(1, { peers: cluster.peersOf(1), ...options });

/** Members 1 and 2 get 100 words while member 3 is away. */
async function leaveBehind(options: Options): Promise<void> {
  const [one] = await Promise.all([start(1, options), start(2, options)]);
  for (const word of wordsUpTo(100)) await one.propose(encode(word));
}

it('a restart neither restores the state nor applies a command again', async () => {
  const first = await alone();
  for (const word of wordsUpTo(50)) await first.propose(encode(word));
  await first.close();
  const second = await alone();
  expect(await second.propose(encode('50'))).toBe(51);
  expect(lists[0]).toMatchObject({ words: wordsUpTo(51), calls: { commands: 51, snapshots: 0, restores: 0 } });
});

it('a state and a directory that do not belong together do not start', async () => {
  const first = await alone();
  for (const word of wordsUpTo(50)) await first.propose(encode(word));
  await first.close();
  await expect(alone({ stateMachine: new StoredList() })).rejects.toThrow('has index 0, but had stored');
  await expect(alone({ directory: cluster.path('new') })).rejects.toThrow('which the log');
  await expect(cluster.start(1n)).rejects.toThrow('was used with a state machine on disk');
  expect(await (await alone()).read(() => lists[0]!.words)).toEqual(wordsUpTo(50));
});

it('a state in memory moves to the disk', async () => {
  const { node } = await cluster.start(1n, { peers: cluster.peersOf(1) });
  for (const word of wordsUpTo(50)) await node.propose(encode(word));
  await node.close();
  expect(await (await alone()).read(() => lists[0]!.words)).toEqual(wordsUpTo(50));
});

it('a member that is behind gets the entries that have left the memory, and no snapshot', async () => {
  await leaveBehind({});
  expect(await (await start(3)).read(() => lists[2]!.words)).toEqual(wordsUpTo(100));
  expect(lists.map(({ calls }) => calls.snapshots)).toEqual([0, 0, 0]);
});

it('a restore that was interrupted is repeated at the next start', async () => {
  await leaveBehind({ catchUpDiskBytes: 0 });
  const gate = new Deferred<void>();
  lists[2]!.gate = gate.promise;
  const three = await start(3);
  await vi.waitFor(() => expect(lists[2]!.words).toEqual(['incomplete']), LONG);
  const closed = three.close();
  gate.reject(new Error('killed'));
  await closed;
  lists[2]!.gate = undefined;
  expect(await (await start(3)).read(() => lists[2]!.words)).toEqual(wordsUpTo(100));
  expect(lists[2]!.calls.restores).toBe(2);
  await expect.poll(() => lists.map(({ calls }) => calls.openSnapshots)).toEqual([0, 0, 0]);
});

it('slow applying holds proposals back, and rejects those beyond the limit', async () => {
  const node = await alone({ maxUnappliedBytes: 40_000, maxWaitingBytes: 100_000 });
  await node.ready;
  const gate = new Deferred<void>();
  lists[0]!.gate = gate.promise;
  const calls = wordsUpTo(200).map((word) => node.propose(encode(word.padEnd(1000))).catch(({ code }) => code));
  expect(await calls.at(-1)).toBe('TOO_MANY_WAITING');
  await vi.waitFor(() => expect(node.metrics().applyLag).toBeGreaterThan(5), LONG);
  expect(node.status().last).toBeLessThan(20);
  gate.resolve();
  const accepted = (await Promise.all(calls)).filter((result) => result !== 'TOO_MANY_WAITING');
  expect(accepted.length).toBeGreaterThan(100);
  expect(lists[0]!.words).toEqual(wordsUpTo(accepted.length));
});

it('a slow follower holds no more than its limit, and stops nobody', async () => {
  const options = { maxUnappliedBytes: 20_000, raft: { ...STEADY.raft, maxMessageBytes: 4000 } };
  const nodes = await Promise.all([1, 2, 3].map((id) => start(id, options)));
  await Promise.all(nodes.map(({ ready }) => ready));
  const slow = nodes.findIndex(({ isLeader }) => !isLeader);
  const gate = new Deferred<void>();
  lists[slow]!.gate = gate.promise;
  const leader = nodes.find(({ isLeader }) => isLeader)!;
  await Promise.all(wordsUpTo(300).map((word) => leader.propose(encode(word.padEnd(1000)))));
  const { last } = nodes[slow]!.status();
  gate.resolve();
  expect(last).toBeLessThan(50);
  expect(await nodes[slow]!.read(() => lists[slow]!.words)).toEqual(wordsUpTo(300));
});
