/*
 * Finds out how far the backup of a cluster folder reaches. Only its index is read.
 */
import { readCatalog } from '../backup/catalog.js';
import { listBackup } from '../backup/listing.js';
import type { ReaderOptions } from '../backup/read/backup-reader.js';

export interface Moment {
  readonly revision: number;
  readonly timeMs: number;
}

export type BackupReach =
  /** The latest range of revisions without a gap. `damage` says why files cannot be used. */
  | { readonly location: string; readonly first: Moment; readonly last: Moment; readonly damage: readonly string[] }
  /** Why it cannot be told. */
  | { readonly problem: string };

/** Resolves with `undefined` if there is no backup. It must end its connections when the signal is aborted. */
export type OpenBackup = (signal: AbortSignal) => Promise<(ReaderOptions & AsyncDisposable) | undefined>;

/** Never rejects. @returns undefined if there is no backup */
export async function findBackupReach(open: OpenBackup, timeoutMs: number): Promise<BackupReach | undefined> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    await using backup = await open(signal);
    if (backup === undefined) return undefined;
    const { location } = backup.storage;
    const catalog = await readCatalog(backup);
    const damage = [...catalog.damage.values()];
    const range = listBackup(catalog).ranges.at(-1);
    if (range === undefined) return { problem: [`nothing can be restored from ${location}`, ...damage].join('; ') };
    const first = { revision: range.firstRevision, timeMs: range.firstTimeMs };
    return { location, first, last: { revision: range.lastRevision, timeMs: range.lastTimeMs }, damage };
  } catch (error) {
    return { problem: signal.aborted ? `it was not read within ${timeoutMs / 1000}s` : (error as Error).message };
  }
}
