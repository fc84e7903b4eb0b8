import { type Catalog, readCatalog } from './catalog.js';
import { isDamage } from './errors.js';
import type { IndexRecord } from './format/index-record.js';
import { BackupReader, type ReaderOptions, withDamage } from './read/backup-reader.js';
import { findRecoveryWindows, type RevisionRange, rangesOf } from './restorable.js';

export interface Verification {
  /** With all damage. */
  readonly catalog: Catalog;
  readonly ranges: readonly RevisionRange[];
  /** What the files that are known would give if they were sound. */
  readonly lost: readonly LostRevisions[];
}

export type LostRevisions = Pick<RevisionRange, 'chain' | 'firstRevision' | 'lastRevision'>;

export interface VerifyOptions extends Omit<ReaderOptions, 'onRead'> {
  readonly onProgress?: (doneBytes: number, totalBytes: number) => void;
}

/** Reads every file of a backup completely. @throws BackupError `MISMATCH`, `KEY`, and those of the storage */
export async function verifyBackup(options: VerifyOptions): Promise<Verification> {
  let [doneBytes, totalBytes] = [0, 0];
  const onRead = (bytes: number): void => {
    doneBytes += bytes;
    options.onProgress?.(doneBytes, totalBytes);
  };
  const reader = new BackupReader({ ...options, onRead });
  const catalog = await readUnread(reader, new Map(), {
    list: () => readCatalog(options),
    select(unread) {
      if (options.decryptor !== undefined) for (const { file } of unread) reader.checkKey(file);
      totalBytes += unread.reduce((sum, { file }) => sum + file.bytes, 0);
      return unread;
    },
  });
  const ranges = rangesOf(findRecoveryWindows(catalog)).restorable;
  const whole = rangesOf(findRecoveryWindows({ records: catalog.records, damage: new Map() })).restorable;
  return { catalog, ranges, lost: whole.flatMap((range) => subtract(range, ranges)) };
}

/** By the names of the files that were read: why one cannot be used, or undefined. */
export type ReadResults = Map<string, string | undefined>;

export interface ReadingPlan {
  list(): Promise<Catalog>;
  /** Chooses among the records whose files have no result yet. */
  select(unread: readonly IndexRecord[]): readonly IndexRecord[];
}

/** Reads files completely, and adds to `results`. @returns the catalog with all damage */
export async function readUnread(reader: BackupReader, results: ReadResults, plan: ReadingPlan): Promise<Catalog> {
  for (;;) {
    const catalog = await plan.list();
    const unread = catalog.records.filter(({ file }) => !results.has(file.name) && !catalog.damage.has(file.name));
    // A file that is gone may have been replaced by the writer, or pruned.
    let isAnyGone = false;
    for (const record of plan.select(unread)) {
      try {
        await reader.verify(record);
        results.set(record.file.name, undefined);
      } catch (error) {
        if (!isDamage(error)) throw error;
        results.set(record.file.name, error.message);
        isAnyGone ||= error.code === 'MISSING';
      }
    }
    if (!isAnyGone) return withDamage(catalog, results);
  }
}

/** @param some  in order */
function subtract(range: RevisionRange, some: readonly RevisionRange[]): readonly LostRevisions[] {
  const { chain } = range;
  const rest: LostRevisions[] = [];
  let next = range.firstRevision;
  for (const { firstRevision, lastRevision } of some.filter((each) => each.chain === chain)) {
    if (lastRevision < next || firstRevision > range.lastRevision) continue;
    if (firstRevision > next) rest.push({ chain, firstRevision: next, lastRevision: firstRevision - 1 });
    next = lastRevision + 1;
  }
  if (next <= range.lastRevision) rest.push({ chain, firstRevision: next, lastRevision: range.lastRevision });
  return rest;
}
