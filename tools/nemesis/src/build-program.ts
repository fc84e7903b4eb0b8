import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

/**
 * Writes a program as one file without types, into a folder from which it finds the built packages. A loader would add to
 * its memory and its start.
 *
 * @returns its path
 */
export function buildProgram(source: URL): string {
  const folder = fileURLToPath(new URL('../node_modules/.cache', import.meta.url));
  const path = `${folder}/${basename(source.pathname, '.ts')}.mjs`;
  const entryPoints = [fileURLToPath(source)];
  buildSync({ entryPoints, outfile: path, bundle: true, packages: 'external', target: 'node26', format: 'esm' });
  return path;
}
