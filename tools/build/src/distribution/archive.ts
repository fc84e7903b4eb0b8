import { execFileSync } from 'node:child_process';
import { linkSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LICENSES_FILE } from '../executable/licenses.js';
import { PROGRAMS } from '../executable/programs.js';
import { root } from '../workspace.mjs';
import { manualFiles } from './manual.js';
import type { Release } from './release.js';
import { StagingFolder } from './staging-folder.js';

/** Writes an archive like etcd's: one folder with the archive's name, and the programs in it. @returns its name */
export function writeArchive({ executables, version, architecture, units }: Release, output: string): string {
  const top = `kontiki-v${version}-linux-${architecture}`;
  using staging = new StagingFolder();
  for (const { name, aliases } of PROGRAMS) {
    const program = readFileSync(join(executables, name));
    // Installers for etcd extract single programs, and tar cannot extract a link without its target.
    for (const alias of aliases) staging.write(`${top}/${alias}`, program, 0o755);
    // A symbolic link would break when it is moved, and a copy would add another Node.js to the download.
    linkSync(join(staging.path, top, aliases[0]!), join(staging.path, top, name));
  }
  staging.write(`${top}/README.txt`, readFileSync(new URL('archive-readme.txt', import.meta.url)));
  staging.write(`${top}/LICENSE`, readFileSync(join(root, 'LICENSE')));
  staging.write(`${top}/${LICENSES_FILE}`, readFileSync(join(executables, LICENSES_FILE)));
  for (const [name, text] of units) staging.write(`${top}/systemd/${name}`, text);
  for (const [path, content] of manualFiles()) staging.write(`${top}/manual/${path}`, content);
  // In this order etcd's names hold the content, and Kontiki's are the links.
  const options = ['--sort=name', '--owner=root:0', '--group=root:0', `--directory=${staging.path}`];
  execFileSync('tar', ['--create', '--gzip', `--file=${join(output, `${top}.tar.gz`)}`, ...options, top]);
  return `${top}.tar.gz`;
}
