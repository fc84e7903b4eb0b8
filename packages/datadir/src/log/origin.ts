/*
 * The origin of a member is a checksum of the data with which it has founded its cluster. Founders have the same ids and the same log whatever
 * they were restored from, so raft cannot tell that their data differs: they compare their origins. It is the name of an empty file in
 * `member/snap`. A member that has joined later has none.
 */
import { EMPTY_ORIGIN } from '@kontiki/cluster';
import type { Records } from '@kontiki/mvcc';
import type { FileSystem } from '@kontiki/std';
import { checksumRecords } from '../records-checksum.js';
import { BOOTSTRAP_TERM } from './open-log.js';
import type { RecoveredRaftLog } from './raft-log.js';

const PREFIX = 'kontiki-origin-';
/** The others depend on the member, or on the program that has restored it. */
const DATA_TABLES: readonly string[] = ['auth', 'authRoles', 'authUsers', 'key', 'lease'];

/** Computes the origin of a restored database from its rows, in order. */
export class OriginChecksum {
  #crc = 0;

  add(table: string, records: Records): void {
    if (!DATA_TABLES.includes(table)) return;
    this.#crc = checksumRecords(records, this.#crc);
  }

  toString(): string {
    return this.#crc.toString(16).padStart(8, '0');
  }
}

/** Whether this is the log that a restore has written, and no election has changed. */
export function isRestored(log: RecoveredRaftLog): boolean {
  return isUnused(log) && (log.snapshot?.index ?? 0) > 0;
}

/** The index of the restored state, if the log has nothing from a leader yet. */
export function restoredIndexOf({ snapshot, entries }: RecoveredRaftLog): number | undefined {
  const isBare = entries.length === 0 && snapshot !== undefined && snapshot.term <= BOOTSTRAP_TERM;
  return isBare && snapshot.index > 0 ? snapshot.index : undefined;
}

/** Whether a leader has written to the log. */
export function hasBeenLed({ snapshot, entries }: RecoveredRaftLog): boolean {
  return ((entries.at(-1) ?? snapshot)?.term ?? 0) > BOOTSTRAP_TERM;
}

function isUnused({ hardState }: RecoveredRaftLog): boolean {
  return (hardState?.term ?? 0) <= BOOTSTRAP_TERM;
}

/** The caller must sync the directory. */
export async function writeOrigin(fileSystem: FileSystem, snap: string, origin: string): Promise<void> {
  await (await fileSystem.open(`${snap}/${PREFIX}${origin}`, 'create')).close();
}

/**
 * Returns the origin of a member. A new founder gets its origin here, and a member that is about to join loses that of an earlier cluster.
 * @returns undefined if it has none, or if copies of two clusters were mixed
 */
export async function openOrigin(
  fileSystem: FileSystem,
  snap: string,
  log: RecoveredRaftLog,
): Promise<string | undefined> {
  const names = (await fileSystem.list(snap)).filter((name) => name.startsWith(PREFIX));
  const found = names.map((name) => name.slice(PREFIX.length));
  if (!isUnused(log) || isRestored(log)) return found.length === 1 ? found[0] : undefined;
  const origin = log.entries.length > 0 ? EMPTY_ORIGIN : undefined;
  for (const other of found) if (other !== origin) await fileSystem.remove(`${snap}/${PREFIX}${other}`);
  if (origin !== undefined && !found.includes(origin)) await writeOrigin(fileSystem, snap, origin);
  await fileSystem.syncDirectory(snap);
  return origin;
}
