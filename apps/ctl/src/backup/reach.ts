/*
 * Finds out how far the backup of a cluster folder reaches. Only its index is read.
 */
import { readCatalog } from './catalog.js';
import type { OpenedBackup } from './locations/open.js';
import { findRecoveryWindows, keysSinceOf } from './restorable.js';

export interface Moment {
  readonly revision: number;
  readonly timeMs: number;
}

/** As in the alert `KontikiBackupOld`. */
const MAX_AGE_MS = 30 * 60_000;

/** The latest range of revisions without a gap. */
export interface Reached {
  readonly location: string;
  readonly first: Moment;
  readonly last: Moment;
  /** Of `last`. A running service records a point at least once a minute. */
  readonly ageMs: number;
  readonly isOld: boolean;
  /** Whether the backup has revisions before a gap or a restore. */
  readonly hasEarlier: boolean;
  /** Why files cannot be used. */
  readonly damage: readonly string[];
}

/** `problem` says why it cannot be told. */
export type BackupReach = Reached | { readonly problem: string };

/** Resolves with `undefined` if there is no backup. It must end its connections when the signal is aborted. */
export type OpenBackup = (signal: AbortSignal) => Promise<(OpenedBackup & AsyncDisposable) | undefined>;

/** Never rejects. @returns undefined if there is no backup */
export async function findBackupReach(open: OpenBackup, signal: AbortSignal): Promise<BackupReach | undefined> {
  try {
    await using backup = await open(signal);
    if (backup === undefined) return undefined;
    const { location } = backup.storage;
    const catalog = await readCatalog(backup);
    const damage = [...catalog.damage.values()];
    const windows = findRecoveryWindows(catalog);
    const window = windows.at(-1);
    if (window === undefined) return { problem: [`nothing can be restored from ${location}`, ...damage].join('; ') };
    const momentOf = ({ revision, timeMs }: Moment): Moment => ({ revision, timeMs });
    const [first, last] = [momentOf(keysSinceOf(window)), momentOf(window.last)];
    const ageMs = Math.max(backup.openedMs - last.timeMs, 0);
    return { location, first, last, ageMs, isOld: ageMs > MAX_AGE_MS, hasEarlier: windows.length > 1, damage };
  } catch (error) {
    return { problem: signal.aborted ? 'it was not read within --command-timeout' : (error as Error).message };
  }
}
