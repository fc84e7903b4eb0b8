import type { Catalog } from './catalog.js';
import { BackupError } from './errors.js';
import { parseDataName, parseIndexName } from './format/file-names.js';
import { FORMAT_1_CHAIN } from './format/format-1.js';
import type { FullSnapshot, IndexRecord } from './format/index-record.js';
import { BackupReader, type ReaderOptions } from './read/backup-reader.js';
import { findRecoveryWindows } from './restorable.js';
import type { StoredFile } from './storage/storage.js';

/** Which points stay restorable: the last `ageMs`, or everything from the oldest of the last `fulls` sound full snapshots on. */
export type Keep = { readonly ageMs: number } | { readonly fulls: number };

export interface PruneOptions extends ReaderOptions {
  readonly keep: Keep;
  readonly nowMs: number;
  /** Removes nothing. */
  readonly isDryRun: boolean;
  readonly onRemoved?: (files: number, total: number) => void;
}

export interface Pruned {
  readonly files: readonly StoredFile[];
  /** What was noticed on the way. */
  readonly damage: readonly string[];
}

/**
 * Removes what is older than a full snapshot that has been read and is sound. No point after that snapshot needs any of
 * it. A backup can be written meanwhile.
 * @throws BackupError `MISMATCH`; `UNKNOWN_POINT` if there is no sound full snapshot
 */
export async function pruneBackup(options: PruneOptions): Promise<Pruned> {
  const { storage, keep, nowMs, isDryRun, onRemoved } = options;
  const reader = new BackupReader(options);
  const verified = new Set<string>();
  const pruned = await reader.despiteDamage(async (catalog) => {
    const fulls = findRecoveryWindows(catalog).flatMap((window) => window.fulls);
    if (fulls.length === 0) {
      const message = `${storage.location} has no sound full snapshot, so nothing is removed: run \`backup run\``;
      throw new BackupError('UNKNOWN_POINT', message);
    }
    const counted = 'fulls' in keep ? fulls.slice(-keep.fulls) : [lastBefore(catalog, fulls, nowMs - keep.ageMs)];
    const files = filesBefore(catalog, counted[0]!);
    for (const full of files.length === 0 ? [] : counted) {
      if (!verified.has(full.file.name)) await reader.verify(full);
      verified.add(full.file.name);
    }
    return { files, damage: [...catalog.damage.values()] };
  });
  for (const [i, { name }] of isDryRun ? [] : pruned.files.entries()) {
    await storage.remove(name);
    onRemoved?.(i + 1, pruned.files.length);
  }
  return pruned;
}

/** The last snapshot that has no point after the limit before it. Clocks jump, so a later one can have an earlier time. */
function lastBefore({ records }: Catalog, fulls: readonly FullSnapshot[], limitMs: number): FullSnapshot {
  const recent = records.filter((record) => (record.kind === 'full' ? record.at.timeMs : record.latestMs) > limitMs);
  const isTooLate = (full: FullSnapshot): boolean =>
    full.at.timeMs > limitMs || recent.some((record) => isBefore(record, full));
  const first = fulls.findIndex(isTooLate);
  return fulls[first < 0 ? fulls.length - 1 : Math.max(0, first - 1)]!;
}

function isBefore(record: IndexRecord, { chain, at }: FullSnapshot): boolean {
  if (record.chain !== chain) return record.chain < chain;
  const { number, timeMs } = record.kind === 'full' ? record.at : record.to;
  if (number !== at.number) return number < at.number;
  return record.kind === 'full' ? timeMs < at.timeMs : timeMs <= at.timeMs;
}

/** In an order in which the rest is a sound backup after each removal. */
function filesBefore({ records, files, lastSequence }: Catalog, oldest: FullSnapshot): readonly StoredFile[] {
  const kept = records.filter((record) => !isBefore(record, oldest));
  if (oldest.chain === FORMAT_1_CHAIN) {
    // A writer of that format continues the last file of changes.
    const last = records.findLast(({ kind, chain }) => kind === 'changes' && chain === FORMAT_1_CHAIN);
    const unneeded = records.filter((record) => isBefore(record, oldest) && record !== last);
    const fullsFirst = unneeded.sort((a, b) => Number(b.kind === 'full') - Number(a.kind === 'full'));
    return fullsFirst.map(({ file: { name, bytes } }) => ({ name, bytes }));
  }
  // Index files have no gaps, so that a missing one is noticed.
  const firstKept = kept.reduce((first, { sequence }) => Math.min(first, sequence), lastSequence);
  const needed = new Set(records.filter(({ sequence }) => sequence >= firstKept).map(({ file }) => file.name));
  const isOld = (sequence: number | undefined): boolean => sequence !== undefined && sequence < firstKept;
  const index = files.filter(({ name }) => isOld(parseIndexName(name)));
  // Also files that a writer has left when it was killed. One that is being added was begun after the last full snapshot.
  const data = files.filter(({ name }) => isOld(parseDataName(name)?.sequence) && !needed.has(name));
  const isFull = ({ name }: StoredFile): boolean => name.startsWith('full');
  return [...index, ...data.filter(isFull), ...data.filter((file) => !isFull(file))];
}
