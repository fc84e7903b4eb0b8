import { readSmallFile } from '@kontiki/std/node';
import { openProblem } from './open-problem.js';
import { decodeText } from './text-file.js';

const MAX_PASSWORD_FILE_BYTES = 64 * 1024;

/**
 * Decodes a secret from a file, standard input or a variable that was filled from a file. Removes a byte-order mark and
 * final newlines, which editors and `echo` add. Spaces are part of the secret.
 *
 * @throws EncodingError
 */
export function decodeSecret(content: Uint8Array | string): string {
  const text = decodeText(content);
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
}

/** Reads a file that contains one password. @throws Error with file, cause and remedy, but none of the content */
export async function readPasswordFile(path: string): Promise<string> {
  const bytes = await readSmallFile(path, MAX_PASSWORD_FILE_BYTES).catch((cause: unknown) => {
    throw new Error(`${openProblem(cause, path)}; name a readable file that contains the password`, { cause });
  });
  let password: string;
  try {
    password = decodeSecret(bytes);
  } catch (cause) {
    throw new Error(`${path} ${(cause as Error).message}`, { cause });
  }
  if (password.trim() === '') throw new Error(`${path} is empty: write the password into it`);
  if (password.includes('\n')) throw new Error(`${path} has more than one line: remove everything but the password`);
  if (/(?!\t)\p{Cc}/u.test(password)) {
    throw new Error(`${path} contains control characters: save the password as plain text in UTF-8`);
  }
  return password;
}
