import { SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { bootstrap, type ChangeStep, type Message, RawNode } from '../../src/index.js';
import { MemoryLog } from '../../src/log/memory-log.js';
import type { Network } from '../../src/testing/network.js';
import { bytes, elect, inject, led, logOf, propose } from './cluster.js';

/** The leader and its followers. */
const [L, F, G] = [1n, 2n, 3n];
/** Without quorum checks, a follower votes although it has a leader. */
const READS = { directReads: () => true, checkQuorum: false };
const BOTH = { ...READS, followerCommit: () => true };

const statusOf = (network: Network, id: bigint) => network.member(id).node.status();
const indexesAt = (network: Network, id: bigint) => network.member(id).reads.map(({ index }) => index);
const isAcknowledgement = ({ type }: Message) => type === 'appendReply';

function read(network: Network, id: bigint): readonly number[] {
  network.member(id).node.readIndex(bytes(`read of ${id}`));
  network.settle();
  return indexesAt(network, id);
}

function typesDuring(network: Network, act: () => unknown): readonly string[] {
  const types: string[] = [];
  network.onDeliver = ({ type }) => types.push(type);
  act();
  return types;
}

function change(network: Network, steps: readonly ChangeStep[], transition: 'auto' | 'jointExplicit' = 'auto'): void {
  for (const { node } of steps) if (!network.members.has(node)) network.add(node);
  network.member(L).node.proposeChange({ kind: 'changeV2', transition, steps, context: new Uint8Array(0) });
  network.settle();
}

/** Clusters in which the leader and the given member are no quorum. */
const WITHOUT_PAIR: [string, bigint, number, (network: Network) => void][] = [
  ['a learner', 4n, 3, (network) => change(network, [{ action: 'addLearner', node: 4n }])],
  ['one of four voters', F, 4, () => {}],
  ['one of five voters', F, 5, () => {}],
  [
    'a voter of only one half of a joint configuration',
    4n,
    3,
    (network) =>
      change(
        network,
        [
          { action: 'addVoter', node: 4n },
          { action: 'remove', node: G },
        ],
        'jointExplicit',
      ),
  ],
];

describe('a read at a follower', () => {
  it('takes a request and its reply', () => {
    const network = led(3, READS);
    expect(typesDuring(network, () => read(network, F))).toEqual(['readIndex', 'readIndexReply']);
    expect(indexesAt(network, F)).toEqual([1]);
  });

  it('takes a round of heartbeats without the option', () => {
    const network = led(3);
    expect(typesDuring(network, () => read(network, F))).toContain('heartbeatReply');
  });

  it.each(WITHOUT_PAIR)('is not confirmed by %s', (_, id, size, prepare) => {
    const network = led(size, READS);
    prepare(network);
    network.isolate(L, id);
    expect(read(network, id)).toEqual([]);
    expect(network.member(L).node.canReadFor(id, 1)).toBe(false);
    network.heal();
    network.tick(L);
    expect(indexesAt(network, id)).toHaveLength(1);
  });

  it('confirms no other read, because it may have been delayed', () => {
    const network = led(3, READS);
    network.member(F).node.readIndex(bytes('early'));
    network.member(F).pump();
    const delayed = network.inFlight.pop()!;
    network.isolate(L);
    elect(network, G);
    propose(network, G, 'unknown to L');
    read(network, L);
    inject(network, delayed);
    expect(indexesAt(network, L)).toEqual([]);
    expect(network.member(L).node.canReadFor(F, statusOf(network, F).term)).toBe(false);
  });

  it('waits until a new leader has committed an entry', () => {
    const network = led(3, READS);
    network.loses = isAcknowledgement;
    elect(network, G);
    expect(read(network, F)).toEqual([]);
  });
});

describe('an offer', () => {
  it('lets followers apply a write before the leader has their acknowledgements', () => {
    const network = led(3, BOTH);
    network.loses = isAcknowledgement;
    propose(network, F, 'a');
    expect(network.running.map(({ applied }) => applied)).toEqual([1, 2, 2]);
  });

  it('needs no more messages than a write without it', () => {
    const [plain, offering] = [led(3), led(3, BOTH)].map((each) => typesDuring(each, () => propose(each, F, 'a')));
    expect(offering!.length).toBeLessThanOrEqual(plain!.length);
  });

  it.each(WITHOUT_PAIR)('is not made to %s', (_, id, size, prepare) => {
    const network = led(size, BOTH);
    prepare(network);
    network.isolate(L, id);
    propose(network, L, 'a');
    const { commit, durable } = statusOf(network, id);
    expect(commit).toBe(durable - 1);
  });

  it.each([L, F])('commits nothing until the entry is durable on member %s', (id) => {
    const network = led(3, BOTH);
    network.isolate(G);
    network.stallDisk(id);
    network.loses = isAcknowledgement;
    propose(network, L, 'a');
    expect(statusOf(network, F)).toMatchObject({ last: 2, commit: 1 });
    network.resumeDisk(id);
    network.settle();
    expect(statusOf(network, F).commit).toBe(2);
  });

  it.each([L, F, G])('leaves the others serving while the disk of member %s hangs', (id) => {
    const network = led(3, BOTH);
    network.stallDisk(id);
    propose(network, L, 'a');
    for (const other of [L, F, G].filter((each) => each !== id)) {
      expect([network.member(other).applied, ...read(network, other)]).toEqual([2, 2]);
    }
  });

  it('is not made while a membership change is pending', () => {
    const network = led(3, BOTH);
    network.loses = isAcknowledgement;
    change(network, [{ action: 'addVoter', node: 4n }]);
    propose(network, L, 'needs three of four');
    expect(statusOf(network, F)).toMatchObject({ durable: 3, commit: 1 });
  });

  it('does not commit an entry of an earlier term at its index', () => {
    const network = led(3, BOTH);
    network.isolate(L);
    propose(network, L, 'lost', 'lost');
    elect(network, G);
    propose(network, G, 'kept');
    inject(network, { type: 'heartbeat', from: G, to: L, term: 2, commit: 0, context: bytes(''), offer: 3 });
    expect(statusOf(network, L)).toMatchObject({ durable: 3, commit: 1 });
    network.heal();
    network.tick(G);
    expect(logOf(network.member(L))).toEqual(['1/1', '2/2', '3/2 kept']);
  });

  it('does not commit the entries of a later leader', () => {
    const network = led(3, BOTH);
    network.loses = ({ type }) => type === 'append';
    propose(network, L, 'only offered');
    network.member(L).crash();
    network.loses = isAcknowledgement;
    elect(network, G);
    expect(statusOf(network, F)).toMatchObject({ term: 2, durable: 2, commit: 1 });
  });

  it('is part of every later read and forwarded request', () => {
    const network = led(3, BOTH);
    const { node } = network.member(L);
    network.loses = (message) => isAcknowledgement(message) || (message.type === 'append' && message.to === G);
    propose(network, F, 'acknowledged by F');
    expect([L, F, G].map((id) => read(network, id))).toEqual([[], [2], []]);
    expect(node.canReadFor(G, 1)).toBe(false);
    network.loses = () => false;
    network.tick(L);
    expect([L, F, G].map((id) => indexesAt(network, id))).toEqual([[2], [2], [2]]);
    expect(node.canReadFor(G, 1)).toBe(true);
  });

  it.each([
    ['accepts offers', BOTH],
    ['runs etcd', { ...BOTH, directReads: () => false, followerCommit: (id: bigint) => id === G }],
  ])('that is lost with its leader leaves no read waiting at a follower that %s', (_, options) => {
    const network = led(3, options);
    network.loses = ({ type }) => type === 'append';
    propose(network, L, 'a', 'b', 'c');
    expect(read(network, F)).toEqual([]);
    network.member(L).crash();
    network.loses = () => false;
    elect(network, G);
    expect(read(network, F)).toEqual([network.member(F).applied]);
  });

  it('does not look like a leader with another history', () => {
    const network = led(3, BOTH);
    const appends: Message[] = [];
    network.onDeliver = (message) => message.type === 'append' && message.to === F && appends.push(message);
    network.loses = isAcknowledgement;
    propose(network, L, 'a');
    inject(network, appends[0]!);
    network.settle();
    network.loses = () => false;
    expect(typesDuring(network, () => network.tick(L))).toContain('readIndexReply');
  });
});

describe('a member that stores two membership changes at once', () => {
  /** Voters 4 and 5 were added, which G has missed. It is about to write both changes. */
  function catchingUp(): Network {
    const network = led(3, BOTH);
    network.isolate(G);
    network.loses = ({ to }) => to === G;
    change(network, [{ action: 'addVoter', node: 4n }]);
    change(network, [{ action: 'addVoter', node: 5n }]);
    network.heal();
    network.loses = () => false;
    network.member(L).node.tick();
    network.member(L).pump();
    while (statusOf(network, G).last < 3) network.round();
    return network;
  }

  it('stores their commit with them', () => {
    const { persist } = catchingUp().member(G).writes.at(-1)!;
    expect(persist).toMatchObject({ entries: [{ index: 2 }, { index: 3 }], hardState: { commit: 3 } });
  });

  it('does not take a part of the bootstrap entries for a cluster', () => {
    const { entries } = bootstrap([L, F, G].map((id) => ({ id })));
    const log = new MemoryLog(undefined, entries.slice(0, 2));
    const confState = { voters: [], learners: [] };
    const node = new RawNode({ raft: { id: L }, random: new SeededRandom(1), log, confState, applied: 0 });
    expect(node.status().commit).toBe(0);
  });

  it('is not elected by the first voters if a crash has kept only the entries', () => {
    const network = catchingUp();
    const member = network.member(G);
    const { entries } = member.writes.at(-1)!.persist!;
    member.crash();
    network.isolate(F, G);
    // Leaves the disk as a torn write does.
    member.restart();
    inject(network, { type: 'append', from: L, to: G, term: 1, prevIndex: 1, prevTerm: 1, entries, commit: 1 });
    network.settle();
    member.crash();
    member.restart();
    network.settle();
    elect(network, G);
    propose(network, L, 'acknowledged by 1, 4 and 5');
    expect(statusOf(network, L).commit).toBe(4);
    expect(statusOf(network, G).role).not.toBe('leader');
  });
});
