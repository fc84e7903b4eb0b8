/*
 * Restores the state after the last valid commit. No commit is lost that was durable.
 *
 * `inspect` only reads. The files that must exist are those in the manifest of the last file, each with its size and checksum, and the last
 * file itself, because a file is completed only when the next one is durable. So a file that is missing, cut short or from another time is
 * detected before anything is changed. In files of releases without manifests the numbers must have no gap.
 *
 * `recover` then completes interrupted changes and removes replaced files. It writes again what no commit calls durable: those bytes may be
 * only in the page cache, since the kernel marks pages as clean after it failed to write them.
 */
import type { File, Logger } from '@kontiki/std';
import { corruptFile, type MvccError } from '../../errors.js';
import type { DroppedVersions } from '../format/dropped-versions.js';
import { readFrameChunks } from '../format/frame-chunks.js';
import type { ManifestEntry } from '../format/manifest.js';
import { uint32At, uint64At } from '../format/numbers.js';
import { decodeFooter, FOOTER_POINTER_BYTES } from '../format/segment-footer.js';
import {
  currentSegments,
  isTemporaryName,
  parseSegmentName,
  printSegmentName,
  type SegmentName,
  temporaryName,
} from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { publishFile } from '../segments/create-segment.js';
import { Segment } from '../segments/segment.js';
import type { Tables } from '../tables/tables.js';
import { INDEX_CACHE_FILES, readIndexCacheVersion, UNFINISHED_INDEX_CACHE_FILE } from './index-cache.js';
import { changedFile, type LastFile } from './last-file.js';
import { OpenFiles, type OpenLastFile } from './open-files.js';

/** The content of a backend, ready for new commits. */
export interface Recovered {
  /** In order. */
  readonly segments: Segment[];
  readonly tables: Tables;
  readonly drops: readonly DroppedVersions[];
  /** The ordinal of the next version. */
  readonly next: number;
  /** The last segment is complete: a new one must be created. */
  readonly isComplete: boolean;
  /** The last file has a valid manifest. */
  readonly hasManifest: boolean;
  /** See dropped-versions.ts. */
  readonly indexEpoch: number;
  /** See index-checksum.ts. Default: none. */
  readonly indexChecksums?: readonly number[];
}

/** The content of a backend directory, which was not changed. */
export interface Inspection {
  /** Names of files that are not part of the history. */
  readonly leftovers: readonly string[];
  /** Later commits are given up: see earlier-state.ts. */
  readonly isEarlier?: boolean;
  /** Undefined if there is no commit. */
  readonly history: InspectedHistory | undefined;
}

interface InspectedHistory {
  readonly complete: readonly Segment[];
  readonly last: OpenLastFile;
  /** The file before `last`, if that still has its temporary name. */
  readonly predecessor: OpenLastFile | undefined;
}

/**
 * Throws `CORRUPT` and errors of the file system, and closes all files then.
 * @param hasLog  the caller can tell by its log whether commits are missing, so a cached index is no evidence of that
 */
export async function inspect(location: BackendLocation, hasLog = false): Promise<Inspection> {
  const { fileSystem, directory } = location;
  const names = (await fileSystem.exists(directory)) ? await fileSystem.list(directory) : [];
  const files = new OpenFiles(location);
  try {
    const found = await findLast(location, names, files);
    const complete = found && (await openComplete(location, names, found.last, files));
    const leftovers = await findLeftovers(
      location,
      names,
      found && [...complete!.map(({ name }) => name), found.last.name],
    );
    if (!hasLog) await checkIndexCache(location, found?.last, complete ?? []);
    return { leftovers, history: found && { ...found, complete: complete! } };
  } catch (error) {
    await files.close();
    throw error;
  }
}

/** Closes the files of an inspected backend that is not opened. */
export async function closeInspection({ history }: Inspection): Promise<void> {
  if (history === undefined) return;
  const { complete, last, predecessor } = history;
  for (const { file } of [...complete, last, ...(predecessor === undefined ? [] : [predecessor])]) await file.close();
}

/**
 * Prepares an inspected backend for new commits, and makes all of it durable.
 * @returns undefined if it has no commit. Throws errors of the file system, and closes all files then.
 */
