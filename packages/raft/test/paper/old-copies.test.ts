/** Raft assumes that a majority keeps what it has written. These tests break that assumption. */
import { expect, it } from 'vitest';
import type { Message } from '../../src/index.js';
import type { Network } from '../../src/testing/network.js';
import { elect, inject, led, logOf, propose, sentBy } from './cluster.js';

/** Member 3 has committed three proposals of term 1. The others have lost them, and are in term 1 again. */
function withRolledBackMajority(): Network {
  const network = led(3);
  propose(network, 1n, 'a', 'b', 'c');
  network.isolate(3n);
  for (const id of [1n, 2n]) network.add(id);
  elect(network, 1n);
  // A driver drops these as invalid.
  network.loses = (message) =>
    message.type === 'appendReply' && message.index > network.member(message.to).node.status().last;
  return network;
}

it.each([
  { proposals: [], isCompacted: false, proof: 'committed only up to 1' },
  { proposals: ['x'], isCompacted: true, proof: 'committed only up to 2' },
  { proposals: ['a', 'x'], isCompacted: false, proof: 'different contents in entry 3' },
  { proposals: ['x', 'b', 'c', 'd'], isCompacted: false, proof: 'different contents in entry 2' },
])('a member stops and keeps its log if a leader of its term has $proof', ({ proposals, isCompacted, proof }) => {
  const network = withRolledBackMajority();
  propose(network, 1n, ...proposals);
  if (isCompacted) network.member(3n).compact();
  const before = logOf(network.member(3n));
  network.heal();
  expect(() => network.tick(1n, 3)).toThrow(
    expect.objectContaining({ code: 'LOG_LOST', message: expect.stringContaining(proof) }),
  );
  expect(logOf(network.member(3n))).toEqual(before);
});

it('a member stops if the leader has a later term among the entries that it has compacted', () => {
  const network = withRolledBackMajority();
  network.member(1n).node.transferLeadership(2n);
  network.settle();
  network.member(3n).compact();
  network.heal();
  expect(() => network.tick(2n, 3)).toThrow('has committed entry 4 of term 1');
});

it('messages that arrive again, in reverse order and after a restart, stop no member', () => {
  const network = led(3);
  const history: Message[] = [];
  network.onDeliver = (message) => history.push(message);
  for (const data of ['a', 'b', 'c', 'd']) {
    propose(network, 1n, data);
    if (data === 'c') network.member(3n).compact();
    network.member(2n).crash();
    network.member(2n).restart();
    for (const message of history.toReversed()) inject(network, message);
    network.settle();
  }
  expect(history.map(({ type }) => type)).toContain('readIndexReply');
  expect(network.running.map(({ applied }) => applied)).toEqual([5, 5, 5]);
});

it("the read index of a later leader proves nothing, because etcd's single voter replies before it knows it", () => {
  const network = led(3);
  propose(network, 1n, 'a', 'b');
  const append = { type: 'append', from: 1n, to: 3n, prevIndex: 1, prevTerm: 1, entries: [], commit: 1 } as const;
  for (const term of [1, 2]) inject(network, { ...append, term });
  const requests = sentBy(network, 3n).filter((message) => message.type === 'readIndex');
  expect(requests).toHaveLength(1);
  const reply = { type: 'readIndexReply', from: 1n, to: 3n, term: 2, index: 1, context: requests[0]!.context } as const;
  expect(() => inject(network, reply)).not.toThrow();
});
