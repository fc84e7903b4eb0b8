import { fromLatin1, toLatin1 } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { StateHistory } from '../node/replicated-state-machine.js';
import { invalid } from '../options.js';
import type { LogIndex } from '../types.js';
import { type ByteRange, CheckedCursor } from './checked-cursor.js';
import { checksumOf, KeyChecksums } from './key-checksums.js';
import {
  BYTES,
  type ByteStore,
  CHUNK_BYTES,
  CHUNK_ENTRIES,
  corrupt,
  DATA_END,
  DATA_START,
  DIGEST,
  dataKey,
  HISTORY,
  INDEX,
  OWNER,
  translateError,
} from './store-layout.js';
import type { Pair } from './write.js';

/**
 * The keys of a member, with every read verified. LevelDB checks nothing when it reads, and skips damaged parts of its log.
 *
 * `open` computes a checksum of each record, and compares their sum with the digest of the last batch. The checksums stay
 * in memory, where they also reveal records that are lost, outdated or no longer deleted. All methods throw RaftError CORRUPT.
 */
export class CheckedStore {
  readonly #store: ByteStore;
  readonly #onCorrupt: ((error: RaftError) => void) | undefined;
  #checksums: KeyChecksums = new KeyChecksums();
  #owner = '';
  /** Reads wait for it, because the store may or may not show a batch in progress. It stays set after a failure. */
  #writing: Promise<void> | undefined;

  constructor(store: ByteStore, onCorrupt?: (error: RaftError) => void) {
    this.#store = store;
    this.#onCorrupt = onCorrupt;
  }

  /** @returns the stored index */
  open(owner: string, history: StateHistory): Promise<LogIndex> {
    this.#owner = owner;
    return this.#open(history).catch(this.#rethrow);
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    while (this.#writing !== undefined) await this.#writing;
    const expected = this.#checksums.get(key);
    const value = await this.#store.get(dataKey(key), BYTES).catch(this.#rethrow);
    if ((value && checksumOf(key, value)) === expected) return value;
    return this.#rethrow(corrupt('a key does not have the value that was written'));
  }

  /** Reads all keys from one state. */
  async getMany(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    while (this.#writing !== undefined) await this.#writing;
    const expected = keys.map((key) => this.#checksums.get(key));
    const values = await this.#store.getMany(keys.map(dataKey), BYTES).catch(this.#rethrow);
    if (values.every((value, at) => (value && checksumOf(keys[at]!, value)) === expected[at])) return values;
    return this.#rethrow(corrupt('a key does not have the value that was written'));
  }

  async hasMany(keys: readonly Uint8Array[]): Promise<boolean[]> {
    while (this.#writing !== undefined) await this.#writing;
    return keys.map((key) => this.#checksums.get(key) !== undefined);
  }

  async cursor(range: ByteRange): Promise<CheckedCursor> {
    while (this.#writing !== undefined) await this.#writing;
    return new CheckedCursor(this.#store, this.#checksums.view(), range, this.#rethrow);
  }

  /** Stores the changes and the index atomically and durably. One call at a time. */
  write(changes: readonly Pair[], index: LogIndex): Promise<void> {
    const records = changes.map(({ key, value }): Pair => {
      this.#checksums.set(key, value && checksumOf(key, value));
      return { key: dataKey(key), value };
    });
    records.push(textRecord(INDEX, indexText(index)), textRecord(DIGEST, this.#digest(index)));
    this.#writing = this.#writeRecords(records).then(() => {
      this.#writing = undefined;
    }, this.#rethrow);
    return this.#writing;
  }

  async #open(history: StateHistory): Promise<LogIndex> {
    await this.#store.open();
    const records = await this.#store.getMany([OWNER, HISTORY, INDEX, DIGEST], BYTES);
    const [owner, writtenIn = this.#owner, storedIndex, digest] = records.map((value) => value && toLatin1(value));
    if (owner !== this.#owner) {
      if (digest?.endsWith(` ${this.#owner}`)) throw corrupt('the record of its owner is damaged');
      await this.#claim(owner);
    }
    await this.#computeChecksums();
    const index = Number(storedIndex ?? 0);
    const isVerified = storedIndex === indexText(index) && digest === this.#digest(index);
    if (!isVerified && !this.#needsDigest(storedIndex, digest)) throw corrupt('its records do not match their digest');
    if (index > 0 && !history.includes(writtenIn, index)) {
      throw invalid(
        'the store has writes of another history than the directory, which a recovery has separated: use the two that belong together',
      );
    }
    if (writtenIn !== history.id) await this.#writeRecords([textRecord(HISTORY, history.id)]);
    if (!isVerified) await this.write([], index);
    return index;
  }

  async #claim(storedOwner: string | undefined): Promise<void> {
    if (storedOwner !== undefined) {
      throw invalid(
        'the store was used with another directory: use the two that belong together, or an empty store with a new directory',
      );
    }
    const [first] = await this.#store.keys({ ...BYTES, limit: 1 }).all();
    if (first === undefined) return this.#writeRecords([textRecord(OWNER, this.#owner)]);
    if (/^!(data|raft)!/.test(toLatin1(first)))
      throw corrupt('it has no owner, so records are lost or were not written by a member');
    throw invalid('the store has keys that were not replicated: start with an empty one, and copy them with batch');
  }

  /** Whether the store is new, or its last batch is from a release without checksums. */
  #needsDigest(storedIndex: string | undefined, digest: string | undefined): boolean {
    if (storedIndex === undefined) return digest === undefined && this.#checksums.size === 0;
    if (!/^\d+$/.test(storedIndex)) return false;
    // A restore begins with index 0; all other batches raise it.
    return digest === undefined || storedIndex === '0' || Number(storedIndex) > Number.parseInt(digest, 10);
  }

  async #computeChecksums(): Promise<void> {
    this.#checksums = new KeyChecksums();
    const options = { ...BYTES, gte: DATA_START, lt: DATA_END, highWaterMarkBytes: CHUNK_BYTES };
    const iterator = this.#store.iterator(options);
    try {
      for (;;) {
        const records = await iterator.nextv(CHUNK_ENTRIES);
        if (records.length === 0) return;
        for (const [stored, value] of records) {
          const key = stored.subarray(DATA_START.length);
          this.#checksums.set(key, checksumOf(key, value));
        }
      }
    } finally {
      await iterator.close();
    }
  }

  #digest(index: LogIndex): string {
    return `${index} ${this.#checksums.size} ${this.#checksums.sum} ${this.#owner}`;
  }

  /**
   * A chained batch, because the store copies the options of an array into each of its operations. Always synced: LevelDB
   * syncs only its present log file, so a power cut could lose an unsynced batch and keep later ones.
   */
  async #writeRecords(records: readonly Pair[]): Promise<void> {
    const batch = this.#store.batch();
    for (const { key, value } of records) {
      if (value === undefined) batch.del(key, BYTES);
      else batch.put(key, value, BYTES);
    }
    await batch.write({ sync: true });
  }

  readonly #rethrow = (cause: unknown): never => {
    const error = translateError(cause);
    if (error instanceof RaftError && error.code === 'CORRUPT') this.#onCorrupt?.(error);
    throw error;
  };
}

function indexText(index: LogIndex): string {
  return `+${index}.0`;
}

function textRecord(key: Uint8Array, text: string): Pair {
  return { key, value: fromLatin1(text) };
}
