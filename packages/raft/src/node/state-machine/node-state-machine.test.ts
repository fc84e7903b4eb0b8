import { expect, it } from 'vitest';
import type { ReplicatedStateMachine, SnapshotChunks } from '../replicated-state-machine.js';
import { encodeCommand, NodeStateMachine } from './node-state-machine.js';

const META = { index: 3, term: 1, confState: { voters: [1n], learners: [] } };

const bytesOf = (list: readonly string[]): Uint8Array[] => list.map((text) => Buffer.from(text));

/** A node with a list of texts, which are parts of its snapshot. */
function nodeWith(
  list: string[],
  read: () => AsyncIterable<Uint8Array>,
  snapshot: () => SnapshotChunks = () => bytesOf(list),
): NodeStateMachine<number> {
  const stateMachine: ReplicatedStateMachine<number> = {
    apply: (command) => list.push(Buffer.from(command).toString()),
    snapshot,
    async restore(snapshot) {
      list.length = 0;
      for await (const chunk of snapshot) list.push(Buffer.from(chunk).toString());
    },
  };
  return new NodeStateMachine({ stateMachine, read, onResult: () => {}, onMembers: () => {} });
}

it('restores what another node has captured, and tells while it does', async () => {
  const from: string[] = [];
  const source = nodeWith(from, () => expect.unreachable());
  const id = { session: 7n, sequence: 0, pendingFrom: 0 };
  const entry = { index: 1, term: 1, kind: 'normal', data: encodeCommand(id, Buffer.from('one')) } as const;
  source.apply([entry]);
  const captured = source.snapshot();
  const to: string[] = ['old'];
  const node = nodeWith(to, () => captured);
  const restored = node.restore({ meta: META, data: new Uint8Array(0) });
  expect(node.restoring).toBeDefined();
  await restored;
  expect(node.restoring).toBeUndefined();
  expect(to).toEqual(['one']);
  // The command is known: a copy of it has no effect.
  node.apply([{ ...entry, index: 4 }]);
  expect(to).toEqual(['one']);
});

it.each<readonly [string, (list: readonly string[]) => SnapshotChunks]>([
  [
    'generator',
    function* (list) {
      yield* bytesOf(list);
    },
  ],
  [
    'async generator',
    async function* (list) {
      yield* bytesOf(list);
    },
  ],
])('the snapshot of a %s lacks the commands that are applied before it is written', async (_, chunksOf) => {
  const from = ['one', 'two'];
  const captured = nodeWith(
    from,
    () => expect.unreachable(),
    () => chunksOf(from),
  ).snapshot();
  from.push('three');
  const to: string[] = [];
  await nodeWith(to, () => captured).restore({ meta: META, data: new Uint8Array(0) });
  expect(to).toEqual(['one', 'two']);
});

it('stays in restoration if the snapshot is incomplete', async () => {
  const node = nodeWith([], async function* () {
    yield Uint8Array.of(9);
  });
  await expect(node.restore({ meta: META, data: new Uint8Array(0) })).rejects.toThrow('no content');
  await expect(node.restoring).rejects.toThrow('no content');
});
