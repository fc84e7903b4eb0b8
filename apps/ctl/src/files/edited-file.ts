import { readFile } from 'node:fs/promises';
import { decodeText } from '@kontiki/daemon/flags';

/** A byte that is not UTF-8, before any comment of its line. */
const INVALID_VALUE = /^[^#\r\n]*\ufffd/m;

/**
 * Reads a YAML file that people edit. UTF-8 is returned as it is, and UTF-16 is decoded.
 *
 * @throws Error if anything but its comments has another encoding
 */
export async function readEditedFile(file: string): Promise<string> {
  const bytes = await readFile(file);
  const text = bytes.toString();
  try {
    return bytes.includes(0) || INVALID_VALUE.test(text) ? decodeText(bytes) : text;
  } catch (cause) {
    throw new Error(`${file} ${(cause as Error).message}`, { cause });
  }
}
