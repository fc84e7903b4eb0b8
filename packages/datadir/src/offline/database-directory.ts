/*
 * The database of a Kontiki member, read as the snapshot that the member would make of it.
 */

import { MvccError, type Records } from '@kontiki/mvcc';
import { readFileBackend, type StoredContent, verifyFileBackend } from '@kontiki/mvcc/files';
import { HISTORY_TABLE } from '@kontiki/mvcc/internal';
import { type FileSystem, fromLatin1, toLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import type { DatabaseContent } from '../etcd/small-tables.js';
import { type CommandOptions, Meter, meteredFiles, type Phase } from '../progress.js';
import { compactedHistory, snapshotTables } from '../snapshot/snapshot-file.js';

/** The methods are those of `StoredDatabase`. */
export class DatabaseDirectory {
  /** Each of its frames has a checksum instead, which is verified when it is read. */
  readonly hasChecksum: boolean = false;
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #content: StoredContent;

  private constructor(fileSystem: FileSystem, directory: string, content: StoredContent) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#content = content;
  }

  /** @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT` */
  static async open(fileSystem: FileSystem, directory: string): Promise<DatabaseDirectory> {
    if (!(await hasDatabaseFiles(fileSystem, directory))) {
      const expected = 'a snapshot file, or member/snap/db of a data directory';
      throw new OfflineError('OFFLINE_NOT_FOUND', `${directory} is a directory without a database: name ${expected}`);
    }
    const content = await readFileBackend({ fileSystem, directory }).catch(throwAsOfflineError);
    return new DatabaseDirectory(fileSystem, directory, content);
  }

  async verifyChecksum(): Promise<void> {
    throw new OfflineError('OFFLINE_CORRUPT', `${this.#directory} has no checksum at its end`);
  }

  async check(options: CommandOptions): Promise<void> {
    const meter = new Meter(options, 'check', this.#content.sizeBytes);
    const fileSystem = meteredFiles(this.#fileSystem, meter);
    const { problems } = await verifyFileBackend({ fileSystem, directory: this.#directory });
    const corrupt = problems.find(({ kind }) => kind !== 'cache');
    if (corrupt !== undefined) throw new OfflineError('OFFLINE_CORRUPT', corrupt.message);
    meter.finish();
  }

  async read<T>(options: CommandOptions, phase: Phase, work: (content: DatabaseContent) => Promise<T>): Promise<T> {
    const content = this.#content;
    const meter = new Meter(options, phase, content.sizeBytes);
    const result = await work({
      sizeBytes: content.sizeBytes,
      buckets: async () => snapshotTables(content).map(fromLatin1),
      records: (bucket) => this.#records(toLatin1(bucket), meter),
    });
    meter.finish();
    return result;
  }

  async *history(options: CommandOptions, phase: Phase): AsyncGenerator<Records, void, undefined> {
    const meter = new Meter(options, phase, this.#content.sizeBytes);
    yield* this.#records(HISTORY_TABLE, meter);
    meter.finish();
  }

  close(): Promise<void> {
    return this.#content.close();
  }

  async *#records(table: string, meter: Meter): AsyncGenerator<Records, void, undefined> {
    if (table !== HISTORY_TABLE) return yield* this.#content.scan(table);
    try {
      for await (const rows of compactedHistory(this.#content)) {
        const records: (readonly [Uint8Array, Uint8Array])[] = [];
        // The memory of a cursor is used again.
        while (rows.next()) records.push([rows.key.slice(), rows.value.slice()]);
        meter.add(records.reduce((sum, [, value]) => sum + value.length, 0));
        if (records.length > 0) yield records;
      }
    } catch (error) {
      throwAsOfflineError(error);
    }
  }
}

/** Whether a directory has files of a database of Kontiki. */
export async function hasDatabaseFiles(fileSystem: FileSystem, directory: string): Promise<boolean> {
  return (await fileSystem.list(directory)).some((name) => name.endsWith('.kvs'));
}

function throwAsOfflineError(error: unknown): never {
  if (!(error instanceof MvccError) || error.code !== 'CORRUPT') throw error;
  throw new OfflineError('OFFLINE_CORRUPT', error.message, { cause: error });
}
