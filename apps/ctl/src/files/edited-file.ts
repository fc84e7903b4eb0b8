import { readFile } from 'node:fs/promises';
import { decodeFile } from '@kontiki/std/internal';

/** Reads a file that people edit, and keeps its line ends. @throws Error that names the file */
export async function readEditedFile(file: string): Promise<string> {
  const bytes = await readFile(file);
  try {
    return decodeFile(bytes);
  } catch (cause) {
    throw new Error(`${file} ${(cause as Error).message}`, { cause });
  }
}
