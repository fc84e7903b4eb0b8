import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readManifest, root } from '../workspace.mjs';
import type { Bundle } from './bundle.js';

/** The file next to the executables that has the result of {@link thirdPartyLicenses}. */
export const LICENSES_FILE = 'THIRD-PARTY-LICENSES.txt';

/** From Node's binary: in its archive and its Docker image, and in its Debian and RPM packages. */
const NODE_LICENSES = ['../../LICENSE', '../../share/doc/nodejs/copyright', '../../share/licenses/nodejs/LICENSE'];

/** The licences of Node, of the bundled packages and of those in the console. @throws Error if one is missing */
export function thirdPartyLicenses(node: string, bundles: readonly Bundle[]): string {
  const folders = bundles
    .flatMap(({ modules, files }) => [...modules, ...files])
    .flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  const packages = [...new Set(folders)].map((folder) => packageLicense(join(root, folder)));
  const ofConsole = gunzipSync(readFileSync(join(root, 'apps/server/dist/console/notices.txt.gz')));
  return [nodeLicense(node), ...packages.sort(), ofConsole].join(`\n${'-'.repeat(80)}\n\n`);
}

/** The licence that was installed with a Node binary. @param node  a path without symbolic links */
export function findNodeLicense(node: string): string | undefined {
  return NODE_LICENSES.map((path) => join(node, path))
    .filter((path) => existsSync(path))
    .map((path) => readFileSync(path, 'utf8'))
    .find((each) => each.includes('Node.js contributors'));
}

function nodeLicense(node: string): string {
  const text = findNodeLicense(node);
  if (text === undefined) {
    const path = join(node, NODE_LICENSES[0]!);
    throw new Error(`Node's licence is not at ${path}. Name bin/node of a complete Node archive with --node`);
  }
  return `Node.js ${execFileSync(node, ['--version'], { encoding: 'utf8' })}\n${text}`;
}

function packageLicense(folder: string): string {
  const { name, version, license } = readManifest(folder);
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|notice)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8'));
  // Unlike most licences, this one has the same text for every work.
  if (texts.length === 0 && license === 'Apache-2.0')
    texts.push("The text is the same as that of Kontiki's licence.\n");
  if (texts.length === 0) throw new Error(`${name} has no licence file: handle it in executable/licenses.ts`);
  return `${name} ${version}, ${license}\n\n${texts.join('\n')}`;
}
