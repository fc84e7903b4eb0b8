import { transportSuite } from '@kontiki/raft/testing';
import { until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { requestHeaders } from './headers.js';
import { connected, introduce, LoopbackMember } from './testing/loopback.js';
import type { PeerTransportOptions } from './transport.js';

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