export async function recover(
  location: BackendLocation,
  { leftovers, history, isEarlier }: Inspection,
  logger: Logger,
): Promise<Recovered | undefined> {
  const { fileSystem, directory } = location;
  const segments = [...(history?.complete ?? [])];
  try {
    if (history !== undefined) {
      const { last, predecessor } = history;
      const segment = new Segment(last.name, last.file, last.extents, last.committedBytes);
      segment.initialBytes = last.initialBytes;
      segment.footerChecksum = last.footerChecksum;
      segments.push(segment);
      if (predecessor !== undefined) {
        await makeDurable(predecessor.file, predecessor, location, logger);
        await predecessor.file.close();
        await last.file.close();
        await publishFile(segment, location);
      }
      await makeDurable(segment.file, last, location, logger);
    }
    // Makes the names of new files durable before the files that they replace are removed.
    await fileSystem.syncDirectory(directory);
    for (const name of leftovers) {
      if (INDEX_CACHE_FILES.includes(name)) {
        logger.warn('the saved index is damaged; it is built again', { file: pathIn(location, name) });
      } else logger.info('removed an obsolete file', { file: name });
      await fileSystem.remove(pathIn(location, name));
    }
    if (isEarlier === true) {
      // New files will have the names of those that were removed.
      await fileSystem.syncDirectory(directory);
      logger.warn('the files are from different moments, as after a copy; continuing from the last whole state', {
        file: history?.last.file.path,
      });
    }
  } catch (error) {
    for (const segment of segments) await segment.closeFile();
    throw error;
  }
  if (history === undefined) return undefined;
  const { tables, drops, next, isComplete, manifest, indexEpoch, indexChecksums } = history.last;
  return { segments, tables, drops, next, isComplete, hasManifest: manifest !== undefined, indexEpoch, indexChecksums };
}

/** @returns undefined if there is no commit */
async function findLast(
  location: BackendLocation,
  names: readonly string[],
  files: OpenFiles,
): Promise<Pick<InspectedHistory, 'last' | 'predecessor'> | undefined> {
  const segmentName = (number: number): SegmentName => ({ first: number, last: number, rewrites: 0 });
  const newest = names
    .flatMap((name) => parseSegmentName(name) ?? [])
    .reduce<SegmentName | undefined>((a, b) => (a === undefined || b.last > a.last ? b : a), undefined);
  if (newest === undefined) return undefined;
  if (newest.rewrites > 0) {
    throw missing(location, segmentName(newest.last + 1), 'it is the last one, with all tables');
  }
  const last = await files.readLast(newest);
  if (last === undefined) {
    if (newest.last === 1) return undefined;
    // Releases without manifests created the next file under its final name, after completing the one before.
    const before = segmentName(newest.last - 1);
    const complete = names.includes(printSegmentName(before)) ? await files.readLast(before) : undefined;
    if (complete?.isComplete === true && !complete.hasSuccessor) return { last: complete, predecessor: undefined };
    const path = pathIn(location, printSegmentName(newest));
    throw corruptFile(path, 'is empty or cut short: restore all files from one copy');
  }
  if (!last.hasSuccessor) return { last, predecessor: undefined };
  const next = segmentName(newest.last + 1);
  const unfinished = temporaryName(printSegmentName(next));
  const successor = names.includes(unfinished) ? await files.readLast(next, unfinished) : undefined;
  if (successor === undefined) throw missing(location, next, `${printSegmentName(newest)} was completed for it`);
  return { last: successor, predecessor: last };
}

/** Opens the files before the last one. */
export async function openComplete(
  location: BackendLocation,
  names: readonly string[],
  last: OpenLastFile,
  files: OpenFiles,
): Promise<readonly Segment[]> {
  const expected = last.manifest ?? listFiles(location, names, last.name);
  const segments: Segment[] = [];
  let previous = 0;
  for (const entry of expected) {
    const name = printSegmentName(entry.name);
    if (!names.includes(name)) throw missing(location, entry.name, `${printSegmentName(last.name)} needs it`);
    const segment = await openCompleteFile(await files.open(name, 'read'), entry, location);
    const first = segment.extents[0]?.ordinal;
    if (first !== undefined && first <= previous) throw misplaced(segment.file.path);
    previous = segment.extents.at(-1)?.last ?? previous;
    segments.push(segment);
  }
  if ((last.extents[0]?.ordinal ?? last.next) <= previous) throw misplaced(last.file.path);
  return segments;
}

type ExpectedFile = Pick<ManifestEntry, 'name'> & Partial<ManifestEntry>;

async function openCompleteFile(
  file: File,
  { name, sizeBytes, footerChecksum }: ExpectedFile,
  location: BackendLocation,
): Promise<Segment> {
  const fileBytes = await file.size();
  // A truncation whose fsync failed may not have reached the disk: then the file is longer, with remains that nothing refers to.
  const size = sizeBytes ?? fileBytes;
  if (fileBytes < size) {
    throw corruptFile(file.path, `has ${fileBytes} bytes instead of ${size}: restore all files from one copy`);
  }
  const pointer = new Uint8Array(FOOTER_POINTER_BYTES);
  if (size > FOOTER_POINTER_BYTES) await file.read(pointer, size - FOOTER_POINTER_BYTES);
  const position = uint64At(pointer, 0);
  if (position < size) {
    const bytes = new Uint8Array(size - position);
    await file.read(bytes, position);
    const footer = decodeFooter(bytes, location.checksum);
    if (footer !== undefined) {
      const segment = new Segment(name, file, footer.extents, size, footer.epoch);
      segment.footerChecksum = uint32At(bytes, 0);
      if (footerChecksum === undefined || footerChecksum === segment.footerChecksum) return segment;
      throw corruptFile(file.path, 'is from another time or place: restore all files from one copy');
    }
  }
  throw corruptFile(file.path, 'does not end with a footer, although another file follows it');
}

