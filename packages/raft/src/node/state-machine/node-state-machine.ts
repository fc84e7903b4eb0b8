import { synchronous } from '@kontiki/std';
import type { Applied, AsyncStateMachine, Scheduler } from '../../driver/ports.js';
import { RaftError } from '../../errors.js';
import { type MembershipChange, stepsOf } from '../../membership/change.js';
import type { ConfState, Entry, LogIndex, Snapshot } from '../../types.js';
import { ASYNC_REMEDY } from '../check-options.js';
import type { CommandId } from '../commands/command-sessions.js';
import { BlockReader } from '../encoding/blocks.js';
import { ByteReader, ByteWriter } from '../encoding/bytes.js';
import type { Stopwatch } from '../metrics.js';
import type {
  CommittedCommand,
  DiskStateMachine,
  ReplicatedStateMachine,
  SnapshotChunks,
} from '../replicated-state-machine.js';
import { NodeRecords } from '../storage/node-records.js';
import { CapturedSnapshot } from './captured-snapshot.js';
import { checkSnapshot } from './check-snapshot.js';
import type { DiskState } from './disk-state.js';
import { copyOfState } from './memory-state.js';
import { restoreFrom } from './restore-from.js';
import { StateCopy } from './state-copy.js';

export interface NodeStateMachineOptions<Result> {
  readonly stateMachine: ReplicatedStateMachine<Result> | DiskStateMachine<Result>;
  /** Must be set if, and only if, the state machine is on disk. */
  readonly disk?: DiskState<Result> | undefined;
  /** Called for every command that is applied for the first time. */
  readonly onResult: (id: CommandId, result: Result) => void;
  /** Called when the members, their addresses or the id of the cluster have changed. */
  readonly onMembers: () => void;
  /** The stored content of a snapshot that was received. */
  readonly read: (snapshot: Snapshot) => AsyncIterable<Uint8Array>;
  readonly applyTime?: Stopwatch;
  readonly scheduler: Scheduler;
}

/**
 * The state machine of a node: that of the caller, and the node's own records.
 *
 * An entry consists of session, sequence, `pendingFrom` and the command. The records are rebuilt from the log at each start,
 * also for a state on disk, which is spared the commands that it has.
 */
export class NodeStateMachine<Result> implements AsyncStateMachine<unknown> {
  /** Resolves when the state is whole again; undefined unless a snapshot is being restored. */
  restoring: Promise<void> | undefined;
  records: NodeRecords = new NodeRecords();
  /** The last entry that the records contain. */
  index: LogIndex = 0;
  /** Snapshots that were restored. */
  restored = 0;
  readonly #options: NodeStateMachineOptions<Result>;
  readonly #captured = new Set<CapturedSnapshot>();
  /** Copies of a state in memory that are being taken. Commands and restores wait for them. */
  readonly #copies = new Set<StateCopy>();
  #applying: Promise<unknown> | undefined;
  #isClosed = false;

  constructor(options: NodeStateMachineOptions<Result>) {
    this.#options = options;
  }

  apply(entries: readonly Entry[]): readonly Applied<unknown>[] | Promise<readonly Applied<unknown>[]> {
    const { disk } = this.#options;
    if (disk === undefined && this.#copies.size === 0) return this.#applyInMemory(entries);
    const applying = disk === undefined ? this.#applyAfterCopies(entries) : this.#applyOnDisk(entries, disk);
    this.#applying = applying;
    return applying;
  }

  async #applyAfterCopies(entries: readonly Entry[]): Promise<readonly Applied<unknown>[]> {
    await this.#copiesTaken();
    const applied = this.#applyInMemory(entries);
    this.#applying = undefined;
    return applied;
  }

  async #copiesTaken(): Promise<void> {
    for (const { taken } of this.#copies) await taken;
  }

