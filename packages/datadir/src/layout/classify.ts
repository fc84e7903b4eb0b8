/*
 * Decides which files of a data directory are valid. After a copy was put back over it, it may have files of two programs
 * or two formats:
 *
 *              database              log
 *   etcd       the file `db`         `….wal`
 *   format 1   `db/`, `db-…/`        `….wal`
 *   format 2   `kontiki-db…/`        `….kontiki.wal`
 *
 * A start leaves no database of the first two kinds in place, so one that exists has been used or copied there since. It
 * is the valid one, unless the files of format 2 arrived later, or the copy skipped the placeholder (`placeholder.ts`).
 */
import { findLast, isWrittenBetween, type Parts } from './arrival.js';
import type { Inventory } from './inventory.js';
import { NAMES } from './names.js';

/** `upgrading`: an upgrade or a rollback was interrupted, and files have the names of both formats. `format 2` may be empty. */
export type Format = 'etcd' | 'format 1' | 'upgrading' | 'format 2';

/** `superseded`: format 2 is valid, and the files with the earlier names must be set aside. */
export type Classification = Format | 'superseded' | Refusal;

/** The files leave open which of them are valid. */
export type Refusal = 'log without database' | 'log begins with placeholder' | 'unknown order';

export function classify(inventory: Inventory): Classification {
  const { earlier, current, etcdFile, hasUpgradeMark } = inventory;
  const byTimes = hasConflict(inventory) ? resolveConflict(inventory) : undefined;
  if (byTimes !== undefined) return byTimes;
  if (etcdFile !== 'none') return 'etcd';
  if (hasUpgradeMark) return 'upgrading';
  if (earlier.databases.length > 0) return 'format 1';
  if (earlier.log.length === 0) return 'format 2';
  return current.databases.length + current.log.length === 0 ? 'format 1' : 'log without database';
}

/** Whether a complete member of format 2 competes with files of the earlier names. */
function hasConflict(inventory: Inventory): boolean {
  const { earlier, current, etcdFile, placeholders, hasUpgradeMark, hasDefaultEtcdLog } = inventory;
  if (current.log.length === 0 || current.databases.length === 0) return false;
  if (etcdFile === 'none') return earlier.log.length > 0 && !hasUpgradeMark;
  // With a log in the default place, etcd has bootstrapped a cluster without `--wal-dir`: see `checkNotFoundedBeside`.
  return earlier.log.length > 0 || (placeholders.length > 0 && !hasDefaultEtcdLog);
}

/** @returns undefined if the files of format 2 do not take precedence */
function resolveConflict({ earlier, etcdFile, placeholders, times }: Inventory): Classification | undefined {
  const last = findLast(times);
  if (last === 'current') return 'superseded';
  // The placeholder may have overwritten the only segment of another history, whose database this log must not continue.
  if (earlier.log.length === 0) return etcdFile === 'snapshot' ? undefined : 'superseded';
  if (etcdFile !== 'none' && placeholders.length > 0) {
    return isWrittenBetween(times, times.placeholders) ? 'superseded' : 'log begins with placeholder';
  }
  return earlier.databases.length === 0 || last === 'earlier' ? undefined : 'unknown order';
}

const writtenAt = (parts: Parts): string =>
  `last written ${new Date(Math.max(...parts.map((times) => times?.modified ?? 0))).toISOString()}`;

/** Cause and remedy of each refusal. */
export const REFUSALS: Readonly<Record<Refusal, (inventory: Inventory) => readonly [problem: string, remedy: string]>> =
  {
    'log without database': ({ snap, wal, earlier }) => [
      `${snap}/db is missing or has no data, and ${wal}/${earlier.log[0]} is of etcd or an earlier release, beside files of this one`,
      'Put the copy back into an empty directory, or move the log away that is not to be used',
    ],
    'log begins with placeholder': ({ snap, wal, current, placeholders }) => [
      `${snap}/db is of etcd, but the start of its log, ${wal}/${placeholders[0]}, is the placeholder of ` +
        'Kontiki: a copy has skipped that file, as "cp -n" does, or one of Kontiki has overwritten it',
      `To go on with ${current.databases[0]}, move db* and the *.wal without "kontiki" in their names away; to go back to a copy, put it ` +
        'into an empty directory',
    ],
    'unknown order': ({ snap, wal, earlier, current, etcdFile, times }) => [
      `${snap} and ${wal} have a database and a log of ${etcdFile === 'none' ? 'an earlier release' : 'etcd'} and also of this one, and their ` +
        'times do not tell which were put there last',
      `To go on with ${earlier.databases[0]} (${writtenAt(times.earlier)}), ` +
        `move ${NAMES.database}* and *${NAMES.logSuffix} away; to go on with ${current.databases[0]} (${writtenAt(times.current)}), ` +
        'move db* and the other *.wal away',
    ],
  };

export function isRefusal(classification: Classification): classification is Refusal {
  return classification in REFUSALS;
}
