import { cp } from 'node:fs/promises';
import { SeededRandom } from '@kontiki/std';
import { afterEach, describe, expect, it } from 'vitest';
import { encode, freeAddresses, STEADY, TestCluster, type TestMember } from './test-cluster.js';

let cluster: TestCluster;
afterEach(() => cluster.close());

async function startAll(size: number): Promise<TestMember[]> {
  cluster = await TestCluster.create(size);
  return Promise.all(Array.from({ length: size }, (_, i) => cluster.start(BigInt(i + 1))));
}

describe('a cluster of nodes', () => {
  it.each([1, 2])('behaves like one list while members stop and start (seed %i)', async (seed) => {
    const random = new SeededRandom(seed);
    await startAll(3);
    const model: string[] = [];
    const any = (): TestMember => [...cluster.running.values()][random.int(cluster.running.size)]!;
    let stopped: bigint | undefined;
    for (let step = 0; step < 60; step++) {
      const kind = random.int(20);
      if (kind === 0) {
        if (stopped === undefined) {
          stopped = BigInt(1 + random.int(3));
          await cluster.stop(stopped);
        } else {
          await cluster.start(stopped);
          stopped = undefined;
        }
      } else if (kind < 4) {
        const { node, list } = any();
        expect(await node.read(() => [...list.words])).toEqual(model);
      } else {
        const words = Array.from({ length: 1 + random.int(4) }, (_, i) => `${step}.${i}`);
        const { node } = any();
        // A member that is catching up may get its commands within a snapshot, and then has no results.
        await node.ready;
        const results = await Promise.all(words.map((word) => node.propose(encode(word))));
        expect(results).toEqual(words.map((word) => model.push(word)));
      }
    }
    if (stopped !== undefined) await cluster.start(stopped);
    for (const { node, list } of cluster.running.values()) {
      expect(await node.read(() => list.words)).toEqual(model);
    }
  });

  it('rejects text as a command', async () => {
    const [first] = await startAll(1);
    expect(() => first!.node.propose('text' as never)).toThrow('a command must be a Uint8Array, not string');
    expect(await first!.node.propose(encode('a'))).toBe(1);
  });

  it('sends a snapshot to a member that was away for long', async () => {
    const [first] = await startAll(3);
    await first!.node.ready;
    await cluster.stop(3n);
    for (let i = 0; i < 100; i++) await first!.node.propose(encode(`${i}`));
    const { node, list } = await cluster.start(3n);
    await node.ready;
    expect(list.words).toHaveLength(100);
    expect(list.restored).toBeGreaterThan(0);
  });

  it('a member that has lost the end of its log does not start again', async () => {
    cluster = await TestCluster.create(3);
    const [first, , third] = await Promise.all([1n, 2n, 3n].map((id) => cluster.start(id, STEADY)));
    await third!.node.propose(encode('copied'));
    await cluster.acquainted(1, 2, 3);
    await cp(cluster.path(3n), cluster.path('copy'), { recursive: true, filter: (path) => !/LOCK|\.tmp$/.test(path) });
    await cluster.stop(2n);
    await first!.node.propose(encode('lost'));
    await cluster.start(2n, STEADY);
    await cluster.stop(3n);
    const onCopy = { ...STEADY, directory: cluster.path('copy') };
    await expect((await cluster.start(3n, onCopy)).node.closed).rejects.toThrow('its log ends at');
    await expect(cluster.start(3n, onCopy)).rejects.toMatchObject({ code: 'LOG_LOST' });
  });

  it('refuses a member that has lost its files, and goes on with a new one in its place', async () => {
    const [first] = await startAll(3);
    for (let i = 0; i < 50; i++) await first!.node.propose(encode(`${i}`));
    await cluster.running.get(3n)!.node.ready;
    await cluster.stop(3n);
    await cluster.wipe(3n);
    const { node: wiped } = await cluster.start(3n);
    cluster.running.delete(3n);
    await expect(wiped.closed).rejects.toMatchObject({
      code: 'LOG_LOST',
      message: expect.stringContaining('another id'),
    });
    await expect(wiped.propose(encode('lost'))).rejects.toMatchObject({ code: 'STOPPED' });

    await first!.node.removeMember(3n);
    const [address] = (await freeAddresses(1)) as [string];
    await first!.node.addLearner(4n, address);
    const { node: fourth, list } = await cluster.start(4n, { join: true, peers: { 4: address } });
    await fourth.ready;
    expect(list.words).toHaveLength(50);
    await fourth.addVoter(4n);
    expect(await fourth.propose(encode('from 4'))).toBe(51);
    expect(fourth.members.map(({ id, learner }) => [id, learner])).toEqual([
      [1n, false],
      [2n, false],
      [4n, false],
    ]);
    // It knows its peers after a restart, too.
    await cluster.stop(4n);
    const again = await cluster.start(4n, { join: true, peers: { 4: address } });
    expect(await again.node.propose(encode('again'))).toBe(52);
    await expect(first!.node.addVoter(3n, address)).rejects.toMatchObject({ code: 'INVALID_CHANGE' });
    // Its vote would count, but it could not be reached.
    await expect(first!.node.addVoter(9n)).rejects.toThrow('member 9 is unknown, and nobody could reach it');
  });

  it('ends a member that was removed', async () => {
    const [first, , third] = await startAll(3);
    await third!.node.ready;
    await first!.node.removeMember(3n);
    expect(await third!.node.closed).toBe('removed');
    expect(await first!.node.propose(encode('without 3'))).toBe(1);
  });
});

