import {
  AssertionError,
  assert,
  CALLBACK,
  checkBytes,
  checkOptionNames,
  copy,
  isBytes,
  messageOf,
  synchronous,
} from '@kontiki/std';
import type { ReplicatedStateMachine } from '../node/replicated-state-machine.js';
import { checkChunk, checkSnapshot } from '../node/state-machine/check-snapshot.js';
import { copyOfState } from '../node/state-machine/memory-state.js';
import { restoreFrom } from '../node/state-machine/restore-from.js';

type Machine = ReplicatedStateMachine<unknown>;

/**
 * Tests that the snapshots of a state in memory lose nothing. It applies the commands without a snapshot, and then again
 * with a snapshot and a restore at each point. The time grows with the square of their number.
 *
 * @param create  returns a state machine with a new, empty state
 * @param options.read  shows the state after each step. It is required if `apply` returns nothing
 * @throws AssertionError for the first result that differs, or the first method that fails
 */
export async function checkStateMachine<M extends Machine>(
  create: () => M,
  commands: readonly Uint8Array[],
  options?: { readonly read?: (stateMachine: M) => unknown },
): Promise<void> {
  assert(typeof create === 'function', 'checkStateMachine needs a function that creates the state machine');
  assert(Array.isArray(commands), 'checkStateMachine needs an array of commands');
  for (const command of commands) checkBytes(command, 'a command');
  checkOptionNames('checkStateMachine', options, { read: CALLBACK });
  // No imports, so that the other test tools can be bundled without Node.
  const { inspect, isDeepStrictEqual } = process.getBuiltinModule('node:util');
  const { deserialize, serialize } = process.getBuiltinModule('node:v8');
  const expected = new Map<string, unknown>();
  let run = 'without a snapshot';

  const compare = (what: string, value: unknown): void => {
    // A copy, because the value may be a part of the state.
    const actual: unknown = deserialize(serialize(value));
    const first = expected.getOrInsert(what, actual);
    if (isDeepStrictEqual(actual, first)) return;
    throw new AssertionError(`${what} is ${inspect(actual, { depth: 8 })}, but was ${inspect(first, { depth: 8 })}`);
  };
  const read = async (machine: M, count: number): Promise<void> => {
    if (options?.read) compare(`the state after ${count} commands`, await options.read(machine));
  };
  const apply = async (machine: M, from: number, to: number): Promise<M> => {
    for (let count = from + 1; count <= to; count++) {
      const result = machine.apply(Buffer.from(commands[count - 1]!), count);
      compare(`the result of command ${count}`, synchronous(result, 'stateMachine.apply'));
      await read(machine, count);
    }
    return machine;
  };

  try {
    await read(create(), 0);
    const [empty] = expected.values();
    await apply(create(), 0, commands.length);
    const isVisible = expected.values().some((value) => value !== undefined && !isDeepStrictEqual(value, empty));
    assert(isVisible, 'no command has a visible effect: return a result from apply, or pass { read } that gives data');
    for (let count = 0; count <= commands.length; count++) {
      run = 'in a second run, which needs a new state and a deterministic apply';
      const chunks = await chunksOf(await apply(create(), 0, count));
      // A member restores at its start, and in place of an older state if it has fallen behind.
      for (const older of new Set([0, Math.max(count - 1, 0)])) {
        const machine = await apply(create(), 0, older);
        run = `with a snapshot after ${count} commands, restored over the state after ${older}`;
        await restoreFrom(
          replay(chunks),
          (content) => machine.restore(content),
          () => copyOfState(machine),
        );
        await read(machine, count);
        await apply(machine, count, commands.length);
      }
    }
  } catch (cause) {
    throw new AssertionError(`${run}: ${messageOf(cause)}`, { cause });
  }
}

async function chunksOf(machine: Machine): Promise<readonly Uint8Array[]> {
  const content = machine.snapshot();
  checkSnapshot(content);
  return Array.fromAsync(isBytes(content) ? [content] : content, (chunk) => {
    checkChunk(chunk);
    return copy(chunk);
  });
}

async function* replay(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array, void, undefined> {
  yield* chunks.map(copy);
}
