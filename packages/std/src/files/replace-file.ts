import type { FileSystem } from '../ports/file-system.js';

/**
 * Creates or replaces a file atomically and durably: after a power cut it has the old or the new contents.
 *
 * @param temporary  a path in the same folder, which a crash may leave behind and the next call removes
 */
export async function replaceFile(
  fileSystem: FileSystem,
  path: string,
  contents: Uint8Array,
  temporary: string,
): Promise<void> {
  if (await fileSystem.exists(temporary)) await fileSystem.remove(temporary);
  const file = await fileSystem.open(temporary, 'create');
  try {
    await file.write([contents], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
  await fileSystem.rename(temporary, path);
  await fileSystem.syncDirectory(path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.');
}
