/*
 * A database file of etcd. A snapshot is the same file followed by its SHA-256.
 */
import { BboltError, DatabaseReader, fileSource, type PageSource, type RecordsOptions } from '@kontiki/bbolt';
import type { Records } from '@kontiki/mvcc';
import { HISTORY_TABLE } from '@kontiki/mvcc/internal';
import { type File, type FileSystem, fromLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { isFile } from '../layout/data-dir.js';
import { CHECKSUM_BYTES, endsWithChecksum } from '../layout/etcd-database.js';
import { type CommandOptions, Meter, type Phase } from '../progress.js';
import { refuseArchive } from './archive-formats.js';
import { sha256 } from './sha256.js';
import { sha256InThread } from './sha256-thread.js';

const CHUNK_BYTES = 1 << 20;
/** Hashing less than this takes no longer than starting a thread. */
const MIN_THREAD_BYTES = 32 << 20;

export class DatabaseFile {
  readonly #file: File;
  readonly #source: PageSource;
  /** Whether a SHA-256 follows the database. */
  readonly hasChecksum: boolean;
  /** Shared by all phases, so that `check` does not repeat what an earlier one has checked. */
  #reader: DatabaseReader | undefined;
  /** Of the phase that has begun last. */
  #meter: Meter | undefined;

  private constructor(file: File, source: PageSource) {
    this.#file = file;
    this.#source = source;
    this.hasChecksum = endsWithChecksum(source.sizeBytes);
  }

  /** @throws OfflineError `OFFLINE_NOT_FOUND`; `OFFLINE_CORRUPT` for an archive */
  static async open(fileSystem: FileSystem, path: string): Promise<DatabaseFile> {
    if ((await fileSystem.exists(path)) && !(await isFile(fileSystem, path))) {
      throw new OfflineError('OFFLINE_NOT_FOUND', `${path} is a directory, not a snapshot file`);
    }
    const file = await fileSystem.open(path, 'read').catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT' && error.code !== 'ENOTDIR') throw error;
      throw new OfflineError('OFFLINE_NOT_FOUND', `stat ${path}: no such file or directory`, { cause: error });
    });
    try {
      return await DatabaseFile.of(file);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Reads from a file that is open already. */
  static async of(file: File): Promise<DatabaseFile> {
    await refuseArchive(file);
    return new DatabaseFile(file, await fileSource(file));
  }

  /**
   * Opens a snapshot that is being appended to, and verifies its checksum by reading each part back as it arrives.
   * @param sizes  yields the size of the file as it grows, and ends when it is complete
   * @throws OfflineError `OFFLINE_CORRUPT`; what `sizes` throws
   */
  static async ofGrowing(file: File, sizes: AsyncIterable<number>): Promise<DatabaseFile> {
    const hash = sha256();
    const buffer = new Uint8Array(CHUNK_BYTES);
    let position = 0;
    const hashUpTo = async (end: number): Promise<void> => {
      while (position < end) {
        const chunk = buffer.subarray(0, end - position);
        hash.update(chunk.subarray(0, await file.read(chunk, position)));
        position += chunk.length;
      }
    };
    for await (const size of sizes) if (size - position >= CHUNK_BYTES / 2) await hashUpTo(size - CHECKSUM_BYTES);
    const database = await DatabaseFile.of(file);
    if (!database.hasChecksum) throw new OfflineError('OFFLINE_CORRUPT', 'the snapshot has no checksum at its end');
    await hashUpTo(database.sizeBytes);
    await database.#compareChecksum(hash.digest());
    return database;
  }

  /** Size of the database without the checksum. */
  get sizeBytes(): number {
    return this.#source.sizeBytes - (this.hasChecksum ? CHECKSUM_BYTES : 0);
  }

  /**
   * Compares the checksum with the data before it.
   * @param how.inBackground  the caller has other work meanwhile, so a large file is hashed in another thread
   * @throws OfflineError `OFFLINE_CORRUPT`
   */
  async verifyChecksum(options: CommandOptions, how?: { readonly inBackground: boolean }): Promise<void> {
    const meter = new Meter(options, 'hash', this.sizeBytes);
    const usesThread = how?.inBackground === true && this.sizeBytes >= MIN_THREAD_BYTES;
    // Threads may be forbidden or used up. An error with another cause occurs again.
    const hashing = usesThread
      ? sha256InThread(this.#file, this.sizeBytes, (bytes) => meter.add(bytes)).catch(() => this.#sha256(meter))
      : this.#sha256(meter);
    await this.#compareChecksum(await hashing);
    meter.finish();
  }

  async #sha256(meter: Meter): Promise<Uint8Array> {
    const hash = sha256();
    const buffers = [0, 1].map(() => new Uint8Array(Math.min(CHUNK_BYTES, this.sizeBytes)));
    const read = async (at: number): Promise<Uint8Array> => {
      const bytes = buffers[(at / CHUNK_BYTES) % 2]!.subarray(0, Math.min(CHUNK_BYTES, this.sizeBytes - at));
      await this.#file.read(bytes, at);
      return bytes;
    };
    let next = read(0);
    for (let at = 0; at < this.sizeBytes; at += CHUNK_BYTES) {
      const bytes = await next;
      // Read the next chunk while this one is hashed.
      if (at + CHUNK_BYTES < this.sizeBytes) next = read(at + CHUNK_BYTES);
      hash.update(bytes);
      meter.add(bytes.length);
    }
    return hash.digest();
  }

  async #compareChecksum(actual: Uint8Array): Promise<void> {
    const expected = await this.#source.read(this.sizeBytes, CHECKSUM_BYTES);
    if (printBytes(expected) !== printBytes(actual)) {
      const message = `expected sha256 ${printBytes(expected)}, got ${printBytes(actual)}`;
      throw new OfflineError('OFFLINE_CORRUPT', message);
    }
  }

  /**
   * Verifies the structure of the whole database.
   * @throws OfflineError `OFFLINE_CORRUPT`
   */
  async check(options: CommandOptions): Promise<void> {
    await this.read(options, 'check', async (reader) => {
      try {
        await reader.check();
      } catch (error) {
        if (!(error instanceof BboltError)) throw error;
        const message = `snapshot file integrity check failed. 1 errors found.\n${error.message}`;
        throw new OfflineError('OFFLINE_CORRUPT', message, { cause: error });
      }
    });
  }

  /**
   * Runs `work` on the database and reports its reads as one phase.
   * @throws OfflineError `OFFLINE_CORRUPT`; what `work` throws
   */
  async read<T>(options: CommandOptions, phase: Phase, work: (reader: DatabaseReader) => Promise<T>): Promise<T> {
    const meter = new Meter(options, phase, this.sizeBytes);
    try {
      const result = await work(await this.#readerFor(meter));
      meter.finish();
      return result;
    } catch (error) {
      throw asOfflineError(error);
    }
  }

  /**
   * Rows of the `key` bucket, reported as one phase.
   * @throws OfflineError `OFFLINE_CORRUPT`
   */
  async *history(
    options: CommandOptions,
    phase: Phase,
    how?: RecordsOptions,
  ): AsyncGenerator<Records, void, undefined> {
    const meter = new Meter(options, phase, this.sizeBytes);
    try {
      const reader = await this.#readerFor(meter);
      yield* reader.records(fromLatin1(HISTORY_TABLE), how);
    } catch (error) {
      throw asOfflineError(error);
    }
    meter.finish();
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  async #readerFor(meter: Meter): Promise<DatabaseReader> {
    this.#meter = meter;
    this.#reader ??= await DatabaseReader.open({
      sizeBytes: this.#source.sizeBytes,
      read: (position, length, into) => {
        this.#meter?.add(length);
        return this.#source.read(position, length, into);
      },
    });
    return this.#reader;
  }
}

function asOfflineError(error: unknown): unknown {
  if (!(error instanceof BboltError)) return error;
  return new OfflineError('OFFLINE_CORRUPT', error.message, { cause: error });
}

/** As Go prints a slice: `[1 2 3]`. */
function printBytes(bytes: Uint8Array): string {
  return `[${bytes.join(' ')}]`;
}
