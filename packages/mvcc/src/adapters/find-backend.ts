import { type DirectoryLock, noopLogger, toLatin1 } from '@kontiki/std';
import { crc32 } from '@kontiki/std/node';
import { FileBackend } from '../files/file-backend.js';
import type { BackendLocation } from '../files/location.js';
import { checkBackendOptions, type FileBackendOptions } from '../files/options.js';
import { inspectForReplay } from '../files/recovery/earlier-state.js';
import { closeInspection, type Inspection, inspect, type Recovered, recover } from '../files/recovery/recovery.js';
import { newSegment, prepareFile, publishFile } from '../files/segments/create-segment.js';
import { Tables } from '../files/tables/tables.js';

export const checksum = (bytes: Uint8Array): number => crc32(bytes);

/** The content of a backend directory, which was not changed. Either `open` or `close` must be called. */
export interface FoundBackend {
  /** @returns a row as of the last commit */
  get(table: string, key: Uint8Array): Uint8Array | undefined;
  /** Opens the backend, and makes everything that was read durable. */
  open(): Promise<FileBackend>;
  close(): Promise<void>;
}

/**
 * Reads a backend directory, which need not exist, without changing it. Throws `CORRUPT` like {@link openFileBackend}. The caller must
 * ensure that no other process uses the directory.
 */
export async function findFileBackend(options: FileBackendOptions): Promise<FoundBackend> {
  checkBackendOptions(options);
  return findBackend(options, undefined);
}

export async function findBackend(options: FileBackendOptions, lock: DirectoryLock | undefined): Promise<FoundBackend> {
  const fileSystem = options.commitFileSystem ?? options.fileSystem;
  const location = { fileSystem, directory: options.directory, checksum };
  const inspection = await (options.canReplay ? inspectForReplay(location, options.canReplay) : inspect(location));
  return {
    get: (table, key) => inspection.history?.last.tables.get(table)?.get(toLatin1(key)),
    open: () => open(options, location, inspection, lock),
    close: () => closeInspection(inspection),
  };
}

async function open(
  options: FileBackendOptions,
  location: BackendLocation,
  inspection: Inspection,
  lock: DirectoryLock | undefined,
): Promise<FileBackend> {
  const { fileSystem, directory, logger = noopLogger } = options;
  await fileSystem.makeDirectory(directory);
  const recovered = (await recover(location, inspection, logger)) ?? emptyBackend();
  const segments = [...recovered.segments];
  try {
    if (recovered.isComplete) {
      const last = newSegment((segments.at(-1)?.name.last ?? 0) + 1);
      await prepareFile(last, { ...recovered, complete: segments, rows: recovered.tables.allWrites() }, location);
      await publishFile(last, location);
      segments.push(last);
    }
    await fileSystem.syncDirectory(parentOf(directory));
  } catch (error) {
    for (const segment of segments) await segment.closeFile();
    throw error;
  }
  const hasManifest = recovered.hasManifest || recovered.isComplete;
  return new FileBackend(options, checksum, { ...recovered, segments, hasManifest }, lock);
}

function emptyBackend(): Recovered {
  return {
    segments: [],
    tables: new Tables(),
    drops: [],
    next: 1,
    isComplete: true,
    hasManifest: false,
    indexEpoch: 0,
  };
}

function parentOf(directory: string): string {
  const end = directory.lastIndexOf('/');
  return end < 0 ? '.' : directory.slice(0, end) || '/';
}
