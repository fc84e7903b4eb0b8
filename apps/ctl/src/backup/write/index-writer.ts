import { type Clock, type Logger, pause } from '@kontiki/std';
import { BackupError, isBackupError, isDamage } from '../errors.js';
import { MAX_JSON_BYTES } from '../format/checksummed-json.js';
import { type DataName, INDEX_PREFIX, indexName, newDataName, parseIndexName } from '../format/file-names.js';
import { encodeFormatFile, FORMAT, FORMAT_FILE, readFormatFile } from '../format/format-file.js';
import {
  type DataFile,
  decodeIndexRecord,
  encodeIndexRecord,
  type FullSnapshot,
  type IndexRecord,
  type Segment,
} from '../format/index-record.js';
import { Checksum } from '../hashes.js';
import { type Compress, compressAll } from '../storage/compression.js';
import type { Encryptor } from '../storage/encryption.js';
import { chunksOf, type Extent } from '../storage/scratch.js';
import { listAll, readUpTo, type Storage } from '../storage/storage.js';

const RETRY_MS = 5_000;
/** Failures between two lines in the log: one a minute. */
const LOG_EVERY = 12;

export interface WriterOptions {
  readonly storage: Storage;
  readonly encryptor?: Encryptor | undefined;
  readonly compress?: Compress | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Ends the waiting for a storage that fails. */
  readonly signal: AbortSignal;
  /** Whether failures of the storage are errors, instead of being waited out. */
  readonly once: boolean;
  /** Called when a file is part of the backup. */
  onAdded(record: IndexRecord): void;
  onFailure(): void;
}

type NewRecord = Omit<FullSnapshot, 'sequence' | 'file'> | Omit<Segment, 'sequence' | 'file'>;

