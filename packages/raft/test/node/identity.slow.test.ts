import { cp, rm } from 'node:fs/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { recoverRaftNode } from '../../src/node/index.js';
import { encode, STEADY, TestCluster, type TestMember } from './test-cluster.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(6);
});
afterEach(() => cluster.close());

const MISMATCH = { code: 'CLUSTER_MISMATCH' };
const LONG = { timeout: 20_000 };

function start(id: number, ...peers: number[]): Promise<TestMember> {
  return cluster.start(BigInt(id), { peers: cluster.peersOf(...peers) });
}

/** Members 1 to 3, each of which has the word `a` and knows the others. */
async function startThree(): Promise<[TestMember, TestMember, TestMember]> {
  const members = await Promise.all([start(1, 1, 2, 3), start(2, 1, 2, 3), start(3, 1, 2, 3)]);
  await members[0].node.propose(encode('a'));
  for (const { node } of members) await node.read(() => {});
  await cluster.acquainted(1, 2, 3);
  return members;
}

const wordsOf = ({ node, list }: TestMember): Promise<string[]> => node.read(() => list.words);

it.each([[[4]], [[1, 2, 3, 4]]])(
  'a member without join and with the peers %j stops, and can join afterwards',
  async (peers) => {
    const [one] = await startThree();
    await one.node.addLearner(4n, cluster.peersOf(4)[4]!);
    const { node } = await start(4, ...peers);
    await expect(node.closed).rejects.toMatchObject({ ...MISMATCH, message: expect.stringContaining('join: true') });
    // A supervisor cannot make it serve either.
    await expect(start(4, ...peers)).rejects.toMatchObject(MISMATCH);

    await cluster.wipe(4n);
    const four = await cluster.start(4n, { join: true, peers: cluster.peersOf(4) });
    await one.node.addVoter(4n);
    expect(await wordsOf(four)).toEqual(['a']);
    expect(four.node.metrics().clusterId).toMatch(/^[0-9a-f]{16}$/);
    expect(four.node.metrics().clusterId).toBe(one.node.metrics().clusterId);
  },
);

it('a single member that restarts with more peers keeps its history, and the new founders stop', async () => {
  await (await start(1, 1)).node.propose(encode('a'));
  await cluster.stop(1n);
  const one = await start(1, 1, 2, 3);
  for (const id of [2, 3]) await expect((await start(id, 1, 2, 3)).node.closed).rejects.toMatchObject(MISMATCH);
  expect(await wordsOf(one)).toEqual(['a']);
});

it('no call has a result before the member knows the id of its cluster', async () => {
  const calls = [1, 2, 3].map(async (id) => {
    const { node } = await start(id, 1, 2, 3);
    const results = [node.ready, node.read(() => {}), node.propose(encode('a'))];
    return Promise.all(results.map((result) => result.then(() => node.metrics().clusterId)));
  });
  expect([...new Set((await Promise.all(calls)).flat())]).toEqual([expect.any(String)]);
});

it('a founder with other peers stops, and the others go on', async () => {
  const [one, , three] = await Promise.all([start(1, 1, 2, 3), start(2, 1, 2, 3), start(3, 1, 2, 3, 4)]);
  const stopped = expect(three.node.closed).rejects.toMatchObject(MISMATCH);
  await one.node.propose(encode('a'));
  await stopped;
  expect(await wordsOf(one)).toEqual(['a']);
});

it('members that lose their files and found the cluster again stop when one with the history returns', async () => {
  await startThree();
  for (const id of [1n, 2n, 3n]) await cluster.stop(id);
  for (const id of [2n, 3n]) await cluster.wipe(id);
  const again = await Promise.all([start(2, 1, 2, 3), start(3, 1, 2, 3)]);
  await again[0].node.propose(encode('other'));
  await again[1].node.read(() => {});
  const message = expect.stringMatching(/another id.*recoverRaftNode/);
  const stopped = again.map(({ node }) => expect(node.closed).rejects.toMatchObject({ ...MISMATCH, message }));
  const one = await start(1, 1, 2, 3);
  await Promise.all(stopped);
  expect(one.list.words).not.toContain('other');
});

