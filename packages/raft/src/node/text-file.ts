import type { FileSystem } from '@kontiki/std';

export async function readFile(fileSystem: FileSystem, path: string): Promise<string> {
  const file = await fileSystem.open(path, 'read');
  try {
    const bytes = new Uint8Array(await file.size());
    await file.read(bytes, 0);
    return new TextDecoder().decode(bytes);
  } finally {
    await file.close();
  }
}

/** Replaces the file atomically and durably. */
export async function writeFile(fileSystem: FileSystem, path: string, text: string): Promise<void> {
  const incomplete = `${path}.new`;
  if (await fileSystem.exists(incomplete)) await fileSystem.remove(incomplete);
  const file = await fileSystem.open(incomplete, 'create');
  try {
    await file.write([new TextEncoder().encode(text)], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
  await fileSystem.rename(incomplete, path);
  await fileSystem.syncDirectory(path.slice(0, path.lastIndexOf('/')));
}
