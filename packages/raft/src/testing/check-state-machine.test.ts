import { deserialize, serialize } from 'node:v8';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SnapshotContent } from '../node/index.js';
import { checkStateMachine } from './index.js';

type State = Map<string, Buffer>;
interface Format {
  write(state: State): Uint8Array | Iterable<Uint8Array>;
  read(bytes: Buffer, before: State): State;
}

const V8: Format = { write: serialize, read: (bytes) => deserialize(bytes) };
const STRINGIFIED: Format = {
  write: (state) => Buffer.from(JSON.stringify(state)),
  read: (bytes) => new Map(Object.entries(JSON.parse(bytes.toString()))),
};

/** A command adds its text to a map, or removes it. The result is the map itself. */
const toggles = (format: Format) => () => {
  let state: State = new Map();
  return {
    apply: (command: Buffer): unknown => (state.delete(`${command}`) ? state : state.set(`${command}`, command)),
    snapshot: () => format.write(state),
    restore: async (snapshot: SnapshotContent) => void (state = format.read(await snapshot.bytes(), state)),
    size: () => state.size,
  };
};
const COMMANDS = ['a', 'b', 'a', 'c'].map((text) => Buffer.from(text));
const histories = fc.array(fc.uint8Array({ maxLength: 2, max: 2 }), { minLength: 2, maxLength: 8 });

it('accepts a correct state machine with any commands, and with snapshots in chunks of one reused buffer', async () => {
  function* write(state: State): Generator<Uint8Array> {
    const chunk = new Uint8Array(1);
    for (const byte of serialize(state)) yield chunk.fill(byte);
  }
  await fc.assert(
    fc.asyncProperty(histories, fc.constantFrom(V8, { ...V8, write }), async (commands, format) => {
      await expect(checkStateMachine(toggles(format), commands)).resolves.toBeUndefined();
    }),
  );
});

it('finds a snapshot that stringifies a Map, with any commands', async () => {
  await fc.assert(
    fc.asyncProperty(histories, async (commands) => {
      await expect(checkStateMachine(toggles(STRINGIFIED), commands)).rejects.toThrow(
        'with a snapshot after 1 commands, restored over the state after 0: the result of command 2 is Map',
      );
    }),
  );
});

it.each<readonly [string, Format['read'], string]>([
  ['merges', (bytes, before) => new Map([...before, ...deserialize(bytes)]), 'over the state after 2'],
  ['keeps the old state', (_, before) => before, 'the result of command 2'],
  ['makes other bytes of a Buffer', (bytes) => structuredClone(deserialize(bytes)), 'Uint8Array'],
  ['throws', (bytes) => JSON.parse(bytes.toString()), 'with a snapshot after 0 commands'],
])('finds a restore that %s', async (_, read, message) => {
  await expect(checkStateMachine(toggles({ ...V8, read }), COMMANDS)).rejects.toThrow(message);
});

it('finds state machines that share their state', async () => {
  const shared = toggles(V8)();
  await expect(checkStateMachine(() => ({ ...shared }), COMMANDS)).rejects.toThrow('the result of command 1');
});

it('needs read for commands without results, and then compares what that shows', async () => {
  const silent = (format: Format) => () => {
    const machine = toggles(format)();
    return { ...machine, apply: (command: Buffer) => void machine.apply(command) };
  };
  await expect(checkStateMachine(silent(STRINGIFIED), COMMANDS)).rejects.toThrow('pass { read }');
  await checkStateMachine(silent(V8), COMMANDS, { read: (machine) => machine.size() });
  // As a view with only private fields does.
  await expect(checkStateMachine(silent(STRINGIFIED), COMMANDS, { read: () => ({}) })).rejects.toThrow('no command');
  await expect(checkStateMachine(silent(STRINGIFIED), COMMANDS, { read: (machine) => machine.size() })).rejects.toThrow(
    'the state after 1 commands is 0, but was 1',
  );
});
