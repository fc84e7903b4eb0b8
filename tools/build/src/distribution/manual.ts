import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../workspace.mjs';

/**
 * The pages that the programs' messages refer to, and the monitoring files that the guides install.
 * @returns each file with its path in the repository
 */
export function manualFiles(): readonly (readonly [path: string, content: Uint8Array])[] {
  const below = (folder: string, pattern: RegExp): readonly string[] =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => pattern.test(name))
      .map((name) => `${folder}/${name}`);
  const pages = ['README.md', 'CHANGELOG.md', 'SECURITY.md', 'ADVISORIES.md', ...below('docs', /\.(md|png|svg)$/)];
  const monitoring = below('ops', /(?<!\.test)\.(yml|json)$/);
  return [...pages, ...monitoring].map((path) => [path, readFileSync(join(root, path))]);
}
