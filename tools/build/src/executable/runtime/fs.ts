// Replaces `node:fs` and `node:fs/promises` in the modules that read embedded files. Other paths go to the disk. The
// build fails if such a module imports a function that is missing here.
import * as disk from 'node:fs';
import { getAsset, getAssetKeys } from 'node:sea';
import { fileURLToPath } from 'node:url';
import { EMBEDDED_ROOT } from './embedded-root.js';

type Path = string | URL;

export function existsSync(path: Path): boolean {
  const key = keyOf(path);
  if (key === undefined) return disk.existsSync(path);
  return getAssetKeys().some((each) => each === key || each.startsWith(`${key}/`));
}

export function readFileSync(path: Path, encoding?: BufferEncoding): Buffer | string {
  const key = keyOf(path);
  if (key === undefined) return disk.readFileSync(path, { encoding });
  const bytes = Buffer.from(getAsset(key));
  return encoding === undefined ? bytes : bytes.toString(encoding);
}

export async function readFile(path: Path, encoding?: BufferEncoding): Promise<Buffer | string> {
  return keyOf(path) === undefined ? disk.promises.readFile(path, encoding ?? null) : readFileSync(path, encoding);
}

/** Of an embedded folder, it lists only the files. */
export async function readdir(path: Path, options: { readonly recursive: true }): Promise<string[]> {
  const key = keyOf(path);
  if (key === undefined) return disk.promises.readdir(path, options);
  return getAssetKeys().flatMap((each) => (each.startsWith(`${key}/`) ? each.slice(key.length + 1) : []));
}

function keyOf(path: Path): string | undefined {
  const text = path instanceof URL ? fileURLToPath(path) : path;
  return text.startsWith(EMBEDDED_ROOT) ? text.slice(EMBEDDED_ROOT.length) : undefined;
}
