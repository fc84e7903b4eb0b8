import { EMPTY, equals, toLatin1 } from '@kontiki/std';
import { BlockReader, block } from '../node/encoding/blocks.js';
import { ByteReader, ByteWriter } from '../node/encoding/bytes.js';
import type {
  CommittedCommand,
  DiskStateMachine,
  SnapshotContent,
  StateHistory,
} from '../node/replicated-state-machine.js';
import type { LogIndex } from '../types.js';
import type { CheckedStore } from './checked-store.js';
import { CHUNK_BYTES, CHUNK_ENTRIES } from './store-layout.js';
import { decodeWrite, type Pair } from './write.js';

/** Called after the store has changed. Must not throw. */
export interface ChangeListener {
  onChange(changes: readonly Pair[]): void;
  onRestore(): void;
}

/**
 * Applies writes to a store; the result tells whether the requirements were met.
 *
 * A snapshot is a sequence of blocks with keys and values, and ends with an empty one.
 */
export class LevelStateMachine implements DiskStateMachine<boolean> {
  readonly #store: CheckedStore;
  readonly #listener: ChangeListener | undefined;

  constructor(store: CheckedStore, listener?: ChangeListener) {
    this.#store = store;
    this.#listener = listener;
  }

  open(owner: string, history: StateHistory): Promise<LogIndex> {
    return this.#store.open(owner, history);
  }

  async applyBatch(commands: readonly CommittedCommand[], index: LogIndex): Promise<readonly boolean[]> {
    const writes = commands.map(({ command }) => decodeWrite(command));
    const keys = writes.flatMap(({ requirements }) => requirements.map(({ key }) => key));
    const stored = keys.length === 0 ? [] : await this.#store.getMany(keys);
    /** The values of the required keys, as of the write that is next. */
    const values = new Map(keys.map((key, at) => [toLatin1(key), stored[at]]));
    const pairs: Pair[] = [];
    const results = writes.map(({ requirements, changes }) => {
      if (!requirements.every(({ key, value }) => meets(values.get(toLatin1(key)), value))) return false;
      for (const { key, value } of changes) {
        pairs.push({ key, value });
        if (values.size > 0) values.set(toLatin1(key), value);
      }
      return true;
    });
    await this.#store.write(pairs, index);
    for (const [at, { changes }] of writes.entries())
      if (results[at] && changes.length > 0) this.#listener?.onChange(changes);
    return results;
  }

  async *snapshot(): AsyncGenerator<Uint8Array, void, undefined> {
    const iterator = await this.#store.cursor({ highWaterMarkBytes: CHUNK_BYTES });
    try {
      for (;;) {
        const entries = await iterator.nextv(CHUNK_ENTRIES);
        if (entries.length === 0) return yield block(EMPTY);
        const to = new ByteWriter(
          entries.reduce((sum, [key, value]) => sum + key.length + value.length + 8, 16),
        ).number(entries.length);
        for (const [key, value] of entries) to.bytes(key).bytes(value);
        yield block(to.finish());
      }
    } finally {
      await iterator.close();
    }
  }

  async restore(snapshot: SnapshotContent, index: LogIndex): Promise<void> {
    await this.#store.write([], 0);
    await this.#clear();
    const blocks = new BlockReader(snapshot);
    let [pairs, bytes]: [Pair[], number] = [[], 0];
    for (let content = await blocks.read(); content.length > 0; content = await blocks.read()) {
      const from = new ByteReader(content);
      for (let count = from.number(); count > 0; count--) pairs.push({ key: from.bytes(), value: from.bytes() });
      bytes += content.length;
      if (bytes < CHUNK_BYTES) continue;
      await this.#store.write(pairs, 0);
      [pairs, bytes] = [[], 0];
    }
    await this.#store.write(pairs, index);
    this.#listener?.onRestore();
  }

  async #clear(): Promise<void> {
    const iterator = await this.#store.cursor({ values: false, highWaterMarkBytes: CHUNK_BYTES });
    try {
      for (;;) {
        const keys = await iterator.nextv(10 * CHUNK_ENTRIES);
        if (keys.length === 0) return;
        await this.#store.write(
          keys.map(([key]) => ({ key, value: undefined })),
          0,
        );
      }
    } finally {
      await iterator.close();
    }
  }
}

function meets(value: Uint8Array | undefined, required: Uint8Array | undefined | true): boolean {
  if (value === undefined || required === undefined) return value === required;
  return required === true || equals(value, required);
}
