/*
 * Checks every byte of the files of a backend that nobody has open. Opening it checks only that the files fit together, and the last one.
 * One damaged file does not end the check. Memory holds the tables and a few frames.
 */
import { toLatin1 } from '@kontiki/std';
import { corruptFile, MvccError } from '../../errors.js';
import { frameAt } from '../format/frame.js';
import { readFrames } from '../format/read-frames.js';
import { currentSegments, printSegmentName } from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { type CanReplay, inspectForReplay } from './earlier-state.js';
import { INDEX_CACHE_FILES, readIndexCache, readIndexCacheVersion } from './index-cache.js';
import { readLastFile } from './last-file.js';
import { readOnly } from './read-content.js';
import { closeInspection, type Inspection, inspect } from './recovery.js';

/** What is wrong with one file. */
export interface FileProblem {
  /**
   * - `corrupt`: durable data is damaged or missing.
   * - `torn`: the last file ends with bytes that are no whole commit, as after a crash; or `canReplay` accepts an earlier state. Opening
   *   removes what follows.
   * - `cache`: the cached index is damaged. Opening builds it again.
   */
  readonly kind: 'corrupt' | 'torn' | 'cache';
  readonly file: string;
  /** Begins with the path. */
  readonly message: string;
}

export interface VerifiedBackend {
  /** At most one for each file. */
  readonly problems: readonly FileProblem[];
  /** The tables as of the last commit; undefined if the files do not fit together. */
  readonly tables: { get(table: string, key: Uint8Array): Uint8Array | undefined } | undefined;
}

/** Throws errors of the file system. */
export async function verifyBackend(writable: BackendLocation, canReplay?: CanReplay): Promise<VerifiedBackend> {
  const location = readOnly(writable);
  const problems = new Map<string, FileProblem>();
  const report = (problem: FileProblem): void =>
    void (problems.has(problem.file) || problems.set(problem.file, problem));
  const attempt = <T>(work: Promise<T>, kind: FileProblem['kind'] = 'corrupt'): Promise<T | undefined> =>
    work.catch((error: unknown) => {
      if (!(error instanceof MvccError) || error.code !== 'CORRUPT') throw error;
      return void report({ kind, file: error.file ?? location.directory, message: error.message });
    });

  const inspection = await attempt(canReplay ? inspectForReplay(location, canReplay) : inspect(location));
  if (inspection !== undefined) await closeInspection(inspection);
  const history = inspection?.history;
  const names = await location.fileSystem.list(location.directory);
  if (history === undefined) {
    const segments = currentSegments(names);
    for (const name of segments) {
      const path = pathIn(location, printSegmentName(name));
      const isLast = name === segments.at(-1) && name.rewrites === 0;
      await attempt(isLast ? checkLastFile(location, path) : checkCompleteFile(location, path));
    }
  } else {
    for (const { file, sizeBytes } of history.complete)
      await attempt(checkCompleteFile(location, file.path, sizeBytes));
    const { file, committedBytes, sizeBytes } = history.last;
    if (inspection?.isEarlier === true) {
      // The file that keeps the later state from being opened, if there is one.
      await attempt(inspect(location, true).then(closeInspection), 'torn');
      const message = `${file.path} is the last file of a copy, and later ones are beside it`;
      if (problems.size === 0) report({ kind: 'torn', file: file.path, message });
    } else if (committedBytes < sizeBytes) {
      const message = `${file.path} has an incomplete or damaged commit from byte ${committedBytes} on`;
      report({ kind: 'torn', file: file.path, message });
    }
  }
  for (const name of INDEX_CACHE_FILES) {
    if (!names.includes(name) || (await isIndexWhole(location, name))) continue;
    const file = pathIn(location, name);
    report({ kind: 'cache', file, message: `${file} is damaged` });
  }
  return { problems: [...problems.values()], tables: inspection && tablesOf(inspection) };
}

function tablesOf({ history }: Inspection): NonNullable<VerifiedBackend['tables']> {
  const tables = history?.last.tables;
  return { get: (table, key) => tables?.get(table)?.get(toLatin1(key)) };
}

/** @param sizeBytes  from the manifest; absent: all of the file */
async function checkCompleteFile(location: BackendLocation, path: string, sizeBytes?: number): Promise<void> {
  const file = await location.fileSystem.open(path, 'read');
  try {
    const size = sizeBytes ?? (await file.size());
    let at = 0;
    for await (const { bytes } of readFrames(file, size)) {
      if (frameAt(bytes, 0, location.checksum) === undefined) break;
      at += bytes.length;
    }
    if (at < size || size === 0) throw corruptFile(path, `is damaged at byte ${at}`);
  } finally {
    await file.close();
  }
}

async function checkLastFile({ fileSystem, checksum }: BackendLocation, path: string): Promise<void> {
  const file = await fileSystem.open(path, 'read');
  try {
    // A file gets its name when its first commit is durable.
    if ((await readLastFile(file, checksum)) === undefined) throw corruptFile(path, 'is damaged or cut short');
  } finally {
    await file.close();
  }
}

async function isIndexWhole(location: BackendLocation, name: string): Promise<boolean> {
  if ((await readIndexCacheVersion(location, name)) === undefined) return false;
  return (await readIndexCache(location, name, () => {})) !== undefined;
}
