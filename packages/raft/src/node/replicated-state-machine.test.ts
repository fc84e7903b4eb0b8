import { expectTypeOf, it } from 'vitest';
import type { RaftNode } from './raft-node.js';
import type { ReplicatedStateMachine } from './replicated-state-machine.js';
import { startRaftNode } from './start-node.js';

const options = { id: 1n, peers: {}, directory: '' };
const rest = { snapshot: () => new Uint8Array(), restore() {} };

it('generic code can implement apply, and call it', () => {
  const start = <R>(apply: () => R) => startRaftNode({ ...options, stateMachine: { ...rest, apply } });
  const guarded = <R>(inner: ReplicatedStateMachine<R>): ReplicatedStateMachine<R | Error> => ({
    ...rest,
    apply: (command, index) => (command.length > 0 ? inner.apply(command, index) : new Error('empty')),
  });
  expectTypeOf(start<number>).returns.toEqualTypeOf<Promise<RaftNode<number>>>();
  expectTypeOf(guarded<number>).returns.toEqualTypeOf<ReplicatedStateMachine<number | Error>>();
});

it('apply may return anything but a promise', () => {
  expectTypeOf({ ...rest, apply: () => [0].push(1) }).toExtend<ReplicatedStateMachine<void>>();
  expectTypeOf({ ...rest, apply: (): unknown => 1 }).toExtend<ReplicatedStateMachine<unknown>>();
  expectTypeOf({ ...rest, apply: async () => {} }).not.toExtend<ReplicatedStateMachine<void>>();
  expectTypeOf({ ...rest, apply: async () => 1 }).not.toExtend<ReplicatedStateMachine<Promise<number>>>();
});
