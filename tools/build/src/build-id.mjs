// @ts-check
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Identifies the code of a program by a hash of its sources. Unlike a commit, that is also known outside a git checkout,
 * covers uncommitted changes, and stays correct when turbo restores a build from its cache.
 *
 * @param {readonly string[]} apps  the folders of `apps` that the program contains, in addition to the packages
 * @param {string} [root]  of the repository
 * @returns {string}
 */
export function buildId(apps, root = fileURLToPath(new URL('../../..', import.meta.url))) {
  const folders = [
    ...readdirSync(join(root, 'packages')).map((name) => `packages/${name}/src`),
    ...apps.map((name) => `apps/${name}/src`),
  ];
  const sources = folders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name}`))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !path.endsWith('.test.ts') && statSync(join(root, path)).isFile());
  const hash = createHash('sha256');
  for (const path of ['pnpm-lock.yaml', ...sources.sort()]) {
    hash.update(`\0${path}\0`).update(readFileSync(join(root, path)));
  }
  return hash.digest('hex').slice(0, 12);
}
