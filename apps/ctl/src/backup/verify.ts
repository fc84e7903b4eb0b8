import { type Catalog, readCatalog } from './catalog.js';
import { isDamage } from './errors.js';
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
  const found = new Map<string, string>();
  const read = new Set<string>();
  let catalog: Catalog;
  // A file that is gone may have been replaced by the writer, or pruned.
  let isAnyGone: boolean;
  do {
    isAnyGone = false;
    catalog = await readCatalog(options);
    const { records, damage } = catalog;
    const unread = records.filter(({ file }) => !read.has(file.name) && !damage.has(file.name));
    if (options.decryptor !== undefined) for (const { file } of unread) reader.checkKey(file);
    totalBytes += unread.reduce((sum, { file }) => sum + file.bytes, 0);
    for (const record of unread) {
      read.add(record.file.name);
      try {
        await reader.verify(record);
      } catch (error) {
        if (!isDamage(error)) throw error;
        found.set(error.file, error.message);
        isAnyGone ||= error.code === 'MISSING';
      }
    }
  } while (isAnyGone);
  catalog = withDamage(catalog, found);
  const ranges = rangesOf(findRecoveryWindows(catalog)).restorable;
  const whole = rangesOf(findRecoveryWindows({ records: catalog.records, damage: new Map() })).restorable;
  return { catalog, ranges, lost: whole.flatMap((range) => subtract(range, ranges)) };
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
