/*
 * A database file of etcd. A snapshot is the same file followed by its SHA-256.
 */
import { BboltError, DatabaseReader, fileSource, type PageSource } from '@kontiki/bbolt';
import { HISTORY_TABLE, type Records } from '@kontiki/mvcc';
import { type File, type FileSystem, fromLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { isFile } from '../layout/data-dir.js';
import { CHECKSUM_BYTES, endsWithChecksum } from '../layout/etcd-database.js';
import { type CommandOptions, Meter, metered, type Phase } from '../progress.js';
import { sha256 } from './sha256.js';

const CHUNK_BYTES = 1 << 20;

export class DatabaseFile {
  readonly #file: File;
  readonly #source: PageSource;
  /** Whether a SHA-256 follows the database. */
  readonly hasChecksum: boolean;

  private constructor(file: File, source: PageSource) {
    this.#file = file;
    this.#source = source;
    this.hasChecksum = endsWithChecksum(source.sizeBytes);
  }

  /** @throws OfflineError `OFFLINE_NOT_FOUND` */
  static async open(fileSystem: FileSystem, path: string): Promise<DatabaseFile> {
    if ((await fileSystem.exists(path)) && !(await isFile(fileSystem, path))) {
      throw new OfflineError('OFFLINE_NOT_FOUND', `${path} is a directory, not a snapshot file`);
    }
    const file = await fileSystem.open(path, 'read').catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT' && error.code !== 'ENOTDIR') throw error;
      throw new OfflineError('OFFLINE_NOT_FOUND', `stat ${path}: no such file or directory`, { cause: error });
    });
    try {
      return new DatabaseFile(file, await fileSource(file));
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Reads from a file that is open already. */
  static async of(file: File): Promise<DatabaseFile> {
    return new DatabaseFile(file, await fileSource(file));
  }

  /** Size of the database without the checksum. */
  get sizeBytes(): number {
    return this.#source.sizeBytes - (this.hasChecksum ? CHECKSUM_BYTES : 0);
  }

  /**
   * Compares the checksum with the data before it.
   * @throws OfflineError `OFFLINE_CORRUPT`
   */
  async verifyChecksum(options: CommandOptions): Promise<void> {
    const meter = new Meter(options, 'hash', this.sizeBytes);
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
    const expected = await this.#source.read(this.sizeBytes, CHECKSUM_BYTES);
    const actual = hash.digest();
    if (printBytes(expected) !== printBytes(actual)) {
      const message = `expected sha256 ${printBytes(expected)}, got ${printBytes(actual)}`;
      throw new OfflineError('OFFLINE_CORRUPT', message);
    }
    meter.finish();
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
      const result = await work(await DatabaseReader.open(metered(this.#source, meter)));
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
  async *history(options: CommandOptions, phase: Phase): AsyncGenerator<Records, void, undefined> {
    const meter = new Meter(options, phase, this.sizeBytes);
    try {
      const reader = await DatabaseReader.open(metered(this.#source, meter));
      yield* reader.records(fromLatin1(HISTORY_TABLE));
    } catch (error) {
      throw asOfflineError(error);
    }
    meter.finish();
  }

  close(): Promise<void> {
    return this.#file.close();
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
