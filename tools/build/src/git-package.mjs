// @ts-check
// Copies what is published of each built package to dist/git. npm installs these folders from a git URL, as the
// package.json of the repository says; their dependencies are listed there too.
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pnpmfile from '../pnpmfile.cjs';
import { publishedPackages, root } from './workspace.mjs';

const target = join(root, 'dist', 'git');
rmSync(target, { recursive: true, force: true });
for (const { folder, manifest } of publishedPackages()) {
  for (const name of ['README.md', ...manifest.files].filter((each) => !each.startsWith('!'))) {
    const options = { recursive: true, filter: (/** @type {string} */ file) => !file.endsWith('.map') };
    cpSync(join(root, folder, name), join(target, folder, name), options);
  }
  const published = pnpmfile.publishedManifest(manifest, join(root, folder), '');
  const fields = Object.entries(published).filter(([field]) => !/dependencies/i.test(field));
  writeFileSync(join(target, folder, 'package.json'), `${JSON.stringify(Object.fromEntries(fields), undefined, 2)}\n`);
}
