import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { bundle } from './bundle.js';
import { LICENSES_FILE, thirdPartyLicenses } from './licenses.js';
import { PROGRAMS } from './programs.js';
import { writeExecutable } from './write-executable.js';

/** Writes the executables and their licences into a folder, and prints their paths. The workspace must be built. */
export async function buildExecutables(nodePath: string, output: string): Promise<void> {
  const node = realpathSync(nodePath);
  const bundles = await Promise.all(PROGRAMS.map(bundle));
  const licenses = thirdPartyLicenses(node, bundles);
  mkdirSync(output, { recursive: true });
  for (const [i, { name }] of PROGRAMS.entries()) {
    writeExecutable(bundles[i]!, { node, output: resolve(output, name) });
    console.log(join(output, name));
  }
  writeFileSync(join(output, LICENSES_FILE), licenses);
}
