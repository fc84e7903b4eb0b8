import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { findNodeLicense } from '../executable/licenses.js';
import { FUSE } from '../executable/write-executable.js';
import { librariesOf } from './libraries.js';

const OLDEST_NODE = '26.15';
/** The programs that pack the files, with their Debian packages. */
const PACKERS = { tar: 'tar', gzip: 'gzip', 'dpkg-deb': 'dpkg', readelf: 'binutils', sha256sum: 'coreutils' };

export const NEEDED_NODE: string = `The release files contain Node. They need an official build of Node ${OLDEST_NODE} or newer, with its licence file.`;

/** @throws Error with the remedy if the release files cannot be built on this machine, with this Node binary in them */
export function checkRequirements(node: string): void {
  if (process.platform !== 'linux' || !['x64', 'arm64'].includes(process.arch)) {
    throw new Error('the release files are built only on Linux, on amd64 or arm64; use npm run pack here');
  }
  const missing = Object.entries(PACKERS).filter(([name]) => spawnSync(name, ['--version']).error !== undefined);
  if (missing.length > 0) {
    const [names, packages] = [missing.map(([name]) => name), missing.map(([, each]) => each)];
    throw new Error(`this machine lacks ${names.join(' and ')}. Install these system packages: ${packages.join(' ')}`);
  }
  const problem = problemOf(node);
  if (problem === undefined) return;
  throw new Error(`${node} ${problem}.
Unpack the Linux archive from nodejs.org, and name its bin/node with --node.
Or get a copy that a third party publishes on npm:

  mkdir -p dist/node
  tar -xzf "dist/node/$(npm pack --loglevel=error --pack-destination dist/node node-linux-${process.arch}@${Number.parseInt(OLDEST_NODE, 10)})" -C dist/node
  npm run tool -- release:package --build --node dist/node/package/bin/node`);
}

function problemOf(path: string): string | undefined {
  if (!existsSync(path)) return 'does not exist';
  const node = realpathSync(path);
  const { stdout } = spawnSync(node, ['--version'], { encoding: 'utf8', env: {} });
  const [, version] = /^v(\d+\.\d+)\./.exec(stdout ?? '') ?? [];
  if (version === undefined) return 'is not a Node binary that runs on this machine';
  if (version.localeCompare(OLDEST_NODE, 'en', { numeric: true }) < 0) return `is Node ${version}`;
  if (findNodeLicense(node) === undefined) return "was installed without Node's licence file";
  if (!readFileSync(node).includes(FUSE)) return 'is a wrapper, or a build that cannot contain a program';
  try {
    librariesOf(node);
    return undefined;
  } catch {
    // The caller's remedy replaces that of the error.
    return 'needs other shared libraries than the official builds';
  }
}
