import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

/** The files of the web console by path, such as `assets/main-1a2b.js`, each compressed with gzip. */
export type ConsoleFiles = ReadonlyMap<string, Uint8Array>;

const SUFFIX = '.gz';

/**
 * Reads all files of the console: they may be replaced on the disk while the server runs.
 *
 * @param folder  default: beside the built server
 * @returns an empty map if the console was not built
 */
export async function readConsoleFiles(
  folder: string = fileURLToPath(new URL('console/', import.meta.url)),
): Promise<ConsoleFiles> {
  if (!existsSync(folder)) return new Map();
  const names = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith(SUFFIX));
  const contents = await Promise.all(names.map((name) => readFile(`${folder}/${name}`)));
  return new Map(names.map((name, i) => [name.slice(0, -SUFFIX.length).replaceAll('\\', '/'), contents[i]!]));
}
