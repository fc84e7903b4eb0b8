/**
 * A Backend that stores everything in files of one directory.
 *
 * @packageDocumentation
 */
import { checkOptions, type FileSystem, lockForWriter } from '@kontiki/std';
import type { FileBackend } from '../files/file-backend.js';
import { checkBackendOptions, type FileBackendOptions } from '../files/options.js';
import { type HeldReadView, type ReadView, ViewedContent } from '../files/reading/read-view.js';
import type { CanReplay } from '../files/recovery/earlier-state.js';
import { readContent, type StoredContent } from '../files/recovery/read-content.js';
import { type FileProblem, type VerifiedBackend, verifyBackend } from '../files/recovery/verify.js';
import { checksum, findBackend } from './find-backend.js';

export type { CopiedPart, CopyHash } from '../files/copy/format.js';
export type { CopyResult } from '../files/copy/receive-copy.js';
export { type CopyOptions, findCopiedParts, storeCopy, streamCopy } from './file-copy.js';
export type {
  CanReplay,
  FileBackend,
  FileBackendOptions,
  FileProblem,
  HeldReadView,
  ReadView,
  StoredContent,
  VerifiedBackend,
  ViewedContent,
};

/**
 * Opens or creates a backend, and locks its directory until it is closed, unless this process has locked it already.
 * Throws `DirectoryLockedError` if another process or backend uses it, and `CORRUPT` if durable data is missing or damaged. Nothing has been changed
 * then.
 */
export async function openFileBackend(options: FileBackendOptions): Promise<FileBackend> {
  checkOptions('openFileBackend', options, { fileSystem: 'fileSystem', directory: 'path', clock: 'clock' });
  checkBackendOptions(options);
  const { fileSystem, directory } = options;
  await fileSystem.makeDirectory(directory);
  const lock = await lockForWriter(fileSystem, directory, 'backend');
  try {
    return await (await findBackend(options, lock)).open();
  } catch (error) {
    await lock.release();
    throw error;
  }
}

/**
 * Opens a backend directory for reading only, also on a read-only disk. Throws `CORRUPT` like {@link openFileBackend}, and if there is no
 * backend or its last file has a torn end. The caller must ensure that no other process writes to the directory.
 */
export function readFileBackend(options: Pick<FileBackendOptions, 'fileSystem' | 'directory'>): Promise<StoredContent> {
  checkOptions('readFileBackend', options, { fileSystem: 'fileSystem', directory: 'path' });
  checkBackendOptions(options);
  return readContent({ fileSystem: options.fileSystem, directory: options.directory, checksum });
}

/**
 * Reads all files of a backend directory without changing them, and reports each that is damaged or missing. The caller must ensure that no
 * other process writes to the directory.
 */
export function verifyFileBackend(
  options: Pick<FileBackendOptions, 'fileSystem' | 'directory' | 'canReplay'>,
): Promise<VerifiedBackend> {
  checkOptions('verifyFileBackend', options, { fileSystem: 'fileSystem', directory: 'path' });
  checkBackendOptions(options);
  return verifyBackend({ fileSystem: options.fileSystem, directory: options.directory, checksum }, options.canReplay);
}

/**
 * Opens a view, in any thread or process of the same machine. The view must not be released before this has resolved. The backend may be
 * written to meanwhile.
 */
export function openReadView(fileSystem: FileSystem, view: ReadView): Promise<ViewedContent> {
  return ViewedContent.open(fileSystem, view, checksum);
}
