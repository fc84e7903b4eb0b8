import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './binaries.js';

/** The folders of `packages` that are published, such as `raft`. */
export function publishedLibraries(): string[] {
  const folder = join(repositoryRoot, 'packages');
  return readdirSync(folder).filter(
    (name) => JSON.parse(readFileSync(join(folder, name, 'package.json'), 'utf8')).private !== true,
  );
}