  #applyInMemory(entries: readonly Entry[]): readonly Applied<unknown>[] {
    const { onResult, applyTime } = this.#options;
    const stateMachine = this.#options.stateMachine as ReplicatedStateMachine<Result>;
    const stop = applyTime?.start();
    const applied = this.#forEachNew(entries, (id, command, index) =>
      onResult(id, synchronous(stateMachine.apply(command, index), 'stateMachine.apply', ASYNC_REMEDY)),
    );
    stop?.();
    return applied;
  }

  /** An id is never used again after its member was removed. */
  admits(change: MembershipChange): boolean {
    return !stepsOf(change).some(({ action, node }) => action !== 'remove' && this.records.removed.has(node));
  }

  /** The outcome is whether the change took effect. */
  applyChange({ index }: Entry, change: MembershipChange, _: ConfState, effective: boolean): Applied<unknown> {
    const { removed, addresses } = this.records;
    this.index = index;
    if (effective) {
      for (const { action, node } of stepsOf(change)) {
        if (action === 'remove') {
          removed.add(node);
          addresses.delete(node);
        } else if (change.context.length > 0) {
          addresses.set(node, new TextDecoder().decode(change.context));
        }
      }
      this.#options.onMembers();
    }
    return { id: change.kind === 'change' ? change.id : undefined, outcome: effective };
  }

  /** Calls `query` when no snapshot is being restored. */
  async query<T>(query: () => T): Promise<T> {
    const { disk } = this.#options;
    while (this.restoring !== undefined) await this.restoring;
    return disk === undefined ? query() : disk.query(query);
  }

  /** Calls `action` between two batches. */
  async whenIdle<T>(action: () => T): Promise<T> {
    while ((this.restoring ?? this.#applying) !== undefined) await (this.restoring ?? this.#applying);
    return action();
  }

  /** The whole state as of this call, which must be between two batches. */
  snapshot(): CapturedSnapshot {
    const { stateMachine, disk } = this.#options;
    if (this.#isClosed) throw stopped();
    if (disk !== undefined && disk.index > this.index) throw new Error('the log is being read again after a start');
    const content = stateMachine.snapshot();
    checkSnapshot(content);
    const chunks = disk === undefined ? this.#copy(content) : content;
    const captured = new CapturedSnapshot(this.records.encode(), chunks, () => void this.#captured.delete(captured));
    this.#captured.add(captured);
    return captured;
  }

  #copy(content: SnapshotChunks): StateCopy {
    const state = new StateCopy(content, this.#options.scheduler);
    if (state.isTaken) return state;
    this.#copies.add(state);
    void state.taken.then(() => this.#copies.delete(state));
    return state;
  }

  restore(snapshot: Snapshot): Promise<void> {
    // If it fails, the state stays incomplete: the member stops, and no read may see it.
    this.restoring = this.#restore(snapshot).then(() => {
      this.restoring = undefined;
    });
    return this.restoring;
  }

  /** Ends the snapshots that are being read or restored. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const state of this.#copies) state.abort(stopped());
    await Promise.all([...this.#captured].map((captured) => captured.release()));
  }

  #forEachNew(
    entries: readonly Entry[],
    visit: (id: CommandId, command: Buffer, index: LogIndex) => void,
  ): readonly Applied<unknown>[] {
    this.index = entries.at(-1)!.index;
    return entries.map(({ index, data }) => {
      if (data.length === 0) return { id: undefined, outcome: undefined };
      const { id, command } = decodeCommand(data);
      // A copy: the state machine may change its command, while the log still sends the entry.
      if (this.records.sessions.add(id)) visit(id, Buffer.from(command), index);
      return { id: proposalId(id), outcome: undefined };
    });
  }

  async #applyOnDisk(entries: readonly Entry[], disk: DiskState<Result>): Promise<readonly Applied<unknown>[]> {
    const { onResult, applyTime } = this.#options;
    await Promise.all([...this.#captured].map(({ begun }) => begun));
    const ids: CommandId[] = [];
    const commands: CommittedCommand[] = [];
    const applied = this.#forEachNew(entries, (id, command, index) => {
      if (index <= disk.index) return;
      ids.push(id);
      commands.push({ command, index });
    });
    if (commands.length > 0) {
      const stop = applyTime?.start();
      const results = await disk.apply(commands);
      stop?.();
      for (const [at, id] of ids.entries()) onResult(id, results[at]!);
    }
    this.#applying = undefined;
    return applied;
  }

  async #restore(snapshot: Snapshot): Promise<void> {
    const { stateMachine, disk, read, onMembers } = this.#options;
    const { index } = snapshot.meta;
    const blocks = new BlockReader(this.#untilClosed(read(snapshot)));
    try {
      // A view of a state on disk need not survive its replacement.
      if (disk !== undefined) await Promise.all([...this.#captured].map((captured) => captured.release()));
      await this.#copiesTaken();
      this.records = NodeRecords.decode(await blocks.read());
      this.index = index;
      if (disk !== undefined) await disk.restore(blocks.rest(), index);
      else {
        await restoreFrom(
          blocks.rest(),
          (content) => stateMachine.restore(content, index),
          () => copyOfState(stateMachine),
        );
      }
    } finally {
      await blocks.close();
    }
    this.restored++;
    onMembers();
  }

  async *#untilClosed(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of chunks) {
      if (this.#isClosed) throw stopped();
      yield chunk;
    }
  }
}

function stopped(): RaftError {
  return new RaftError('STOPPED', 'the member has stopped');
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
