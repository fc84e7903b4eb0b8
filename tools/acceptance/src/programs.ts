import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** The folder into which `tools/setup/install-programs.sh` unpacks packages of Debian and PyPI. */
const unpacked = join(repositoryRoot, '.setup', 'programs');
const folders = [
  join(repositoryRoot, '.setup', 'etcd', 'bin'),
  ...['usr/bin', 'usr/sbin', 'python/bin'].map((path) => join(unpacked, path)),
  ...(process.env['PATH'] ?? '').split(delimiter),
];

/** The remedy where `check-manifests` and `actionlint` are missing. */
export const MANIFEST_CHECKERS = 'tools/setup/install-manifest-checkers.sh brings it';

/**
 * Finds an external program: installed for these tests, or on PATH.
 * @returns undefined if there is none; this is logged once, since its tests are skipped
 */
export function findProgram(name: string, remedy = 'tools/setup/install-programs.sh brings it'): string | undefined {
  const found = folders.map((folder) => join(folder, name)).find(isExecutable);
  if (found === undefined) console.warn(`skipped: there is no ${name} here (${remedy})`);
  return found;
}

/** The Python with the clients listed in `tools/setup/python-clients.txt`. */
export function findPython(): string | undefined {
  const python = join(unpacked, 'python', 'bin', 'python');
  if (isExecutable(python)) return python;
  console.warn('skipped: the Python clients are not here (tools/setup/install-programs.sh brings them)');
  return undefined;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
