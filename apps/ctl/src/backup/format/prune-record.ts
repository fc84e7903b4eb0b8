/*
 * A prune that keeps single old files says so before it removes the others, so that those do not count as missing.
 */
import { type BackupError, isDamage } from '../errors.js';
import { readUpTo, type Storage, type StoredFile } from '../storage/storage.js';
import { decodeJson, MAX_JSON_BYTES } from './checksummed-json.js';
import { isPruneName } from './file-names.js';

export interface PruneRecord {
  /** Index files with lower numbers are no longer part of the backup, except for those that are `kept`. */
  readonly below: number;
  readonly kept: readonly number[];
}

/** What all prune records among the files say together. */
export async function readPruneRecords(
  storage: Storage,
  files: readonly StoredFile[],
  onDamage: (error: BackupError) => void,
): Promise<PruneRecord> {
  const records: PruneRecord[] = [];
  for (const { name } of files.filter((file) => isPruneName(file.name))) {
    try {
      records.push(decodeJson(name, await readUpTo(storage.read(name), MAX_JSON_BYTES)));
    } catch (error) {
      if (!isDamage(error)) throw error;
      onDamage(error);
    }
  }
  const kept = [...new Set(records.flatMap((record) => record.kept))];
  return {
    below: Math.max(0, ...records.map(({ below }) => below)),
    kept: kept.filter((sequence) => records.every((record) => !isPruned(sequence, record))),
  };
}

export function isPruned(sequence: number, { below, kept }: PruneRecord): boolean {
  return sequence < below && !kept.includes(sequence);
}
