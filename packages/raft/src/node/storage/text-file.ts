import { type FileSystem, replaceFile } from '@kontiki/std';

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
export function writeFile(fileSystem: FileSystem, path: string, text: string): Promise<void> {
  return replaceFile(fileSystem, path, new TextEncoder().encode(text), `${path}.new`);
}
