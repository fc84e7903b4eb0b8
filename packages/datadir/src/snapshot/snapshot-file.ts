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
  type WriterOptions,
} from '@kontiki/bbolt';
import { type Backend, type BackendContent, putRow, type Records, rowsOf, tablesOf } from '@kontiki/mvcc';
import { HISTORY_TABLE, historyRuns, META_TABLE, type RowCursor, readMarks } from '@kontiki/mvcc/internal';
import { compare, equals, type File } from '@kontiki/std';
import { COUNTDOWN_TABLE, LEASE_TABLE, withoutCountdowns } from '../tables/leases.js';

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
/** Loading reads so many bytes while as many are written, and then waits for that write. */
const LOAD_BATCH_BYTES = 4 * 2 ** 20;

const encoder = new TextEncoder();

/** Revisions are only appended, so pages need no free space. Leaves of 64 KiB waste little at their ends. */
export const FULL_LEAVES: WriterOptions = { fillPercent: 100, leafPages: 16 };

/** Streams the bytes of a snapshot file with this content, without writing a file. */
export function streamDatabaseOf(content: BackendContent): Promise<DatabaseStream> {
  // The first pass only measures the records; the second pass verifies their checksums.
  return streamDatabase(snapshotBuckets(content, { unchecked: true }), snapshotBuckets(content), FULL_LEAVES);
}

/** The names of the buckets of a snapshot file with these contents, in order. */
export function snapshotTables(content: BackendContent): readonly string[] {
  const names = [...new Set([...EXPECTED_TABLES, ...tablesOf(content)])].filter((name) => name !== COUNTDOWN_TABLE);
  return names.sort((a, b) => compare(encoder.encode(a), encoder.encode(b)));
}

/** The buckets of a snapshot file with these contents, in order. */
export function* snapshotBuckets(content: BackendContent, options?: { readonly unchecked: true }): Generator<Bucket> {
  for (const table of snapshotTables(content)) {
    const name = encoder.encode(table);
    yield {
      name,
      records: table === HISTORY_TABLE ? compactedHistory(content, options) : snapshotRows(content, table),
    };
  }
}

/** The rows that a snapshot file has of a table other than the history. */
export function snapshotRows(content: BackendContent, table: string): AsyncIterable<Records> {
  const rows = rowsOf(content, table);
  return table === LEASE_TABLE ? withoutCountdowns(rows, { keepsCheckpoints: true }) : rows;
}

/** The versions that etcd would have after the same compactions. They do not depend on when this member has saved its index. */
export async function* compactedHistory(
  content: BackendContent,
  options?: { readonly unchecked: true },
): AsyncGenerator<RowCursor, void, undefined> {
  const meta = await Array.fromAsync(content.scan(META_TABLE));
  const { finished = 0 } = readMarks({ get: (_, key) => meta.flat().find(([name]) => equals(name, key))?.[1] });
  yield* historyRuns(content.history, { ...options, compactedRevision: finished });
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
export async function loadSnapshotFile(
  reader: DatabaseReader,
  backend: Backend,
  onRecords?: (table: string, records: Records) => void,
): Promise<void> {
  let committing = Promise.resolve();
  let batchBytes = 0;
  for (const bucket of await reader.buckets()) {
    const table = new TextDecoder().decode(bucket);
    // The backend copies versions, but may keep the rows of other tables.
    for await (const records of reader.records(bucket, { reuseMemory: table === HISTORY_TABLE })) {
      onRecords?.(table, records);
      batchBytes += putAll(backend, table, records);
      if (batchBytes < LOAD_BATCH_BYTES) continue;
      await committing;
      committing = backend.commit();
      // Its error is thrown by the next wait, unless another one comes first.
      committing.catch(() => {});
      batchBytes = 0;
    }
  }
  await committing;
  await backend.commit();
}

/** @returns the size of the records */
function putAll(backend: Backend, table: string, records: Records): number {
  let bytes = 0;
  for (const [key, value] of records) {
    putRow(backend, table, key, value);
    bytes += key.length + value.length;
  }
  return bytes;
}
