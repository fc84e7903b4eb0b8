/* The state machines of the nodes: lists of commands, whose snapshots have one form. */
import type { DiskStateMachine, ReplicatedStateMachine } from '@kontiki/raft/node';
import { type FileSystem, fromLatin1, pause, toLatin1 } from '@kontiki/std';
import type { Process } from '../world/host.js';
import type { History } from './history.js';

export const LIST_KINDS = ['memory', 'disk', 'disk with flush'] as const;
/** `promise` is a slip: a state in memory whose `apply` returns one. */
export type ListKind = (typeof LIST_KINDS)[number] | 'promise';

export interface ListContext {
  readonly process: Process;
  readonly history: History;
  /** What reads see. */
  readonly state: string[];
}

const FOLDER = '/state';
/** Stands for a state of which only a part is restored. */
const INCOMPLETE = 'incomplete';

export function listStateMachine(
  kind: ListKind,
  context: ListContext,
): ReplicatedStateMachine<number> | DiskStateMachine<number> {
  if (kind === 'memory') return inMemory(context);
  if (kind !== 'promise') return onDisk(context, kind === 'disk with flush');
  const { clock, random } = context.process;
  const apply = (command: Uint8Array): unknown => pause(clock, random.int(50)).then(() => append(context, command));
  return { ...inMemory(context), apply: apply as () => number };
}

function append({ process: { life, host }, history, state }: ListContext, bytes: Uint8Array): number {
  const command = toLatin1(bytes);
  const position = state.push(command) - 1;
  if (life.alive && position === history.commands.length) host.onCommit?.();
  if (life.alive) history.check(host, command, position);
  host.world.record('applied', host.name, position);
  return position;
}

function load({ process, history, state }: ListContext, text: string): void {
  for (const command of text === '' ? [] : text.split(','))
    history.check(process.host, command, state.push(command) - 1);
}

function inMemory(context: ListContext): ReplicatedStateMachine<number> {
  const { process, state } = context;
  const { host, clock, random } = process;
  return {
    apply: (command) => append(context, command),
    snapshot: () => fromLatin1(state.join()),
    async restore(snapshot) {
      const isReceived = state.length > 0;
      const text = await snapshot.text();
      // It takes time, in which no read may see the state.
      state.length = 0;
      await pause(clock, random.int(50));
      load(context, text);
      host.world.reach(host, isReceived ? 'snapshot installed' : 'snapshot loaded');
    },
  };
}

/** One file with the index and the list, which each batch replaces. With `hasFlush` its name is not synced until then. */
function onDisk(context: ListContext, hasFlush: boolean): DiskStateMachine<number> {
  const { process, state } = context;
  const { host, clock, random, fileSystem } = process;
  let stored = 0;
  const store = async (index: number, text: string): Promise<void> => {
    const path = `${FOLDER}/list.new`;
    if (await fileSystem.exists(path)) await fileSystem.remove(path);
    await createFile(fileSystem, path, fromLatin1(`${index};${text}`));
    await fileSystem.rename(path, `${FOLDER}/list`);
    if (!hasFlush) await fileSystem.syncDirectory(FOLDER);
    stored = index;
  };
  return {
    async open() {
      await fileSystem.makeDirectory(FOLDER);
      for (const folder of ['/', FOLDER]) await fileSystem.syncDirectory(folder);
      if (!(await fileSystem.exists(`${FOLDER}/list`))) return 0;
      const [index, text] = toLatin1(host.machine.disk.contents(`${FOLDER}/list`)).split(';') as [string, string];
      if (text !== INCOMPLETE) load(context, text);
      else host.world.reach(host, 'restore interrupted');
      return (stored = Number(index));
    },
    async applyBatch(commands, index) {
      await store(index, [...state, ...commands.map(({ command }) => toLatin1(command))].join());
      return commands.map(({ command }) => append(context, command));
    },
    ...(hasFlush && { flush: () => fileSystem.syncDirectory(FOLDER) }),
    async *snapshot() {
      await pause(clock, random.int(50));
      yield fromLatin1(state.join());
    },
    async restore(snapshot, index) {
      state.length = 0;
      await store(stored, INCOMPLETE);
      host.world.reach(host, 'snapshot installed on disk');
      const text = await snapshot.text();
      await pause(clock, random.int(50));
      await store(index, text);
      load(context, text);
    },
  };
}

/** Its content is durable, and its name is not. */
export async function createFile(fileSystem: FileSystem, path: string, bytes: Uint8Array): Promise<void> {
  const file = await fileSystem.open(path, 'create');
  try {
    await file.write([bytes], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
}
