import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

/**
 * Writes a program of one file without its types, into a folder from which it finds the built packages. A loader would add to
 * its memory and its start.
 *
 * @returns its path
 */
export function buildProgram(source: URL): string {
  const folder = fileURLToPath(new URL('../node_modules/.cache', import.meta.url));
  const path = `${folder}/${basename(source.pathname, '.ts')}.mjs`;
  const options = { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ES2022 };
  mkdirSync(folder, { recursive: true });
  writeFileSync(path, ts.transpile(readFileSync(source, 'utf8'), options));
  return path;
}
