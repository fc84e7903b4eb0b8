import { readFile, writeFile } from 'node:fs/promises';
import { SeededRandom } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { eventLoop } from '../../src/driver/scheduler.js';
import { type NodePorts, recoverRaftNode, restoreRaftNode, TcpTransport } from '../../src/node/index.js';
import { encode, TestCluster } from './test-cluster.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(4);
});
afterEach(() => cluster.close());

const WORDS = Array.from({ length: 30 }, (_, i) => `${i}`);

it('a cluster is recovered from one directory, stops its old members, and grows again', async () => {
  const peers = cluster.peersOf(1, 2, 3);
  const [, two] = await Promise.all([1n, 2n, 3n].map((id) => cluster.start(id, { peers })));
  for (const word of WORDS) await two!.node.propose(encode(word));
  for (const { node } of cluster.running.values()) await node.ready;
  const member = { id: 2n, directory: cluster.path(2n) };
  await expect(recoverRaftNode(member)).rejects.toThrow('in use');
  for (const id of [1n, 2n, 3n]) await cluster.stop(id);
  await expect(recoverRaftNode({ ...member, id: 1n })).rejects.toThrow('belongs to member 2');
  await expect(recoverRaftNode({ ...member, directory: cluster.path('none') })).rejects.toThrow('nothing to recover');
  expect(await recoverRaftNode({ ...member, dryRun: true })).toEqual(await recoverRaftNode(member));

  const { node, list } = await cluster.start(2n, { peers });
  expect(await node.propose(encode('after'))).toBe(31);
  for (const id of [1n, 3n]) {
    await expect((await cluster.start(id, { peers })).node.closed).rejects.toThrow('a recovery or a restore');
  }
  await node.addLearner(4n, cluster.peersOf(4)[4]!);
  const four = await cluster.start(4n, { join: true, peers: cluster.peersOf(4) });
  await node.addVoter(4n);
  expect(node.members.map(({ id }) => id)).toEqual([2n, 4n]);
  expect([list.words, await four.node.read(() => four.list.words)]).toEqual(Array(2).fill([...WORDS, 'after']));
});

it('a new cluster begins with a saved snapshot, but not with a damaged one or in a used directory', async () => {
  const { node } = await cluster.start(1n, { peers: cluster.peersOf(1) });
  for (const word of WORDS) await node.propose(encode(word));
  const snapshot = cluster.path('saved');
  const { index } = await node.saveSnapshot(snapshot);
  await node.propose(encode('later'));
  const { term } = node.metrics();
  await cluster.stop(1n);
  await expect(restoreRaftNode({ snapshot, id: 1n, directory: cluster.path(1n) })).rejects.toThrow('empty directory');

  const member = { id: 2n, directory: cluster.path(2n) };
  await writeFile(cluster.path('cut'), (await readFile(snapshot)).subarray(0, -20));
  await expect(restoreRaftNode({ ...member, snapshot: cluster.path('cut') })).rejects.toThrow('incomplete');
  await expect(cluster.start(2n, { peers: cluster.peersOf(2) })).rejects.toThrow('call restoreRaftNode again');
  expect(await restoreRaftNode({ ...member, snapshot })).toEqual({ index });

  const two = await cluster.start(2n, { peers: cluster.peersOf(2) });
  await two.node.addLearner(3n, cluster.peersOf(3)[3]!);
  const three = await cluster.start(3n, { join: true, peers: cluster.peersOf(3) });
  expect(await three.node.read(() => three.list.words)).toEqual(WORDS);
  expect(two.node.metrics().term).toBeGreaterThan(term);
  expect(three.node.metrics().clusterId).not.toBe(node.metrics().clusterId);
});

it.each(['restoreRaftNode', 'recoverRaftNode'] as const)("the manual's %s keeps a cluster's name", async (call) => {
  const options = { peers: cluster.peersOf(1), cluster: 'shop' };
  const { node } = await cluster.start(1n, options);
  await node.propose(encode('a'));
  await node.saveSnapshot(cluster.path('saved'));
  await cluster.stop(1n);
  if (call === 'restoreRaftNode') await cluster.wipe(1n);
  const page = await readFile(new URL('../../docs/recovery.md', import.meta.url), 'utf8');
  const code = new RegExp(`^await (${call}.*)`, 'm').exec(page)![1]!.replace("'/backups/monday'", 'snapshot');
  const run = new Function(call, 'directory', 'snapshot', `return ${code}`);
  await run({ restoreRaftNode, recoverRaftNode }[call], cluster.path(1n), cluster.path('saved'));
  const again = await cluster.start(1n, options);
  expect(await again.node.read(() => again.list.words)).toEqual(['a']);
});