/** Finds the complete files by their names, for releases without manifests. Throws `CORRUPT` if a number is missing. */
function listFiles(location: BackendLocation, names: readonly string[], last: SegmentName): readonly ExpectedFile[] {
  const complete = currentSegments(names).filter((name) => name.last < last.first);
  let next = 1;
  for (const name of [...complete, last]) {
    if (name.first > next) throw missing(location, { first: next, last: next, rewrites: 0 }, 'the numbers have a gap');
    if (name.first < next) throw misplaced(pathIn(location, printSegmentName(name)));
    next = name.last + 1;
  }
  return complete.map((name) => ({ name }));
}

/** @returns names of replaced and unfinished files. Files with other names are ignored. */
export async function findLeftovers(
  location: BackendLocation,
  names: readonly string[],
  valid: readonly SegmentName[] = [],
): Promise<readonly string[]> {
  const validNames = new Set(valid.map(printSegmentName));
  const last = valid.at(-1);
  // The last file may still have its temporary name.
  if (last !== undefined && !names.includes(printSegmentName(last)))
    validNames.add(temporaryName(printSegmentName(last)));
  const leftovers = names.filter(
    (name) => (parseSegmentName(name) !== undefined || isTemporaryName(name)) && !validNames.has(name),
  );
  if (names.includes(UNFINISHED_INDEX_CACHE_FILE)) leftovers.push(UNFINISHED_INDEX_CACHE_FILE);
  for (const name of INDEX_CACHE_FILES) {
    if (names.includes(name) && (await readIndexCacheVersion(location, name)) === undefined) leftovers.push(name);
  }
  return leftovers;
}

/** The cached index was built from durable history, so it cannot be newer than the files. Throws `CORRUPT` if it is. */
async function checkIndexCache(
  location: BackendLocation,
  last: OpenLastFile | undefined,
  complete: readonly Segment[],
): Promise<void> {
  const epoch = latestEpoch(complete, last?.drops ?? []);
  for (const name of INDEX_CACHE_FILES) {
    const cached = await readIndexCacheVersion(location, name);
    if (cached === undefined || (cached.next <= (last?.next ?? 1) && cached.epoch <= epoch)) continue;
    const proof = `${pathIn(location, name)} was made of a longer history`;
    if (last !== undefined && last.committedBytes < last.sizeBytes) {
      throw corruptFile(
        last.file.path,
        `is damaged behind byte ${last.committedBytes}, and not by a crash: ${proof}. Restore it from a copy or a peer`,
      );
    }
    throw corruptFile(
      last?.file.path ?? pathIn(location, printSegmentName({ first: 1, last: 1, rewrites: 0 })),
      `is ${last === undefined ? 'missing or damaged' : 'cut short or an older copy, or a later file is missing'}: ${proof}. ` +
        'Restore all files from one copy, into an empty directory; if this is one, remove that index',
    );
  }
}

/** @returns the latest epoch in the files */
export function latestEpoch(
  segments: readonly { readonly epoch: number }[],
  drops: readonly { readonly epoch: number }[],
): number {
  let latest = 0;
  for (const { epoch } of [...segments, ...drops]) latest = Math.max(latest, epoch);
  return latest;
}

/** Truncates a file behind its last commit, and writes again what may not be durable. */
async function makeDurable(
  file: File,
  { sizeBytes, committedBytes, durableBytes, manifest }: LastFile,
  { checksum }: BackendLocation,
  logger: Logger,
): Promise<void> {
  if (committedBytes < sizeBytes) {
    logger.info('truncated uncommitted data', { file: file.path, offset: committedBytes });
    await file.truncate(committedBytes);
  }
  // Releases without manifests also called bytes durable that they had only read.
  let written = manifest === undefined ? 0 : Math.min(durableBytes, committedBytes);
  for await (const { position, bytes } of readFrameChunks(file, written, committedBytes, checksum)) {
    await file.write([bytes], position);
    written += bytes.length;
  }
  if (written < committedBytes) throw changedFile(file, written);
  await file.datasync();
}

function missing(location: BackendLocation, name: SegmentName, reason: string): MvccError {
  const path = pathIn(location, printSegmentName(name));
  return corruptFile(path, `is missing: ${reason}. Put it back, or restore all files from one copy`);
}

function misplaced(path: string): MvccError {
  return corruptFile(path, 'does not follow the file before it: restore all files from one copy');
}