/** Adds files to a backup: first the file, then the index file that names it. What is interrupted before that has no effect. */
export class IndexWriter {
  readonly #options: WriterOptions;
  #lastSequence: number;
  #lastSegment: Segment | undefined;
  /** One index file at a time. After one has failed nobody knows whether it exists, and all later ones fail. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: WriterOptions, lastSequence: number) {
    this.#options = options;
    this.#lastSequence = lastSequence;
  }

  get nextSequence(): number {
    return this.#lastSequence + 1;
  }

  /** Writes `backup.json`, unless it is right. */
  async declareFormat(clusterId: bigint): Promise<void> {
    const { storage } = this.#options;
    await this.#untilStored(async () => {
      const found = await readFormatFile(storage);
      if (typeof found === 'object' && found.format === FORMAT) return;
      if (found !== 'missing') await storage.remove(FORMAT_FILE);
      const bytes = encodeFormatFile({
        format: FORMAT,
        clusterId: typeof found === 'object' ? found.clusterId : clusterId,
      });
      await storage.create(FORMAT_FILE, [bytes]).catch((error: unknown) => {
        // Which of two writers goes on is decided by the index.
        if (!isBackupError(error, 'EXISTS')) throw error;
      });
    });
  }

  /** @throws BackupError `IN_USE`; those of the storage, with `once` or after the signal */
  async add(record: NewRecord, contents: Extent, onBytes?: (bytes: number) => void): Promise<IndexRecord> {
    const { revision, timeMs } =
      record.kind === 'full' ? record.at : { ...record.to, revision: record.from.revision + 1 };
    const name = { kind: record.kind, revision, timeMs };
    const file = await this.#untilStored(() =>
      this.#store({ ...name, sequence: this.nextSequence }, contents, onBytes),
    );
    const added = this.#queue.then(async () => {
      for (;;) {
        const indexed = { sequence: this.nextSequence, ...record, ...this.#overtaking(record), ...this.#mark(), file };
        const isIndexed = await this.#untilStored(() => this.#index(indexed));
        this.#lastSequence++;
        if (!isIndexed) continue;
        if (indexed.kind === 'changes') this.#lastSegment = indexed;
        this.#options.onAdded(indexed);
        return indexed;
      }
    });
    this.#queue = added;
    return added;
  }

  /** Removes segments that a later one replaces. What stays because of a failure does no harm, and is pruned in time. */
  async remove(records: readonly IndexRecord[]): Promise<void> {
    const { storage, logger } = this.#options;
    try {
      for (const { sequence, file } of records) {
        // In this order no index file names a file that is gone.
        await storage.remove(indexName(sequence));
        await storage.remove(file.name);
      }
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      logger.warn('files that are no longer needed cannot be removed', { error: error.message });
    }
  }

  /** The last file of a service that stops has no mark. */
  #mark(): Pick<IndexRecord, 'isService'> {
    const { once, signal } = this.#options;
    return once || signal.aborted ? {} : { isService: true };
  }

  #overtaking(record: NewRecord): Pick<FullSnapshot, 'overtakenBy'> {
    const last = this.#lastSegment;
    const isOvertaken = record.kind === 'full' && last?.chain === record.chain && last.to.number > record.at.number;
    return isOvertaken ? { overtakenBy: last.sequence } : {};
  }

  async #store(parts: DataName, contents: Extent, onBytes?: (bytes: number) => void): Promise<DataFile> {
    const { storage, encryptor, compress } = this.#options;
    const name = newDataName(parts, { isCompressed: compress !== undefined, isEncrypted: encryptor !== undefined });
    const checksum = new Checksum();
    const plain = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      let bytes = 0;
      for await (const chunk of chunksOf(contents)) {
        onBytes?.(bytes);
        bytes += chunk.length;
        yield chunk;
      }
    };
    const packed = compress === undefined ? plain() : compressAll(plain(), compress);
    await storage.create(name, checksum.of(encryptor?.encrypt(packed) ?? packed));
    return { name, bytes: checksum.bytes, sha256: checksum.hex(), recipients: encryptor?.recipients ?? [] };
  }

  /** @returns false if a damaged file has the number of the record */
  async #index(record: IndexRecord): Promise<boolean> {
    const { storage, logger } = this.#options;
    const name = indexName(record.sequence);
    const bytes = encodeIndexRecord(record);
    // The name may be free because another writer has replaced that file since, and not every service refuses a second one.
    const listed = await listAll(storage, { prefix: INDEX_PREFIX, after: indexName(record.sequence - 1) });
    const later = listed.filter((file) => parseIndexName(file.name) !== undefined);
    try {
      if (later.length === 0) return await storage.create(name, [bytes]).then(() => true);
    } catch (error) {
      if (!isBackupError(error, 'EXISTS')) throw error;
    }
    // An attempt that seemed to fail may have written it.
    if (later.every((file) => file.name === name)) {
      const found = await readUpTo(storage.read(name), MAX_JSON_BYTES);
      if (found.equals(bytes)) return true;
      try {
        decodeIndexRecord(record.sequence, found);
      } catch (error) {
        if (!isDamage(error)) throw error;
        // Nobody can tell whose it is. If it is another writer's, that one ends when it meets the next file.
        logger.warn('a file of the backup cannot be used', { reason: error.message });
        return false;
      }
    }
    throw new BackupError(
      'IN_USE',
      `another process has written to ${storage.location}: only one backup can write there`,
    );
  }

  async #untilStored<T>(work: () => Promise<T>): Promise<T> {
    const { clock, logger, signal, once, onFailure } = this.#options;
    for (let failures = 0; ; failures++) {
      try {
        return await work();
      } catch (error) {
        // Credentials can be renewed, and a bucket can come back.
        if (once || signal.aborted || !isBackupError(error, 'STORAGE', 'REFUSED')) throw error;
        onFailure();
        const hint = 'the backup is valid up to here, and continues when it can';
        if (failures % LOG_EVERY === 0) logger.warn('the backup cannot be written', { error: error.message, hint });
      }
      // After the signal there is one more attempt.
      await pause(clock, RETRY_MS, signal).catch(() => undefined);
    }
  }
}