describe('a node', () => {
  it('rejects invalid options and names them', async () => {
    cluster = await TestCluster.create(1);
    await expect(cluster.start(2n)).rejects.toThrow('that of 2 is missing');
    await expect(cluster.start(1n, { peers: { 1: 'localhost' } })).rejects.toThrow("host:port, is 'localhost'");
    await expect(cluster.start(1n, { peers: { one: 'localhost:1' } })).rejects.toThrow("'one'");
    await cluster.start(1n);
    await expect(cluster.start(1n)).rejects.toThrow('in use');
  });

  it('does not open the directory of another member', async () => {
    cluster = await TestCluster.create(2);
    await cluster.start(1n);
    await cluster.stop(1n);
    await expect(cluster.start(1n, { cluster: 'other' })).rejects.toThrow("belongs to member 1 of cluster ''");
  });

  it('rejects calls without a majority, too large commands, aborted calls, and all after close', async () => {
    cluster = await TestCluster.create(2);
    const { node } = await cluster.start(1n, { timeoutMs: 50, maxCommandBytes: 10 });
    await expect(node.propose(encode('alone'))).rejects.toMatchObject({ code: 'NO_LEADER' });
    await expect(node.read(() => 0)).rejects.toMatchObject({ code: 'NO_LEADER' });
    await expect(node.propose(new Uint8Array(11))).rejects.toMatchObject({ code: 'COMMAND_TOO_LARGE' });
    const signal = AbortSignal.abort(new Error('not any more'));
    await expect(node.propose(encode('x'), { signal })).rejects.toThrow('not any more');
    const pending = node.propose(encode('pending'));
    await Promise.all([expect(pending).rejects.toMatchObject({ code: 'STOPPED' }), cluster.stop(1n)]);
    await expect(node.propose(encode('late'))).rejects.toMatchObject({ code: 'STOPPED' });
    await expect(node.ready).rejects.toMatchObject({ code: 'STOPPED' });
    expect(await node.closed).toBe('closed');
  });

  it('stops itself when the state machine throws, and reports the error', async () => {
    cluster = await TestCluster.create(1);
    const { node, list } = await cluster.start(1n);
    cluster.running.clear();
    list.apply = () => {
      throw new Error('a bug');
    };
    const failure = expect(node.closed).rejects.toMatchObject({ code: 'APPLY_FAILED' });
    await expect(node.propose(encode('x'))).rejects.toMatchObject({ code: 'STOPPED' });
    await failure;
  });
});
