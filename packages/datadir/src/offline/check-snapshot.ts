import { decodeRevision, readMarks } from '@kontiki/mvcc';
import { fromLatin1 } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { OfflineError } from '../errors.js';
import { SmallTables } from '../etcd/small-tables.js';
import type { CommandOptions } from '../progress.js';
import { DatabaseFile } from '../snapshot/database-file.js';

/** The state of a cluster that a snapshot has. */
export interface SnapshotPosition {
  /** The revision of the store. Later than the last one in the file if its rows were compacted. */
  readonly revision: number;
  /** The revision of users and roles, as `AuthStatus` reports it. */
  readonly authRevision: number;
}

/**
 * Reads a snapshot file completely, and verifies its checksum and structure.
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT`
 */
export async function checkSnapshot(file: string, options: CommandOptions = {}): Promise<SnapshotPosition> {
  const database = await DatabaseFile.open(nodeFileSystem, file);
  try {
    if (!database.hasChecksum) throw new OfflineError('OFFLINE_CORRUPT', `${file} has no checksum at its end`);
    await database.verifyChecksum(options);
    await database.check(options);
    const { scheduled = 1, finished = 1 } = readMarks(await database.read({}, 'check', SmallTables.read));
    let revision = Math.max(scheduled, finished);
    for await (const records of database.history(options, 'check')) {
      revision = Math.max(revision, decodeRevision(records.at(-1)![0]).main);
    }
    return { revision, authRevision: await readAuthRevision(database) };
  } finally {
    await database.close();
  }
}

/**
 * The revision of users and roles in a snapshot file, of which only a few pages are read.
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT`
 */
export async function snapshotAuthRevision(file: string): Promise<number> {
  const database = await DatabaseFile.open(nodeFileSystem, file);
  try {
    return await readAuthRevision(database);
  } finally {
    await database.close();
  }
}

const AUTH_TABLE = fromLatin1('auth');
const REVISION = 'authRevision';

function readAuthRevision(database: DatabaseFile): Promise<number> {
  return database.read({}, 'check', async (reader) => {
    for await (const records of reader.records(AUTH_TABLE)) {
      for (const [key, value] of records) {
        if (new TextDecoder().decode(key) !== REVISION || value.length !== 8) continue;
        return Number(new DataView(value.buffer, value.byteOffset, 8).getBigUint64(0));
      }
    }
    // As for a cluster that never had users.
    return 1;
  });
}
