import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { STEADY, TestCluster } from './test-cluster.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(3);
});
afterEach(() => cluster.close());

it('warns once about unknown options and member ids', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const { node } = await cluster.start(1n, {
    peers: cluster.peersOf(1),
    ...({ timeoutMS: 1, preVote: true } as object),
  });
  for (let i = 0; i < 2; i++) {
    await node.removeMember(981n);
    void node.transferLeadership(982n);
    await expect(node.transferLeadership(982n)).rejects.toMatchObject({ code: 'INVALID_CHANGE' });
  }
  expect(warn.mock.calls.map(([message]) => message)).toEqual(
    ['"timeoutMs"?', '"raft.preVote"?', '981', '982'].map((part) => expect.stringContaining(part)),
  );
});

it('a transfer of the leadership resolves when the target leads', async () => {
  const [, two, three] = await Promise.all([1n, 2n, 3n].map((id) => cluster.start(id, STEADY)));
  await two!.node.transferLeadership(3n);
  expect(three!.node.isLeader).toBe(true);
});

it('a transfer of the leadership rejects if the target is down', async () => {
  const [one] = await Promise.all([1n, 2n].map((id) => cluster.start(id)));
  await expect(one!.node.transferLeadership(3n)).rejects.toThrow('has not become the leader');
});
