import { afterEach, expect, it, vi } from 'vitest';
import { TcpTransport } from '../../src/node/index.js';
import { Admission } from '../../src/node/membership/admission.js';
import { STEADY, TestCluster } from './test-cluster.js';

let cluster: TestCluster;
afterEach(async () => {
  vi.restoreAllMocks();
  await cluster.close();
});

it.each([
  ['this release', true],
  ['an earlier release', undefined],
])('a read at a follower whose leader introduces itself as %s', async (_, directReads) => {
  const { describe } = Admission.prototype;
  if (directReads === undefined) {
    vi.spyOn(Admission.prototype, 'describe').mockImplementation(function (this: Admission, peer) {
      return JSON.stringify({ ...JSON.parse(describe.call(this, peer)), directReads });
    });
  }
  cluster = await TestCluster.create(3);
  const nodes = (await Promise.all([1n, 2n, 3n].map((id) => cluster.start(id, STEADY)))).map(({ node }) => node);
  await Promise.all(nodes.map(({ ready }) => ready));
  const send = vi.spyOn(TcpTransport.prototype, 'send');
  await nodes.find((node) => node.status().role === 'follower')!.read(() => {});
  const request = send.mock.calls.flatMap(([messages]) => messages).find(({ type }) => type === 'readIndex')!;
  expect(request.term).toBe(directReads ? nodes[0]!.status().term : 0);
});

it('refuses followerCommit, which its transport does not carry', async () => {
  cluster = await TestCluster.create(1);
  const starting = cluster.start(1n, { raft: { followerCommit: () => true } as never });
  await expect(starting).rejects.toMatchObject({
    code: 'INVALID_OPTIONS',
    message: expect.stringContaining('followerCommit'),
  });
});