it('unknown options change nothing', async () => {
  const { node } = await cluster.start(1n, { peers: cluster.peersOf(1) });
  await node.propose(encode('a'));
  const snapshot = cluster.path('saved');
  await node.saveSnapshot(snapshot);
  await cluster.stop(1n);
  const member = { id: 1n, directory: cluster.path(1n) };
  const identity = (): Promise<string> => readFile(`${member.directory}/identity.json`, 'utf8');
  const before = await identity();
  await expect(recoverRaftNode({ ...member, dryrun: true } as never)).rejects.toThrow('no option dryrun');
  await expect(recoverRaftNode({ ...member, dryRun: '' } as never)).rejects.toThrow('true or false');
  const restore = { id: 2n, directory: cluster.path(2n), snapshot, dryRun: true };
  await expect(restoreRaftNode(restore)).rejects.toThrow('no option dryRun');
  expect(await identity()).toBe(before);
});

it('of two members that were restored from one snapshot, the later one stops', async () => {
  const { node } = await cluster.start(3n, { peers: cluster.peersOf(3) });
  const snapshot = cluster.path('saved');
  await node.saveSnapshot(snapshot);
  for (const id of [1n, 2n]) await restoreRaftNode({ id, directory: cluster.path(id), snapshot });
  const one = await cluster.start(1n, { peers: cluster.peersOf(1) });
  await one.node.ready;
  const two = await cluster.start(2n, { peers: cluster.peersOf(1, 2, 3) });
  await expect(two.node.closed).rejects.toThrow('one member only');
  expect([await one.node.propose(encode('a')), await node.propose(encode('a'))]).toEqual([1, 1]);
});

it('a power cut at any step of a recovery or a restore is mended by calling it again', async () => {
  const random = new SeededRandom(1);
  const portsOf = (fileSystem: MemoryFileSystem): NodePorts => ({
    fileSystem,
    random,
    clock: systemClock,
    scheduler: eventLoop,
    listen: TcpTransport.listen,
  });
  const start = (disk: MemoryFileSystem, directory: string) =>
    cluster.start(1n, { peers: cluster.peersOf(1), directory, tickMs: 5, ports: portsOf(disk) });
  const original = new MemoryFileSystem();
  const { node: lost } = await start(original, '/old');
  await lost.propose(encode('a'));
  await lost.saveSnapshot('/old/saved');
  await lost.addVoter(2n, cluster.peersOf(2)[2]!, { force: true });
  await lost.close();

  const procedures = {
    '/old': (on: MemoryFileSystem) => recoverRaftNode({ id: 1n, directory: '/old', ports: portsOf(on) }),
    '/new': (on: MemoryFileSystem) =>
      restoreRaftNode({ id: 1n, directory: '/new', snapshot: '/old/saved', ports: portsOf(on) }),
  };
  for (const [directory, procedure] of Object.entries(procedures)) {
    for (let steps = 0, isComplete = false; !isComplete; steps++) {
      const running = new MemoryFileSystem();
      for (const path of original.paths()) running.alter(path, () => original.contents(path).slice());
      let [left, cut]: [number, MemoryFileSystem | undefined] = [steps, undefined];
      running.before = () => {
        if (left-- === 0) cut = running.powerCut(random);
      };
      await procedure(running).catch((error: unknown) => expect(cut, String(error)).toBeDefined());
      running.before = () => {};
      isComplete = cut === undefined;
      if (cut !== undefined)
        await procedure(cut).catch((error: Error) => expect(error.message).toContain('belongs to a member'));
      const { node, list } = await start(cut ?? running, directory);
      expect(await node.read(() => list.words)).toEqual(['a']);
      await node.close();
    }
  }
});

it('a cluster is recovered from a voter that was added after its last snapshot', async () => {
  const { node } = await cluster.start(1n, { peers: cluster.peersOf(1), snapshotEveryEntries: 1000 });
  for (const word of WORDS) await node.propose(encode(word));
  await node.addLearner(4n, cluster.peersOf(4)[4]!);
  const joining = { join: true, peers: cluster.peersOf(4), raft: { maxApplyBytes: 1 } };
  await cluster.start(4n, joining);
  await node.addVoter(4n);
  for (const id of [1n, 4n]) await cluster.stop(id);
  await recoverRaftNode({ id: 4n, directory: cluster.path(4n) });
  expect(await (await cluster.start(4n, joining)).node.propose(encode('after'))).toBe(31);
});
