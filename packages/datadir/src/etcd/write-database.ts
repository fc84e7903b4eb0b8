import { type Bucket, DatabaseWriter, type RecordChunks, type WriterOptions } from '@kontiki/bbolt';
import { compare, type FileSystem, fromLatin1, toLatin1 } from '@kontiki/std';
import { SyncingSink } from '@kontiki/std/internal';
import { EXPECTED_TABLES } from '../snapshot/snapshot-file.js';
import { type DatabaseContent, SMALL_TABLES, type SmallTables } from './small-tables.js';

export interface CopyOptions {
  /** What takes the place of the small tables. Read when their turn comes, after all keys. */
  readonly tables: SmallTables;
  /** What takes the place of the records of another table. */
  readonly replace?: (table: string, records: RecordChunks) => RecordChunks;
  /** `replace` keeps no record after it has requested the next chunk. Default false. */
  readonly reuseMemory?: boolean;
}

/** The buckets of a database as they are to be written again: with every table that etcd expects, and other small tables. */
export async function* bucketsOf(
  reader: DatabaseContent,
  { tables, replace = (_, records) => records, reuseMemory = false }: CopyOptions,
): AsyncGenerator<Bucket, void, undefined> {
  const present = new Set((await reader.buckets()).map((name) => toLatin1(name)));
  const names = [...new Set([...present, ...EXPECTED_TABLES])].map((table) => ({ table, name: fromLatin1(table) }));
  for (const { table, name } of names.sort((a, b) => compare(a.name, b.name))) {
    if (SMALL_TABLES.includes(table)) yield { name, records: [tables.rows(table)] };
    else yield { name, records: replace(table, present.has(table) ? reader.records(name, { reuseMemory }) : []) };
  }
}

/** Writes a database file, durably. It is a database only when this has resolved. */
export async function writeDatabase(
  fileSystem: FileSystem,
  path: string,
  buckets: AsyncIterable<Bucket> | Iterable<Bucket>,
  layout?: WriterOptions,
): Promise<{ readonly sizeBytes: number }> {
  const file = await fileSystem.open(path, 'create');
  const sink = new SyncingSink(file);
  try {
    const writer = new DatabaseWriter(sink, layout);
    for await (const { name, records } of buckets) await writer.bucket(name, records);
    const written = await writer.finish();
    await sink.sync();
    return written;
  } finally {
    await sink.settled();
    await file.close();
  }
}
