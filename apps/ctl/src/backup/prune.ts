import { isNoSpace } from '@kontiki/std';
import type { Catalog } from './catalog.js';
import { BackupError } from './errors.js';
import { encodeJson } from './format/checksummed-json.js';
import { isPruneName, newPruneName, parseDataName, parseIndexName } from './format/file-names.js';
import { FORMAT_1_CHAIN } from './format/format-1.js';
import type { IndexRecord } from './format/index-record.js';
import { isPruned, type PruneRecord } from './format/prune-record.js';
import { BackupReader, type ReaderOptions } from './read/backup-reader.js';
import { findRetained, isBefore, type Keep, type Retained } from './retention.js';
import type { Storage, StoredFile } from './storage/storage.js';

export interface PruneOptions extends ReaderOptions {
  readonly keep: Keep;
  readonly nowMs: number;
  /** Removes nothing. */
  readonly isDryRun: boolean;
  /** Files that the caller has read and found sound. The snapshot that takes the place of those removed is read in any case. */
  readonly isSound?: (name: string) => boolean;
  readonly onRemoved?: (files: number, total: number) => void;
}

export interface Pruned {
  readonly files: readonly StoredFile[];
  /** Chains of earlier histories whose last point stays. */
  readonly keptChains: readonly number[];
  /** What was noticed on the way. */
  readonly damage: readonly string[];
}

interface Plan {
  /** In an order in which the rest is a sound backup after each removal. */
  readonly files: readonly StoredFile[];
  /** To be written first. */
  readonly record?: PruneRecord;
}

/**
 * Removes what is older than a full snapshot that has been read and is sound. No point after that snapshot needs any of
 * it. A backup can be written meanwhile.
 * @throws BackupError `MISMATCH`; `UNKNOWN_POINT` if there is no sound full snapshot
 */
export async function pruneBackup(options: PruneOptions): Promise<Pruned> {
  const { storage, keep, nowMs, isDryRun, isSound, onRemoved } = options;
  const reader = new BackupReader(options);
  const verified = new Set<string>();
  const { record, ...pruned } = await reader.despiteDamage(async (catalog) => {
    const retained = findRetained(catalog, keep, nowMs);
    if (retained === undefined) {
      const message = `${storage.location} has no sound full snapshot, so nothing is removed: run \`backup run\``;
      throw new BackupError('UNKNOWN_POINT', message);
    }
    const { oldest, counted, singles, keptChains } = retained;
    const plan = oldest.chain === FORMAT_1_CHAIN ? planFormat1(catalog, retained) : planRemoval(catalog, retained);
    // Singles were read by the prune that first kept them.
    const others = [...counted, ...singles.filter(({ sequence }) => !catalog.pruned.kept.includes(sequence))];
    for (const each of plan.files.length === 0 ? [] : [oldest, ...others.filter(({ file }) => !isSound?.(file.name))]) {
      if (!verified.has(each.file.name)) await reader.verify(each);
      verified.add(each.file.name);
    }
    return { ...plan, keptChains, damage: [...catalog.damage.values()] };
  });
  if (isDryRun) return pruned;
  if (record !== undefined) await writeRecord(storage, record, pruned.files);
  for (const [i, { name }] of pruned.files.entries()) {
    await storage.remove(name);
    onRemoved?.(i + 1, pruned.files.length);
  }
  return pruned;
}

/** On a full disk the files go first. If it is killed then, they count as missing until the next prune. */
async function writeRecord(storage: Storage, record: PruneRecord, unneeded: readonly StoredFile[]): Promise<void> {
  const write = (): Promise<void> => storage.create(newPruneName(), [encodeJson(record)]);
  await write().catch(async (error: Error) => {
    if (!isNoSpace(error.cause)) throw error;
    for (const { name } of unneeded) if (!isPruneName(name)) await storage.remove(name);
    await write();
  });
}

function planFormat1({ records }: Catalog, { oldest, singles }: Retained): Plan {
  // A writer of that format continues the last file of changes.
  const last = records.findLast(({ kind, chain }) => kind === 'changes' && chain === FORMAT_1_CHAIN);
  const unneeded = records.filter((record) => isBefore(record, oldest) && record !== last && !singles.includes(record));
  const fullsFirst = unneeded.sort((a, b) => Number(b.kind === 'full') - Number(a.kind === 'full'));
  return { files: fullsFirst.map(({ file: { name, bytes } }) => ({ name, bytes })) };
}

function planRemoval({ records, files, lastSequence, damage, pruned }: Catalog, { oldest, singles }: Retained): Plan {
  // Index files have no gaps from here on, so that a missing one is noticed.
  const first = records
    .filter((record) => !isBefore(record, oldest))
    .reduce((lowest, { sequence }) => Math.min(lowest, sequence), lastSequence);
  const stays = (record: IndexRecord): boolean => record.sequence >= first || singles.includes(record);
  const below = Math.max(first, pruned.below);
  const kept = records.filter(stays).flatMap(({ sequence }) => (sequence > 0 && sequence < below ? sequence : []));
  const needed = new Set(records.filter(stays).map(({ file }) => file.name));
  const index = files.filter(({ name }) => isPruned(parseIndexName(name) ?? below, { below, kept }));
  // Also files that a writer has left when it was killed. One that is being added was begun after the last full snapshot.
  const data = files.filter(({ name }) => (parseDataName(name)?.sequence ?? below) < below && !needed.has(name));
  const isFull = ({ name }: StoredFile): boolean => name.startsWith('full');
  const unneeded = [...index, ...data.filter(isFull), ...data.filter((file) => !isFull(file))];
  const earlier = files.filter(({ name }) => isPruneName(name));
  const isRecorded =
    earlier.length === 1 &&
    below === pruned.below &&
    String(kept) === String(pruned.kept) &&
    !damage.has(earlier[0]!.name);
  const hasHoles = unneeded.length > 0 || [...damage.keys()].some((name) => (parseIndexName(name) ?? below) < below);
  const needsNone = earlier.length === 0 && (kept.length === 0 || !hasHoles);
  return isRecorded || needsNone ? { files: unneeded } : { files: [...unneeded, ...earlier], record: { below, kept } };
}
