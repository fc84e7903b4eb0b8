import { SeededRandom } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { Message } from '../../src/index.js';
import { type MessageReceiver, type NodePorts, type SnapshotStreams, startRaftNode } from '../../src/node/index.js';
import { encode } from './test-cluster.js';
import { WordList } from './word-list.js';

it('the caller of a command that reaches its member within a snapshot is told that it is applied', async () => {
  const clock = new ManualClock();
  const receivers = new Map<bigint, MessageReceiver>();
  const streams = new Map<bigint, SnapshotStreams>();
  let deafId: bigint | undefined;
  const deliver = async (message: Message): Promise<void> => {
    const { from, to } = message;
    if (message.type !== 'snapshot') return to === deafId ? undefined : receivers.get(to)?.receive(message);
    const { meta } = message.snapshot;
    const data = await streams.get(to)!.write(meta, streams.get(from)!.read(message.snapshot));
    receivers.get(to)!.receive({ ...message, snapshot: { meta, data } });
    receivers.get(from)!.reportSnapshot(to, true);
  };
  const listen: NodePorts['listen'] = async ({ id, listen: address, snapshots }) => {
    streams.set(id, snapshots!);
    return {
      address,
      attach: (receiver) => void receivers.set(id, receiver),
      send: (messages) => void clock.after(1, () => messages.forEach((message) => void deliver(message))),
      ...{ connect() {}, disconnect() {}, isKnown: () => true, addressOf: () => undefined, async close() {} },
    };
  };
  const until = async (isDone: () => boolean): Promise<void> => {
    for (let step = 0; step < 1000 && !isDone(); step++) await clock.advance(20);
    expect(isDone()).toBe(true);
  };
  const lists = [new WordList(), new WordList(), new WordList()];
  const scheduler = { soon: (callback: () => void) => void clock.after(0, callback) };
  const nodes = await Promise.all(
    lists.map((stateMachine, i) =>
      startRaftNode({
        ...{ id: BigInt(i + 1), peers: { 1: 'a:1', 2: 'b:1', 3: 'c:1' }, directory: '/data', stateMachine },
        ...{ snapshotEveryEntries: 5, catchUpEntries: 0, timeoutMs: 60_000 },
        ports: { fileSystem: new MemoryFileSystem(), clock, random: new SeededRandom(i), scheduler, listen },
      }),
    ),
  );
  await until(() => nodes.every((node) => node.status().applied > 3));
  const leader = nodes.find((node) => node.status().role === 'leader')!;
  const follower = nodes.find((node) => node !== leader)!;

  deafId = follower.id;
  let outcome: unknown;
  void follower.propose(encode('mine')).then(
    (result) => (outcome = result),
    (error) => (outcome = error.code),
  );
  for (let i = 0; i < 30; i++) void leader.propose(encode('other'));
  await clock.advance(100);
  for (let i = 0; i < 30; i++) void leader.propose(encode('other'));
  await until(() => leader.status().first > 30);
  deafId = undefined;

  await until(() => outcome !== undefined);
  expect(outcome).toBe('RESULT_UNKNOWN');
  expect(lists[Number(follower.id) - 1]!.words.filter((word) => word === 'mine')).toHaveLength(1);
  await Promise.all(nodes.map((node) => node.close()));
});
