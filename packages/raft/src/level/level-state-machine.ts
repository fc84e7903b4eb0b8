import { concat, EMPTY, equals, fromLatin1, toLatin1 } from '@kontiki/std';
import type { AbstractLevel } from 'abstract-level';
import { BlockReader, block } from '../node/blocks.js';
import { ByteReader, ByteWriter } from '../node/bytes.js';
import type {
  CommittedCommand,
  DiskStateMachine,
  SnapshotContent,
  StateHistory,
} from '../node/replicated-state-machine.js';
import { invalid } from '../options.js';
import type { LogIndex } from '../types.js';
import { decodeWrite, type Pair } from './write.js';

/** Any `abstract-level` database or sublevel, whichever formats it stores. */
// biome-ignore lint/suspicious/noExplicitAny: the first parameter is invariant, and differs between implementations
export type LevelStore<K, V> = AbstractLevel<any, K, V>;

/** The sublevel with the caller's keys. */
export const DATA = 'data';
const DATA_PREFIX = fromLatin1(`!${DATA}!`);
const BYTES = { keyEncoding: 'view', valueEncoding: 'view' } as const;
const ALL_DATA = { ...BYTES, gte: DATA_PREFIX, lt: fromLatin1(`!${DATA}"`) };
const OWNER = fromLatin1('!raft!owner');
/** Absent until the first recovery. */
const HISTORY = fromLatin1('!raft!history');
const INDEX = fromLatin1('!raft!index');
/** Entries in one block of a snapshot, at most. */
const BLOCK_ENTRIES = 1000;
/** The bytes of a block, if the store can limit them, and of one write of a restore. */
const BLOCK_BYTES = 1024 * 1024;

/**
 * Applies writes to a store; the result tells whether the requirements were met.
 *
 * Each batch is synced. LevelDB syncs only its present log file, so after a power cut an unsynced batch may be missing before
 * a synced one.
 *
 * A snapshot is a sequence of blocks with keys and values, and ends with an empty one.
 */
export class LevelStateMachine implements DiskStateMachine<boolean> {
  readonly #store: LevelStore<Uint8Array, Uint8Array>;

  constructor(store: LevelStore<Uint8Array, Uint8Array>) {
    this.#store = store;
  }

  async open(owner: string, history: StateHistory): Promise<LogIndex> {
    await this.#store.open();
    const [storedOwner, storedHistory, storedIndex] = await this.#store.getMany([OWNER, HISTORY, INDEX], BYTES);
    if (storedOwner === undefined) {
      if ((await this.#store.keys({ ...BYTES, limit: 1 }).all()).length > 0) {
        throw invalid('the store has keys that were not replicated: start with an empty one, and copy them with batch');
      }
      await this.#write([{ key: OWNER, value: fromLatin1(owner) }]);
    } else if (toLatin1(storedOwner) !== owner) {
      throw invalid(
        'the store was used with another directory: use the two that belong together, or an empty store with a new directory',
      );
    }
    const index = storedIndex === undefined ? 0 : Number(toLatin1(storedIndex));
    const writtenIn = storedHistory === undefined ? owner : toLatin1(storedHistory);
    if (index > 0 && !history.includes(writtenIn, index)) {
      throw invalid(
        'the store has writes of another history than the directory, which a recovery has separated: use the two that belong together',
      );
    }
    if (writtenIn !== history.id) await this.#write([{ key: HISTORY, value: fromLatin1(history.id) }]);
    return index;
  }

  async applyBatch(commands: readonly CommittedCommand[], index: LogIndex): Promise<readonly boolean[]> {
    const writes = commands.map(({ command }) => decodeWrite(command));
    const keys = writes.flatMap(({ requirements }) => requirements.map(({ key }) => key));
    const stored = keys.length === 0 ? [] : await this.#store.getMany(keys.map(dataKey), BYTES);
    /** The values of the required keys, as of the write that is next. */
    const values = new Map(keys.map((key, at) => [toLatin1(key), stored[at]]));
    const pairs: Pair[] = [];
    const results = writes.map(({ requirements, changes }) => {
      if (!requirements.every(({ key, value }) => meets(values.get(toLatin1(key)), value))) return false;
      for (const { key, value } of changes) {
        pairs.push({ key: dataKey(key), value });
        if (values.size > 0) values.set(toLatin1(key), value);
      }
      return true;
    });
    await this.#write([...pairs, indexPair(index)]);
    return results;
  }

  async *snapshot(): AsyncGenerator<Uint8Array, void, undefined> {
    const options = { ...ALL_DATA, highWaterMarkBytes: BLOCK_BYTES };
    const iterator = this.#store.iterator(options);
    try {
      for (;;) {
        const entries = await iterator.nextv(BLOCK_ENTRIES);
        if (entries.length === 0) return yield block(EMPTY);
        const to = new ByteWriter(
          entries.reduce((sum, [key, value]) => sum + key.length + value.length + 8, 16),
        ).number(entries.length);
        for (const [key, value] of entries) to.bytes(key.subarray(DATA_PREFIX.length)).bytes(value);
        yield block(to.finish());
      }
    } finally {
      await iterator.close();
    }
  }

  async restore(snapshot: SnapshotContent, index: LogIndex): Promise<void> {
    await this.#write([indexPair(0)]);
    await this.#clear();
    const blocks = new BlockReader(snapshot);
    let [pairs, bytes]: [Pair[], number] = [[], 0];
    for (let content = await blocks.read(); content.length > 0; content = await blocks.read()) {
      const from = new ByteReader(content);
      for (let count = from.number(); count > 0; count--)
        pairs.push({ key: dataKey(from.bytes()), value: from.bytes() });
      bytes += content.length;
      if (bytes < BLOCK_BYTES) continue;
      await this.#write(pairs);
      [pairs, bytes] = [[], 0];
    }
    await this.#write([...pairs, indexPair(index)]);
  }

  /** The store's own `clear` is not synced. */
  async #clear(): Promise<void> {
    const options = { ...ALL_DATA, highWaterMarkBytes: BLOCK_BYTES };
    const iterator = this.#store.keys(options);
    try {
      for (;;) {
        const keys = await iterator.nextv(10 * BLOCK_ENTRIES);
        if (keys.length === 0) return;
        await this.#write(keys.map((key) => ({ key, value: undefined })));
      }
    } finally {
      await iterator.close();
    }
  }

  /** A chained batch, because the store copies the options of an array into each of its operations. */
  async #write(pairs: readonly Pair[]): Promise<void> {
    const batch = this.#store.batch();
    for (const { key, value } of pairs) {
      if (value === undefined) batch.del(key, BYTES);
      else batch.put(key, value, BYTES);
    }
    await batch.write({ sync: true });
  }
}

function dataKey(key: Uint8Array): Uint8Array {
  return concat([DATA_PREFIX, key]);
}

function indexPair(index: LogIndex): Pair {
  return { key: INDEX, value: fromLatin1(String(index)) };
}

function meets(value: Uint8Array | undefined, required: Uint8Array | undefined | true): boolean {
  if (value === undefined || required === undefined) return value === required;
  return required === true || equals(value, required);
}
