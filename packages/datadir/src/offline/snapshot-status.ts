import { parseMinorVersion } from '@kontiki/cluster';
import type { Records } from '@kontiki/mvcc';
import { decodeRevision, HISTORY_TABLE, isTombstone } from '@kontiki/mvcc/internal';
import { crc32c, type File } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { OfflineError } from '../errors.js';
import { type DatabaseContent, SmallTables } from '../etcd/small-tables.js';
import type { CommandOptions } from '../progress.js';
import { checksumRecords } from '../records-checksum.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { MetaTable } from '../tables/meta.js';
import { refuseLockedFile } from './data-directory.js';
import { LatestVersions } from './latest-versions.js';
import { openStoredDatabase, type StoredDatabase } from './stored-database.js';
import { whileVerifying } from './while-verifying.js';

/** The numbers of `etcdutl snapshot status`. */
export interface SnapshotStatus {
  /** CRC-32C over all buckets, keys and values. */
  readonly hash: number;
  /** The last one in the file. */
  readonly revision: number;
  /** Keys that exist at that revision. */
  readonly totalKeys: number;
  /** The size of the database in bytes, without the checksum behind it. */
  readonly totalSize: number;
  /** Storage version, as `3.7.0`; empty before etcd 3.6. */
  readonly version: string;
}

const DELETED = 0;
const EXISTS = 1;
const MIN_PAGE_BYTES = 512;

/**
 * Reads a snapshot, or the database of a stopped etcd or Kontiki, and verifies all of it. A SHA-256 behind the database must be right, which etcdutl does not look at.
 * @param options  `opened` is the snapshot, if it is open already. It stays open
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE`, `OFFLINE_CORRUPT`
 */
export async function snapshotStatus(
  file: string,
  options: CommandOptions & { readonly opened?: File } = {},
): Promise<SnapshotStatus> {
  const { opened } = options;
  if (opened === undefined) await refuseLockedFile(file);
  const database = await (opened === undefined
    ? openStoredDatabase(nodeFileSystem, file, options.logger)
    : DatabaseFile.of(opened));
  try {
    const read = (): Promise<SnapshotStatus> => readStatus(database, options);
    // The check comes last, when it has little left to read. Its error replaces others, since it says where the damage is.
    const reading = database.hasChecksum ? whileVerifying(database, options, read) : read();
    const status = await reading.finally(() => database.check(options));
    if (database instanceof DatabaseFile) checkComplete(database);
    return status;
  } finally {
    if (opened === undefined) await database.close();
  }
}

/** A database without a checksum ends with a whole page. Anything else is a snapshot that lost or gained bytes. */
function checkComplete({ sizeBytes }: DatabaseFile): void {
  if (sizeBytes % MIN_PAGE_BYTES === 0) return;
  throw new OfflineError(
    'OFFLINE_CORRUPT',
    `the snapshot is incomplete or has extra bytes: its ${sizeBytes} bytes do not end with a checksum. Copy or save it again. ` +
      'If it is the only copy, "snapshot restore --skip-hash-check" reads it without verifying the values',
  );
}

async function readStatus(database: StoredDatabase, options: CommandOptions): Promise<SnapshotStatus> {
  const keys = new LatestVersions();
  const contents = await database.read(options, 'hash', async (reader) => ({
    ...(await hashBuckets(reader, keys)),
    totalSize: reader.sizeBytes,
    version: await storageVersion(reader),
  }));
  let totalKeys = countExisting(keys);
  while (keys.next()) {
    for await (const records of database.history(options, 'check', { reuseMemory: true })) addAll(records, keys);
    totalKeys += countExisting(keys);
  }
  return { ...contents, totalKeys };
}

async function hashBuckets(
  reader: DatabaseContent,
  keys: LatestVersions,
): Promise<{ readonly hash: number; readonly revision: number }> {
  let hash = 0;
  let revision = 0;
  for (const bucket of await reader.buckets()) {
    hash = crc32c(bucket, hash);
    const isHistory = new TextDecoder().decode(bucket) === HISTORY_TABLE;
    for await (const records of reader.records(bucket, { reuseMemory: true })) {
      hash = checksumRecords(records, hash);
      if (!isHistory) continue;
      addAll(records, keys);
      revision = decodeRevision(records.at(-1)![0]).main;
    }
  }
  return { hash, revision };
}

function addAll(records: Records, keys: LatestVersions): void {
  for (const [key, value] of records) keys.set(value, isTombstone(key) ? DELETED : EXISTS);
}

function countExisting(keys: LatestVersions): number {
  let count = 0;
  for (const state of keys.numbers()) count += state;
  return count;
}

async function storageVersion(reader: DatabaseContent): Promise<string> {
  const text = new MetaTable(await SmallTables.read(reader)).storageVersion() ?? '';
  return parseMinorVersion(text) === undefined ? '' : text;
}
