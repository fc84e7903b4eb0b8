import type { RecordsOptions } from '@kontiki/bbolt';
import type { Records } from '@kontiki/mvcc';
import { decodeRevision, isTombstone, readMarks } from '@kontiki/mvcc/internal';
import { kv } from '@kontiki/proto';
import { type File, fromLatin1, toLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { SmallTables } from '../etcd/small-tables.js';
import type { CommandOptions } from '../progress.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { currentVersions } from './current-versions.js';

/** Reads the keys, the history and the tables of a snapshot, in bounded memory. Methods throw OfflineError `OFFLINE_CORRUPT`. */
export class SnapshotReader {
  readonly #database: DatabaseFile;
  readonly #options: CommandOptions;
  /** The revision of the store. Later than the last one in the file if its rows were compacted. */
  readonly revision: number;
  /** The oldest revision that can be read; -1 if nothing was compacted. */
  readonly compactedRevision: number;

  private constructor(database: DatabaseFile, options: CommandOptions, revision: number, compactedRevision: number) {
    this.#database = database;
    this.#options = options;
    this.revision = revision;
    this.compactedRevision = compactedRevision;
  }

  /** Verifies the checksum. The caller closes the file. */
  static async open(file: File, options: CommandOptions = {}): Promise<SnapshotReader> {
    const database = await DatabaseFile.of(file);
    if (!database.hasChecksum) throw new OfflineError('OFFLINE_CORRUPT', 'the snapshot has no checksum at its end');
    await database.verifyChecksum(options);
    return SnapshotReader.#ofVerified(database, options);
  }

  /**
   * Like {@link open} for a file that is still being appended to. Its checksum is computed meanwhile.
   * @param sizes  yields the size of the file as it grows, and ends when it is complete
   */
  static async openGrowing(
    file: File,
    sizes: AsyncIterable<number>,
    options: CommandOptions = {},
  ): Promise<SnapshotReader> {
    return SnapshotReader.#ofVerified(await DatabaseFile.ofGrowing(file, sizes), options);
  }

  static async #ofVerified(database: DatabaseFile, options: CommandOptions): Promise<SnapshotReader> {
    const { scheduled = -1, finished = -1 } = readMarks(await database.read({}, 'check', SmallTables.read));
    const compactedRevision = Math.max(scheduled, finished);
    // An empty store is at revision 1.
    let revision = Math.max(1, compactedRevision);
    for await (const records of database.history(options, 'check', { reuseMemory: true })) {
      revision = Math.max(revision, decodeRevision(records.at(-1)![0]).main);
    }
    return new SnapshotReader(database, options, revision, compactedRevision);
  }

  /** All rows of a table other than the history, in key order. None if there is no such table. Only its pages are read. */
  static async table(file: File, name: string): Promise<Records> {
    return (await DatabaseFile.of(file)).read({}, 'check', async (reader) => {
      const rows: Records[number][] = [];
      if (!(await reader.buckets()).some((bucket) => toLatin1(bucket) === name)) return rows;
      for await (const records of reader.records(fromLatin1(name))) {
        for (const [key, value] of records) rows.push([new Uint8Array(key), new Uint8Array(value)]);
      }
      return rows;
    });
  }

  /** Verifies the structure of the whole database. */
  check(): Promise<void> {
    return this.#database.check(this.#options);
  }

  /**
   * The keys that exist at a revision, each as an encoded `mvccpb.KeyValue`, in the order in which they were written.
   * @param revision  not before `compactedRevision`
   */
  async *versionsAt(
    revision: number,
    options?: Pick<RecordsOptions, 'reuseMemory'>,
  ): AsyncGenerator<readonly Uint8Array[], void, undefined> {
    for await (const records of currentVersions((how) => this.#historyUpTo(revision, how ?? options))) {
      // The row that bumps the revision of a restored store is empty.
      yield records.filter(([key, value]) => !isTombstone(key) && value.length > 0).map(([, value]) => value);
    }
  }

  /**
   * The changes after a revision as a watch of all keys reports them, in chunks of whole revisions.
   * @param revision  not before `compactedRevision`
   */
  async *changesAfter(revision: number): AsyncGenerator<readonly kv.Event[], void, undefined> {
    if (revision >= this.revision) return;
    let events: kv.Event[] = [];
    for await (const records of this.#database.history(this.#options, 'check')) {
      for (const [key, value] of records) {
        const { main } = decodeRevision(key);
        if (main <= revision) continue;
        const type = isTombstone(key) ? kv.Event_EventType.DELETE : kv.Event_EventType.PUT;
        events.push({ type, kv: { ...kv.KeyValue.decode(value), modRevision: main }, prevKv: undefined });
      }
      // The next rows may continue the last revision.
      const last = events.at(-1)?.kv?.modRevision;
      const whole = events.findLastIndex((event) => event.kv!.modRevision !== last) + 1;
      if (whole > 0) yield events.slice(0, whole);
      events = events.slice(whole);
    }
    if (events.length > 0) yield events;
  }

  async *#historyUpTo(revision: number, how?: RecordsOptions): AsyncGenerator<Records, void, undefined> {
    const isLater = ([key]: Records[number]): boolean => decodeRevision(key).main > revision;
    for await (const records of this.#database.history(this.#options, 'check', how)) {
      if (!isLater(records.at(-1)!)) {
        yield records;
        continue;
      }
      yield records.slice(0, records.findIndex(isLater));
      return;
    }
  }
}
