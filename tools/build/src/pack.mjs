// @ts-check
// Builds every published package and packs it into dist/packages: to be installed as files, or with --for-registry to be
// published. pnpmfile.cjs and registry/published-text.mjs say how the two differ.
import { execSync } from 'node:child_process';
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { editTarball } from './registry/edit-tarball.mjs';
import { checkScope, publishedText } from './registry/published-text.mjs';
import { publishedPackages, readManifest, root } from './workspace.mjs';

const { values } = parseArgs({ options: { 'for-registry': { type: 'boolean' } } });
const isForRegistry = values['for-registry'];
const env = { ...process.env, KONTIKI_PACK_FOR: isForRegistry ? 'registry' : 'files' };
const target = join(root, 'dist', 'packages');
// So that an interrupted run leaves nothing that could be published under the wrong names.
const unfinished = `${target}.tmp`;
for (const folder of [target, unfinished]) rmSync(folder, { recursive: true, force: true });
const { publishScope } = readManifest(root);
checkScope(publishScope);

const filters = publishedPackages().map(({ manifest }) => `--filter=${manifest.name}`);
for (const command of [
  // Files from the cache would be added to those that another build has left.
  'turbo run build --force --concurrency=10 --output-logs=errors-only',
  `pnpm ${filters.join(' ')} pack "--pack-destination=${isForRegistry ? unfinished : target}"`,
]) {
  execSync(command, { cwd: root, env, stdio: 'inherit' });
}
if (isForRegistry) {
  for (const file of readdirSync(unfinished).map((name) => join(unfinished, name))) {
    const edited = editTarball(readFileSync(file), (path, text) => publishedText(path, text, publishScope));
    writeFileSync(file, edited);
  }
  renameSync(unfinished, target);
  console.log(`dist/packages has the tarballs to publish, for the scope ${publishScope ?? '@kontiki'}.`);
}
