import type { Message } from '@kontiki/raft';
import { transportSuite } from '@kontiki/raft/testing';
import { noopLogger } from '@kontiki/std';
import { until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { requestHeaders } from './headers.js';
import { connected, introduce, LoopbackMember } from './testing/loopback.js';
import type { PeerTransportOptions } from './transport.js';
import { MessageDecoder } from './wire/message-stream.js';

const running: LoopbackMember[] = [];
afterEach(async () => {
  await Promise.all(running.splice(0).map((member) => member.stop()));
});

async function members(count: number, options: Partial<PeerTransportOptions> = {}): Promise<LoopbackMember[]> {
  const started = await Promise.all(
    Array.from({ length: count }, (_, i) => LoopbackMember.start(BigInt(i + 1), options)),
  );
  running.push(...started);
  return started;
}

async function cluster(count: number, options: Partial<PeerTransportOptions> = {}): Promise<LoopbackMember[]> {
  const started = await members(count, options);
  introduce(started);
  await connected(started);
  return started;
}

/** Runs the common transport tests of `@kontiki/raft`. */
function suite(pair: () => Promise<readonly [LoopbackMember, LoopbackMember]>): void {
  const cases = transportSuite({
    async open() {
      const [one, two] = await pair();
      let sent = 0;
      return {
        transport: {
          send(messages) {
            sent += messages.filter(({ to }) => to === two.id).length;
            one.transport.send(messages);
          },
        },
        received: two.received,
        settle: async () => void (await until(() => two.received.length >= sent, 'every message')),
        close: async () => {},
      };
    },
  });
  it.each(cases.map((one) => [one.name, one] as const))('%s', (_, { run }) => run());
}

describe('over streams', () => {
  suite(async () => (await cluster(2)) as [LoopbackMember, LoopbackMember]);
});

describe('without streams', () => {
  suite(async () => {
    const [one, two] = (await members(2)) as [LoopbackMember, LoopbackMember];
    // It has no peers, so it rejects all stream requests and makes none.
    one.transport.addPeer(two.id, [two.url]);
    return [one, two];
  });
});

it('reports a delivered snapshot', async () => {
  const [one, two] = (await cluster(2)) as [LoopbackMember, LoopbackMember];
  const meta = { index: 7, term: 2, confState: { voters: [1n, 2n], learners: [] } };
  one.transport.send([{ type: 'snapshot', from: 1n, to: 2n, term: 2, snapshot: { meta, data: Uint8Array.of(1) } }]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, true]]);
  expect(two.received.map(({ type }) => type)).toEqual(['snapshot']);
});

it('remembers that a peer keeps the term of proposals until it returns as a program that does not', async () => {
  const [one, two] = (await cluster(2)) as [LoopbackMember, LoopbackMember];
  await running.pop()!.stop();
  expect(one.transport.keepsProposalTerm(two.id)).toBe(true);
  const identity = { memberId: two.id, clusterId: 0xc1n, serverVersion: '3.6.14', minClusterVersion: '3.0.0' };
  const { 'X-Kontiki-Proposal-Term': _, ...headers } = requestHeaders(identity, [two.url]);
  await (await fetch(`${one.url}/raft`, { method: 'POST', headers })).text();
  expect(one.transport.keepsProposalTerm(two.id)).toBe(false);
});

describe('terms of reads, and offers', () => {
  const envelope = { from: 1n, to: 2n, term: 3, context: Uint8Array.of(1) };
  const messages: Message[] = [
    { ...envelope, type: 'heartbeat', commit: 1, offer: 2 },
    { ...envelope, type: 'readIndexReply', index: 2, isOffer: true },
    { ...envelope, type: 'readIndex' },
  ];
  const describeAll = (received: readonly Message[]) => received.map(({ type, term }) => `${type} ${term}`);

  it.each([
    [true, ['heartbeat 3', 'readIndexReply 3', 'readIndex 3']],
    [false, ['readIndex 3']],
  ])('reach a peer with followerCommit %s as far as it has asked for them', async (followerCommit, expected) => {
    const [one, two] = (await cluster(2, { followerCommit })) as [LoopbackMember, LoopbackMember];
    one.transport.send(messages);
    await until(() => two.received.at(-1)?.type === 'readIndex');
    expect(describeAll(two.received)).toEqual(expected);
  });

  it('are not sent in single requests', async () => {
    const [one, two] = (await cluster(2, { followerCommit: true })) as [LoopbackMember, LoopbackMember];
    two.transport.removePeer(one.id);
    await until(() => !one.transport.featuresOf(two.id).directReads);
    one.transport.send(messages);
    await until(() => two.received.length > 0);
    expect(describeAll(two.received)).toEqual(['readIndex 0']);
  });

  it('are not sent to a peer that returns as an earlier release', async () => {
    const [one, two] = (await cluster(2, { followerCommit: true })) as [LoopbackMember, LoopbackMember];
    await running.pop()!.stop();
    const identity = { memberId: two.id, clusterId: 0xc1n, serverVersion: '3.6.14', minClusterVersion: '3.0.0' };
    const { 'X-Kontiki-Raft-Features': _, ...headers } = requestHeaders(identity, [two.url]);
    const stream = await fetch(`${one.url}/raft/stream/message/2`, { headers: { ...headers, 'X-Raft-To': '1' } });
    one.transport.send(messages);
    const received: Message[] = [];
    const decoder = new MessageDecoder(1024);
    for await (const chunk of stream.body!) {
      decoder.push(chunk, (message) => received.push(message!));
      if (received.length > 0) break;
    }
    expect(describeAll(received)).toEqual(['readIndex 0']);
  });
});

it("a member logs etcd's line about a connected peer, for which Bitnami's entry script waits", async () => {
  const messages: string[] = [];
  await cluster(2, { logger: { ...noopLogger, info: (message) => void messages.push(message) } });
  expect(messages).toContain('established TCP streaming connection with remote peer');
});
