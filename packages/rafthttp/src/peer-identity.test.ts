import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { until } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import { connected } from './testing/loopback.js';
import { append, commits, heartbeat, propose, WiredMembers } from './testing/wired-members.js';
import { MessageEncoder } from './wire/message-stream.js';

const members = new WiredMembers();
afterEach(() => members.stop());

it('accepts neither a stream nor a removal from a server of another cluster', async () => {
  let requests = 0;
  const other = createServer((request, response) => {
    requests++;
    const message = request.url?.includes('message') === true;
    response.writeHead(message ? 200 : 410);
    response.end(
      message
        ? Buffer.concat(new MessageEncoder().encode({ type: 'timeoutNow', from: 2n, to: 1n, term: 1 }))
        : 'removed',
    );
  });
  other.listen(0, '127.0.0.1');
  await once(other, 'listening');
  members.add({
    stop: async () => {
      other.close();
      other.closeAllConnections();
    },
  });
  const one = await members.start(1n, { limits: { retryMs: 5, retryMaxMs: 10 } });
  one.transport.addPeer(2n, [`http://127.0.0.1:${(other.address() as AddressInfo).port}`]);
  await until(() => requests > 6);
  expect([one.removals, one.received]).toEqual([0, []]);
});

it('ignores messages with the id of another peer', async () => {
  const { one, two } = await members.startPair();
  one.transport.send([{ ...heartbeat(1), from: 3n }, { ...propose(1), from: 3n }, heartbeat(2)]);
  await until(() => commits(two).length > 0 && two.received.length >= 2);
  expect(two.received.map(({ type, from }) => [type, from])).toEqual([
    ['propose', 3n],
    ['heartbeat', 1n],
  ]);
});

it('responds to a member that is not in its membership yet', async () => {
  const leader = await members.start(1n);
  const behind = await members.start(2n);
  // It joined and became the leader while the other member was down.
  leader.transport.addPeer(2n, [behind.url]);
  leader.transport.send([append(0, 10)]);
  await until(() => behind.received.length > 0);
  behind.transport.send([
    { type: 'appendReply', from: 2n, to: 1n, term: 1, index: 1, reject: false, hintIndex: 0, hintTerm: 0 },
  ]);
  await until(() => leader.received.length > 0);
  expect(leader.received[0]).toMatchObject({ type: 'appendReply', from: 2n });
  // After it is added, it gets streams like any other member.
  behind.transport.addPeer(1n, [leader.url]);
  await connected([leader, behind]);
});

it('limits the number of unknown peers', async () => {
  const one = await members.start(1n, { limits: { maxUnknownPeers: 3 } });
  for (let id = 10; id < 30; id++) {
    const sent = request(`${one.url}/raft/stream/message/${id.toString(16)}`, {
      agent: false,
      headers: {
        'X-Server-From': id.toString(16),
        'X-PeerURLs': 'http://127.0.0.1:1',
        'X-Etcd-Cluster-ID': 'c1',
        'X-Server-Version': '3.5.30',
        'X-Min-Cluster-Version': '3.0.0',
        'X-Raft-To': '1',
      },
    });
    sent.end();
    const [response] = await once(sent, 'response');
    response.resume();
  }
  for (let id = 10n; id < 30n; id++) one.transport.send([{ type: 'timeoutNow', from: 1n, to: id, term: 1 }]);
  await until(() => one.unreachable.length >= 3);
  expect(one.unreachable.toSorted()).toEqual([27n, 28n, 29n]);
});

it('has no connection to a removed peer', async () => {
  const { one, two, toOne, toTwo } = await members.startPair();
  one.removed.add(2n);
  one.transport.removePeer(2n);
  await until(() => two.removals > 0);
  two.transport.removePeer(1n);
  await until(() => toOne.connections === 0 && toTwo.connections === 0);
  one.transport.send([heartbeat(1)]);
  expect(one.transport.activeSince(2n)).toBeUndefined();
});
