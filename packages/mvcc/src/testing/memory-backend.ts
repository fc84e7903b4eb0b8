import { MemoryFileSystem } from '@kontiki/std/testing';
import type { FileBackend, FileBackendOptions } from '../adapters/file-backend.js';
import { findFileBackend } from '../adapters/find-backend.js';

/**
 * Opens a file backend on a file system in memory.
 * @param disk  to reopen the same files, or to inject faults
 */
export async function openMemoryBackend(
  options: Omit<FileBackendOptions, 'fileSystem' | 'directory'>,
  disk: MemoryFileSystem = new MemoryFileSystem(),
): Promise<FileBackend> {
  return (await findFileBackend({ ...options, fileSystem: disk, directory: '/db' })).open();
}
