import type { Clock, Timer } from '@kontiki/std';
import type { SnapshotStore } from '../../driver/ports.js';
import { RaftError } from '../../errors.js';
import type { LogIndex, SnapshotMeta } from '../../types.js';
import { BlockReader, withBlocks } from '../encoding/blocks.js';
import { ByteReader, ByteWriter } from '../encoding/bytes.js';
import { NodeRecords } from '../storage/node-records.js';
import type { NodeStorage } from '../storage/node-storage.js';
import type { SnapshotStreams } from '../transport/tcp-transport.js';
import type { CapturedSnapshot } from './captured-snapshot.js';
import type { DiskState } from './disk-state.js';
import type { NodeStateMachine } from './node-state-machine.js';

const NOTHING = new Uint8Array(0);
/** A snapshot of a state on disk is given up if no transfer has begun to read it by then. */
const UNREAD_MS = 15_000;

interface Parts {
  readonly storage: NodeStorage;
  readonly stateMachine: NodeStateMachine<unknown>;
  readonly disk: DiskState<unknown> | undefined;
  readonly clock: Clock;
}

/**
 * The snapshots of a node, for its driver and its transport.
 *
 * A state in memory is written to a file. Of a state on disk only a mark is: the node's records, and the index that the state
 * has made durable. Its snapshots are streamed from the state machine to the follower. A received snapshot is always stored
 * whole before it is restored, so that a crash cannot leave the member without a state.
 */
export class NodeSnapshots implements SnapshotStore, SnapshotStreams {
  readonly #parts: Parts;
  #unread: { readonly index: LogIndex; readonly snapshot: CapturedSnapshot; readonly timer: Timer } | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Brings the state machine to the beginning of the log, at a start.
   *
   * @throws RaftError LOG_LOST, INVALID_OPTIONS if the state and the directory do not belong together
   */
  async load(): Promise<void> {
    const { storage, stateMachine, disk } = this.#parts;
    const { snapshot: meta, entries } = storage.recovered;
    const last = entries.at(-1)?.index ?? meta?.index ?? 0;
    if (disk !== undefined && disk.index > (storage.hasCommands ? last : 0)) {
      throw mismatched(`has applied entry ${disk.index}, which the log in ${storage.directory} lacks`);
    }
    if (meta === undefined) return;
    const mark = await storage.snapshots.readMark(meta.index);
    if (mark === undefined && (disk === undefined || disk.index < meta.index)) {
      return stateMachine.restore({ meta, data: NOTHING });
    }
    if (disk === undefined) {
      throw new RaftError(
        'INVALID_OPTIONS',
        `${storage.directory} was used with a state machine on disk, and lacks the state`,
      );
    }
    const blocks = new BlockReader(mark ?? storage.snapshots.readSaved(meta.index));
    try {
      stateMachine.records = NodeRecords.decode(await blocks.read());
      stateMachine.index = meta.index;
      const durable = mark === undefined ? 0 : new ByteReader(await blocks.read()).number();
      if (disk.index < durable) throw mismatched(`has index ${disk.index}, but had stored ${durable}`);
    } finally {
      await blocks.close();
    }
  }

  async save({ index }: SnapshotMeta): Promise<void> {
    const { storage, stateMachine, disk } = this.#parts;
    if (disk === undefined) return storage.snapshots.save(index, stateMachine.snapshot());
    const records = stateMachine.records.encode();
    const durable = await disk.flush();
    await storage.snapshots.saveMark(index, withBlocks([records, new ByteWriter().number(durable).finish()]));
  }

  async capture({ index }: SnapshotMeta): Promise<Uint8Array> {
    const { storage, stateMachine, disk, clock } = this.#parts;
    if (disk === undefined) {
      await storage.snapshots.saveOutgoing(index, () => stateMachine.snapshot());
    } else {
      this.dropUnread();
      this.#unread = {
        index,
        snapshot: stateMachine.snapshot(),
        timer: clock.after(UNREAD_MS, () => this.dropUnread()),
      };
    }
    return NOTHING;
  }

  async *read({ meta }: { readonly meta: SnapshotMeta }): AsyncGenerator<Uint8Array, void, undefined> {
    const { storage, disk } = this.#parts;
    if (disk === undefined) return yield* storage.snapshots.readOutgoing(meta.index);
    const unread = this.#unread;
    if (unread?.index !== meta.index) throw new Error('another member reads this snapshot; the next one follows');
    this.#unread = undefined;
    unread.timer.cancel();
    yield* unread.snapshot;
  }

  /** @throws RaftError CLUSTER_MISMATCH, before anything is stored */
  async write({ index }: SnapshotMeta, chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
    const { identity, snapshots } = this.#parts.storage;
    const blocks = new BlockReader(chunks);
    try {
      const records = await blocks.read();
      const [theirs, own] = [NodeRecords.decode(records).clusterId, identity.cluster.id];
      if (theirs !== undefined && own !== undefined && theirs !== own) {
        throw new RaftError('CLUSTER_MISMATCH', `the snapshot is of cluster ${theirs}, and not of ${own}`);
      }
      await snapshots.save(index, withBlocks([records], blocks.rest()));
    } finally {
      await blocks.close();
    }
    return NOTHING;
  }

  dropUnread(): void {
    this.#unread?.timer.cancel();
    void this.#unread?.snapshot.release();
    this.#unread = undefined;
  }
}

function mismatched(problem: string): RaftError {
  const remedy = 'use the storage and the directory that belong together, or replace the member by one with another id';
  return new RaftError('LOG_LOST', `the state machine ${problem}: ${remedy}`);
}
