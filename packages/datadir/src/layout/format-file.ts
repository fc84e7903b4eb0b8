/*
 * In the place of etcd's database, `member/snap/db`, a directory of Kontiki has a short text. etcd and etcdutl refuse it, and a copy that is put
 * back over the directory replaces it. So this one file says whose data is valid.
 */
import type { FileSystem } from '@kontiki/std';
import { DataDirError, isFile } from './data-dir.js';
import { NAMES } from './names.js';

const FORMAT = 2;
const FIRST_LINE = /^Kontiki data directory, format (\d+)\n/;

/** What to do about the file if it was taken for a database. */
export const NOT_A_BACKUP: string =
  `The data of a Kontiki member is in the directory member/snap/${NAMES.database}. Use a copy of that directory, of ` +
  'the whole data directory, or a snapshot (kontikictl snapshot save)';

/** Its size must not be that of a snapshot with a checksum, which is 32 more than a multiple of 512. */
const TEXT = `Kontiki data directory, format ${FORMAT}

This file is no database and no backup. It keeps etcd from starting here; leave it in place.
The data is in the directory ${NAMES.database} beside it.

To back up:    kontikictl snapshot save FILE, or copy the whole data directory
To run etcd:   kontikictl export DATA_DIR NEW_DIR
`;

/** What is at the path of etcd's database. `database` is every file but the format file. */
export type DbKind = 'missing' | 'directory' | 'format file' | 'database';

/** @throws DataDirError if it is the format file of a later release */
export async function kindOfDb(fileSystem: FileSystem, path: string): Promise<DbKind> {
  if (!(await fileSystem.exists(path))) return 'missing';
  if (!(await isFile(fileSystem, path))) return 'directory';
  const format = FIRST_LINE.exec(await readFront(fileSystem, path))?.[1];
  if (format === undefined) return 'database';
  if (Number(format) === FORMAT) return 'format file';
  throw new DataDirError(
    `${path} says that the data directory has format ${format}, but this program knows formats up to ${FORMAT}. ` +
      'Nothing was changed. Start the version of Kontiki that wrote it',
  );
}

/** Whether `member/snap/db` is meant to be a database of etcd. @param snap  `member/snap` */
export async function hasEtcdDatabase(fileSystem: FileSystem, snap: string): Promise<boolean> {
  return (await kindOfDb(fileSystem, `${snap}/db`)) === 'database';
}

/** Writes the text durably. The caller must sync the directory. */
export async function writeFormatFile(fileSystem: FileSystem, path: string): Promise<void> {
  const file = await fileSystem.open(path, (await fileSystem.exists(path)) ? 'write' : 'create');
  try {
    await file.write([new TextEncoder().encode(TEXT)], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
}

/** Whether the file is exactly as it was written. */
export async function hasFormatFileText(fileSystem: FileSystem, path: string): Promise<boolean> {
  return (await fileSystem.exists(path)) && (await readFront(fileSystem, path)) === TEXT;
}

async function readFront(fileSystem: FileSystem, path: string): Promise<string> {
  const file = await fileSystem.open(path, 'read');
  const bytes = new Uint8Array(TEXT.length + 1);
  const length = await file.read(bytes, 0).finally(() => file.close());
  return new TextDecoder().decode(bytes.subarray(0, length));
}
