/*
 * Reads the directory of a backend that nobody has open, for tools. No file is opened for writing, so this works on a read-only disk.
 */
import { type FileSystem, toLatin1 } from '@kontiki/std';
import type { BackendContent } from '../../backend/backend.js';
import { corruptFile } from '../../errors.js';
import { FileVersionLog, type VersionLogHost } from '../file-version-log.js';
import type { BackendLocation } from '../location.js';
import { Segment } from '../segments/segment.js';
import { closeInspection, inspect } from './recovery.js';

/** The content of a backend as of its last commit. */
export interface StoredContent extends BackendContent {
  get(table: string, key: Uint8Array): Uint8Array | undefined;
  /** Of its files, without the cached index. */
  readonly sizeBytes: number;
  /** All scans must have ended. */
  close(): Promise<void>;
}

const UNCHANGING: VersionLogHost = {
  onChange() {},
  assertUsable() {},
  onScansChanged() {},
  onReadError() {},
};

/** The same location, whose files are opened for reading only. */
export function readOnly(location: BackendLocation): BackendLocation {
  const { fileSystem: disk } = location;
  const refuse = (): Promise<never> => Promise.reject(new Error(`${location.directory} is open for reading only`));
  const fileSystem: FileSystem = {
    open: (path) => disk.open(path, 'read'),
    exists: (path) => disk.exists(path),
    list: (path) => disk.list(path),
    makeDirectory: refuse,
    rename: refuse,
    remove: refuse,
    syncDirectory: refuse,
    lock: refuse,
  };
  return { ...location, fileSystem };
}

/**
 * Throws `CORRUPT` and errors of the file system. A backend without a commit is corrupt too, and so is one with bytes behind its last valid
 * commit: they may be damaged commits, which a reader without the log could not get back.
 */
export async function readContent(location: BackendLocation): Promise<StoredContent> {
  const inspection = await inspect(readOnly(location));
  if (inspection.history === undefined) throw corruptFile(location.directory, 'has no file with a commit');
  const { complete, last } = inspection.history;
  if (last.committedBytes < last.sizeBytes) {
    await closeInspection(inspection);
    throw corruptFile(
      last.file.path,
      `is damaged or incomplete from byte ${last.committedBytes} of ${last.sizeBytes} on. To go on without the changes ` +
        `in those bytes, cut a copy of it there (truncate -s ${last.committedBytes})`,
    );
  }
  const segments = [...complete, new Segment(last.name, last.file, last.extents, last.committedBytes)];
  const history = new FileVersionLog(segments, last.next, 0, location.checksum, UNCHANGING);
  for (const dropped of last.drops) history.restoreDrops(dropped);
  const { tables } = last;
  return {
    history: { scan: (options) => history.scan(options) },
    get: (table, key) => tables.get(table)?.get(toLatin1(key)),
    scan: (table, options) => tables.scan(table, options),
    tables: () => tables.names(),
    sizeBytes: segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    close: () => closeInspection(inspection),
  };
}
