/*
 * `member/snap/db`, the database of etcd. A directory of Kontiki has no such file, so that a script which copies it as a backup fails.
 */
import { BboltError, DatabaseReader, fileSource } from '@kontiki/bbolt';
import { type FileSystem, type Logger, toLatin1 } from '@kontiki/std';
import { isFile } from './data-dir.js';
import { isDatabaseName } from './database-dirs.js';

export const CHECKSUM_BYTES = 32;

/** etcd writes rows to these buckets before it has read its log. */
const OF_EVERY_START: readonly string[] = ['auth', 'meta'];

/**
 * Whether `member/snap/db` is meant to be a database of etcd. etcd creates a blank one when it is tried on a directory of
 * Kontiki; that one does not count.
 *
 * @param snap  `member/snap`
 */
export async function hasEtcdDatabase(fileSystem: FileSystem, snap: string): Promise<boolean> {
  if (!(await isFile(fileSystem, `${snap}/db`))) return false;
  const hasOwn = (await fileSystem.list(snap)).some((name) => isDatabaseName(name));
  return !(hasOwn && (await isBlank(fileSystem, `${snap}/db`)));
}

/** Removes the blank database that etcd has left beside the database of Kontiki, if there is one. */
export async function removeBlankDatabase(
  snap: string,
  { fileSystem, logger }: { readonly fileSystem: FileSystem; readonly logger: Logger },
): Promise<void> {
  const path = `${snap}/db`;
  if (!(await isFile(fileSystem, path)) || (await hasEtcdDatabase(fileSystem, snap))) return;
  await fileSystem.remove(path);
  await fileSystem.syncDirectory(snap);
  logger.warn('removed a database without data, which etcd had created here', { path });
}

/** Whether a checksum follows the database in this file: then it is a snapshot, and no database on which etcd has run. */
export async function isSnapshotFile(fileSystem: FileSystem, path: string): Promise<boolean> {
  const file = await fileSystem.open(path, 'read');
  return endsWithChecksum(await file.size().finally(() => file.close()));
}

/** The size of a database is a multiple of 512 bytes; etcd detects a checksum the same way. */
export function endsWithChecksum(sizeBytes: number): boolean {
  return sizeBytes % 512 === CHECKSUM_BYTES;
}

/** False for a file that cannot be read as a database. */
async function isBlank(fileSystem: FileSystem, path: string): Promise<boolean> {
  const file = await fileSystem.open(path, 'read');
  try {
    if ((await file.size()) === 0) return true;
    const reader = await DatabaseReader.open(await fileSource(file));
    for (const bucket of await reader.buckets()) {
      if (OF_EVERY_START.includes(toLatin1(bucket))) continue;
      for await (const _ of reader.records(bucket, { chunk: 1 })) return false;
    }
    return true;
  } catch (error) {
    if (error instanceof BboltError) return false;
    throw error;
  } finally {
    await file.close();
  }
}
