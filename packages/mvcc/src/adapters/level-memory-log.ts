import type { HistoryScanOptions, VersionCursor } from '../backend/backend.js';
import { MvccError } from '../errors.js';
import { headerOf, writePage } from './level-headers.js';
import { type LevelOperation, PAGE_ORDINALS, pageOf, VERSION } from './level-keys.js';
import { cursorsOf, type LevelLog, type LevelLogOptions, type VersionChanges } from './level-log.js';
import { decodeVersion, type LevelRecords, putNextOrdinal, type StoredVersion } from './level-records.js';

/** Dropped versions that are removed together from the list. */
const MIN_REMOVED = 1000;

interface Version extends StoredVersion {
  /** Scans that began later omit it. */
  droppedBefore: number;
}

export async function readVersions(records: LevelRecords, next: number): Promise<readonly StoredVersion[]> {
  const versions: StoredVersion[] = [];
  const checksums = records.checksums.view(VERSION);
  for await (const chunk of records.all(VERSION)) {
    checksums.checkNext(chunk);
    versions.push(...chunk.map(decodeVersion));
  }
  checksums.checkNoneBefore(next);
  return versions;
}

/** For a database that is read only asynchronously: all versions in memory, in the order of their ordinals and revisions. */
export class LevelMemoryLog implements LevelLog {
  next: number;
  bytes = 0;
  garbageBytes = 0;
  readonly #options: LevelLogOptions;
  /** Replaced, and never changed except at its end, because scans read it. */
  #versions: Version[] = [];
  #dropped = 0;
  /** Number of scans so far. */
  #scans = 0;

  constructor(versions: readonly StoredVersion[], next: number, options: LevelLogOptions) {
    this.next = next;
    this.#options = options;
    this.#versions = versions.map((version) => ({ ...version, droppedBefore: Number.POSITIVE_INFINITY }));
    for (const { bytes } of versions) this.bytes += bytes.length;
  }

  add(main: number, sub: number, tombstone: boolean, length: number): Uint8Array {
    this.#options.assertUsable();
    const bytes = new Uint8Array(length);
    const version = { ordinal: this.next++, main, sub, tombstone, bytes, droppedBefore: Number.POSITIVE_INFINITY };
    this.#versions.push(version);
    this.bytes += length;
    this.#options.onAdded(version);
    return bytes;
  }

  read(ordinal: number): Uint8Array {
    this.#options.assertUsable();
    const version = this.#find(ordinal);
    if (version === undefined) throw new MvccError('CORRUPT', `version ${ordinal} is missing`);
    return version.bytes;
  }

  drop(ordinal: number): void {
    this.#options.assertUsable();
    const version = this.#find(ordinal);
    if (version === undefined || version.droppedBefore !== Number.POSITIVE_INFINITY) return;
    version.droppedBefore = this.#scans + 1;
    this.bytes -= version.bytes.length;
    this.#options.onDropped(ordinal);
    if (++this.#dropped < MIN_REMOVED || 2 * this.#dropped < this.#versions.length) return;
    this.#versions = this.#versions.filter(({ droppedBefore }) => droppedBefore === Number.POSITIVE_INFINITY);
    this.#dropped = 0;
  }

  scan({ fromMain = 0, chunkBytes }: HistoryScanOptions = {}): AsyncIterable<VersionCursor> {
    this.#options.assertUsable();
    const versions = this.#versions;
    const start = lowerBound(versions, (version) => version.main < fromMain);
    return cursorsOf(versionsOf(versions, { start, end: versions.length, scan: ++this.#scans }), chunkBytes);
  }

  /** Also writes the headers, without which the record of a commit cannot have a digest. */
  commit(changes: VersionChanges, write: (operations: LevelOperation[]) => Promise<void>): Promise<void> {
    const pages = [...new Set(Array.from(changes.keys(), pageOf))].map((page) => {
      const start = lowerBound(this.#versions, ({ ordinal }) => ordinal < page);
      const kept = this.#versions
        .slice(start, start + PAGE_ORDINALS)
        .filter(({ ordinal, droppedBefore }) => pageOf(ordinal) === page && droppedBefore === Number.POSITIVE_INFINITY);
      return writePage(page, kept.map(headerOf));
    });
    return write([...pages, putNextOrdinal(this.next, this)]);
  }

  #find(ordinal: number): Version | undefined {
    const found = this.#versions[lowerBound(this.#versions, (version) => version.ordinal < ordinal)];
    return found?.ordinal === ordinal ? found : undefined;
  }
}

function* versionsOf(
  versions: readonly Version[],
  bounds: { readonly start: number; readonly end: number; readonly scan: number },
): Generator<Version, void, undefined> {
  for (let i = bounds.start; i < bounds.end; i++) if (versions[i]!.droppedBefore > bounds.scan) yield versions[i]!;
}

/** @returns the index of the first version for which `isBefore` is false */
function lowerBound(versions: readonly Version[], isBefore: (version: Version) => boolean): number {
  let low = 0;
  let high = versions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(versions[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