it('a removed member of an earlier cluster stops nobody, also not at a restart', async () => {
  await startThree();
  for (const id of [1n, 2n, 3n]) await cluster.stop(id);
  for (const id of [1n, 2n]) await cluster.wipe(id);
  const [one] = await Promise.all([start(1, 1, 2, 3), start(2, 1, 2, 3)]);
  await one.node.propose(encode('new'));
  await one.node.removeMember(3n, { force: true });
  for (const id of [1n, 2n]) await cluster.stop(id);
  await start(3, 1, 2, 3);
  const warn = vi.fn();
  const logger = { warn, debug() {}, info() {}, error() {} };
  const again = await cluster.start(1n, { peers: cluster.peersOf(1, 2, 3), logger, ...STEADY });
  await vi.waitFor(() => expect(JSON.stringify(warn.mock.calls)).toContain('but member 3 to'), LONG);
  await start(2, 1, 2, 3);
  expect(await wordsOf(again)).toEqual(['new']);
});

it('an address that leads into another cluster with the same founders harms neither', async () => {
  const other = await TestCluster.create(2);
  try {
    const [one] = await Promise.all([start(1, 1), other.start(1n, { peers: other.peersOf(1) })]);
    await other.running.get(1n)!.node.addLearner(2n, other.peersOf(2)[2]!);
    const warn = vi.fn();
    const logger = { warn, debug() {}, info() {}, error() {} };
    const two = await other.start(2n, { join: true, peers: other.peersOf(2), logger });
    await two.node.propose(encode('theirs'));

    await one.node.addLearner(2n, two.node.address);
    await vi.waitFor(() => expect(JSON.stringify(warn.mock.calls)).toContain('member 1 belongs to cluster'), LONG);
    await one.node.propose(encode('ours'));
    expect([await wordsOf(one), await wordsOf(two)]).toEqual([['ours'], ['theirs']]);
  } finally {
    await other.close();
  }
});

it('a copy of a directory is refused beside the original, and after it', async () => {
  const [one] = await startThree();
  await cluster.stop(3n);
  await cp(cluster.path(3n), cluster.path('copy'), { recursive: true });
  const three = await start(3, 1, 2, 3);
  await three.node.ready;
  await cluster.acquainted(1, 2, 3);
  await cp(cluster.path(3n), cluster.path('live'), { recursive: true, filter: (path) => !path.includes('LOCK') });

  const elsewhere = { ...cluster.peersOf(1, 2), 3: cluster.peersOf(5)[5]! };
  const live = await cluster.start(3n, { directory: cluster.path('live'), peers: elsewhere });
  await expect(live.node.closed).rejects.toMatchObject({ code: 'LOG_LOST' });
  expect(await three.node.propose(encode('b'))).toBe(2);

  await three.node.close();
  const old = await cluster.start(3n, { directory: cluster.path('copy'), peers: cluster.peersOf(1, 2, 3) });
  await expect(old.node.closed).rejects.toThrow('outdated copy');

  // A member that has only moved is welcome.
  const moved = await cluster.start(3n, { peers: elsewhere });
  await one.node.propose(encode('c'));
  expect(await wordsOf(moved)).toEqual(['a', 'b', 'c']);
});

it('a directory with a history and without its identity founds no cluster', async () => {
  await (await start(1, 1)).node.propose(encode('a'));
  await cluster.stop(1n);
  await rm(`${cluster.path(1n)}/identity.json`);
  await expect(start(1, 1)).rejects.toThrow('no identity.json');
});

it('a joining member is not won over by one that has forgotten join', async () => {
  const one = await start(1, 1);
  await one.node.propose(encode('a'));
  const two = await cluster.start(2n, { join: true, peers: cluster.peersOf(2) });
  const warn = vi.fn();
  await cluster.start(3n, { peers: cluster.peersOf(2, 3), logger: { warn, debug() {}, info() {}, error() {} } });
  await expect.poll(() => JSON.stringify(warn.mock.calls), LONG).toContain('member 2 joins a cluster');
  await cluster.stop(3n);
  await one.node.addLearner(2n, cluster.peersOf(2)[2]!);
  expect(await wordsOf(two)).toEqual(['a']);
});

it('the founder of a recovered cluster stops if it returns without its directory', async () => {
  await startThree();
  for (const id of [1n, 2n, 3n]) await cluster.stop(id);
  await recoverRaftNode({ id: 3n, directory: cluster.path(3n) });
  const three = await start(3, 3);
  await three.node.addLearner(4n, cluster.peersOf(4)[4]!);
  await wordsOf(await cluster.start(4n, { join: true, peers: cluster.peersOf(4) }));
  await three.node.addVoter(4n);
  await cluster.acquainted(3, 4);
  await cluster.stop(3n);
  await cluster.wipe(3n);
  await expect((await start(3, 1, 2, 3)).node.closed).rejects.toMatchObject(MISMATCH);
});
