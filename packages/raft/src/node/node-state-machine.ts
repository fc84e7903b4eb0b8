import { concat } from '@kontiki/std';
import type { Applied, StateMachine } from '../driver/ports.js';
import { RaftError } from '../errors.js';
import { type MembershipChange, stepsOf } from '../membership/change.js';
import type { ConfState, Entry, NodeId, Snapshot } from '../types.js';
import { ByteReader, ByteWriter } from './bytes.js';
import { type CommandId, CommandSessions } from './command-sessions.js';
import { type ReplicatedStateMachine, type SnapshotChunks, SnapshotContent } from './replicated-state-machine.js';

export interface NodeStateMachineOptions<Result> {
  readonly stateMachine: ReplicatedStateMachine<Result>;
  /** Called for every command that is applied for the first time. */
  readonly onResult: (id: CommandId, result: Result) => void;
  /** Called when the members or their addresses have changed. */
  readonly onMembers: () => void;
  /** The stored content of a snapshot that was received. */
  readonly read: (snapshot: Snapshot) => AsyncIterable<Uint8Array>;
}

/**
 * The state machine of a node: that of the caller, and what the node itself replicates: which commands were applied, the
 * addresses of members that were added, and the ids of removed ones.
 *
 * An entry consists of session, sequence, `pendingFrom` and the command. A snapshot is the length of the node's own part in 4
 * bytes, that part, and the caller's snapshot.
 */
export class NodeStateMachine<Result> implements StateMachine<unknown> {
  /** Resolves when the state is whole again; undefined unless a snapshot is being restored. */
  restoring: Promise<void> | undefined;
  readonly #options: NodeStateMachineOptions<Result>;
  readonly #sessions = new CommandSessions();
  /** By id; only of members that were added with an address. */
  readonly addresses: Map<NodeId, string> = new Map();
  /** Never used again: a member that returns with an empty disk could break its promises. */
  readonly removed: Set<NodeId> = new Set();

  constructor(options: NodeStateMachineOptions<Result>) {
    this.#options = options;
  }

  apply(entries: readonly Entry[]): readonly Applied<unknown>[] {
    const { stateMachine, onResult } = this.#options;
    return entries.map(({ index, data }) => {
      if (data.length === 0) return { id: undefined, outcome: undefined };
      const { id, command } = decodeCommand(data);
      if (this.#sessions.add(id)) onResult(id, stateMachine.apply(command, index));
      return { id: proposalId(id), outcome: undefined };
    });
  }

  /** An id is never used again after its member was removed. */
  admits(change: MembershipChange): boolean {
    return !stepsOf(change).some(({ action, node }) => action !== 'remove' && this.removed.has(node));
  }

  /** The outcome is whether the change took effect. */
  applyChange(_: Entry, change: MembershipChange, __: ConfState, effective: boolean): Applied<unknown> {
    if (effective) {
      for (const { action, node } of stepsOf(change)) {
        if (action === 'remove') {
          this.removed.add(node);
          this.addresses.delete(node);
        } else if (change.context.length > 0) {
          this.addresses.set(node, new TextDecoder().decode(change.context));
        }
      }
      this.#options.onMembers();
    }
    return { id: change.kind === 'change' ? change.id : undefined, outcome: effective };
  }

  /** The whole state as of this call, in chunks. */
  snapshot(): AsyncIterable<Uint8Array> {
    const own = new ByteWriter();
    this.#sessions.write(own);
    own.number(this.addresses.size);
    for (const [id, address] of this.addresses) own.id(id).text(address);
    own.ids([...this.removed]);
    const head = own.finish();
    const length = new Uint8Array(4);
    new DataView(length.buffer).setUint32(0, head.length, true);
    const content = started(this.#options.stateMachine.snapshot());
    return (async function* () {
      yield length;
      yield head;
      yield* content;
    })();
  }

  restore(snapshot: Snapshot): Promise<void> {
    // If it fails, the state stays incomplete: the member stops, and no read may see it.
    this.restoring = this.#restore(snapshot).then(() => {
      this.restoring = undefined;
    });
    return this.restoring;
  }

  async #restore(snapshot: Snapshot): Promise<void> {
    const chunks = this.#options.read(snapshot)[Symbol.asyncIterator]();
    let bytes: Uint8Array = new Uint8Array(0);
    const take = async (count: number): Promise<Uint8Array> => {
      while (bytes.length < count) {
        const next = await chunks.next();
        if (next.done === true) throw new RaftError('LOG_LOST', 'the snapshot has no content');
        bytes = concat([bytes, next.value]);
      }
      const taken = bytes.subarray(0, count);
      bytes = bytes.subarray(count);
      return taken;
    };
    const length = await take(4);
    this.#readOwn(await take(new DataView(length.buffer, length.byteOffset).getUint32(0, true)));
    const rest = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      if (bytes.length > 0) yield bytes;
      yield* { [Symbol.asyncIterator]: () => chunks };
    };
    await this.#options.stateMachine.restore(new SnapshotContent(rest()));
    // Closes the file if the caller has not read all of it.
    await chunks.return?.();
    this.#options.onMembers();
  }

  #readOwn(bytes: Uint8Array): void {
    const from = new ByteReader(bytes);
    this.#sessions.read(from);
    this.addresses.clear();
    for (let count = from.number(); count > 0; count--) this.addresses.set(from.id(), from.text());
    this.removed.clear();
    for (const id of from.ids()) this.removed.add(id);
    from.end();
  }
}

/** Asks for the first chunk now. A generator would otherwise look at the state only when more commands have been applied. */
function started(content: SnapshotChunks): AsyncIterable<Uint8Array> {
  const chunks = content instanceof Uint8Array ? [content] : content;
  const iterator = Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  const first = Promise.resolve(iterator.next());
  // It is awaited when the file is open.
  first.catch(() => {});
  return (async function* () {
    try {
      for (let next = await first; next.done !== true; next = await iterator.next()) yield next.value;
    } finally {
      await iterator.return?.();
    }
  })();
}

export function encodeCommand({ session, sequence, pendingFrom }: CommandId, command: Uint8Array): Uint8Array {
  return new ByteWriter(command.length + 32).id(session).number(sequence).number(pendingFrom).raw(command).finish();
}

function decodeCommand(data: Uint8Array): { readonly id: CommandId; readonly command: Uint8Array } {
  const from = new ByteReader(data);
  const id = { session: from.id(), sequence: from.number(), pendingFrom: from.number() };
  return { id, command: from.rest() };
}

/** Differs between all pending commands of all members, as far as sessions are random. */
export function proposalId({ session, sequence }: CommandId): bigint {
  return BigInt.asUintN(64, session + BigInt(sequence));
}
