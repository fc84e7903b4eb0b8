/**
 * Snapshot files: bbolt databases with one bucket per table, as etcd's tools and members read them.
 */
import {
  BboltError,
  type Bucket,
  DatabaseReader,
  type DatabaseStream,
  fileSource,
  streamDatabase,
} from '@kontiki/bbolt';
import {
  type Backend,
  type BackendContent,
  HISTORY_TABLE,
  historyRuns,
  putRow,
  type Records,
  rowsOf,
  tablesOf,
} from '@kontiki/mvcc';
import { compare, type File } from '@kontiki/std';

/** Buckets that etcd expects, even if they are empty. */
export const EXPECTED_TABLES: readonly string[] = [
  'alarm',
  'auth',
  'authRoles',
  'authUsers',
  'cluster',
  'key',
  'lease',
  'members',
  'members_removed',
  'meta',
];
/** Loading waits while more changes than this are not written: the backend commits them in the background. */
const MAX_PENDING_BYTES = 8 * 2 ** 20;

const encoder = new TextEncoder();

/** Revisions are only appended, so pages need no free space. Leaves of 64 KiB waste little at their ends. */
const FULL = { fillPercent: 100, leafPages: 16 };

/** Streams the bytes of a snapshot file with this content, without writing a file. */
export function streamDatabaseOf(content: BackendContent): Promise<DatabaseStream> {
  // The first pass only measures the records; the second pass verifies their checksums.
  return streamDatabase(snapshotBuckets(content, { unchecked: true }), snapshotBuckets(content), FULL);
}

/** The buckets of a snapshot file with these contents, in order. */
export function* snapshotBuckets(content: BackendContent, options?: { readonly unchecked: true }): Generator<Bucket> {
  const names = [...new Set([...EXPECTED_TABLES, ...tablesOf(content)])]
    .map((name) => ({ table: name, name: encoder.encode(name) }))
    .sort((a, b) => compare(a.name, b.name));
  for (const { table, name } of names) {
    yield { name, records: table === HISTORY_TABLE ? historyRuns(content.history, options) : rowsOf(content, table) };
  }
}

/** Size of a snapshot file of which only the beginning is written yet. @returns undefined if that is invalid */
export async function sizeFromFront(file: File): Promise<number | undefined> {
  try {
    const source = await fileSource(file);
    return (await DatabaseReader.open({ ...source, sizeBytes: Number.POSITIVE_INFINITY })).sizeBytes;
  } catch (error) {
    if (error instanceof BboltError) return undefined;
    throw error;
  }
}

/** Opens a file from another server or tool and checks every page. @throws BboltError with the page and offset of the error */
export async function openSnapshotFile(file: File): Promise<DatabaseReader> {
  const reader = await DatabaseReader.open(await fileSource(file));
  await reader.check();
  return reader;
}

/** Copies all tables of a snapshot file into an empty backend, without an fsync at the end. */
export async function loadSnapshotFile(reader: DatabaseReader, backend: Backend): Promise<void> {
  for (const bucket of await reader.buckets()) {
    const table = new TextDecoder().decode(bucket);
    for await (const records of reader.records(bucket)) {
      putAll(backend, table, records);
      if (backend.pending.bytes > MAX_PENDING_BYTES) await backend.commit();
    }
  }
  await backend.commit();
}

function putAll(backend: Backend, table: string, records: Records): void {
  for (const [key, value] of records) putRow(backend, table, key, value);
}
