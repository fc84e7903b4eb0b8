import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './binaries.js';
import { registryEnvironment } from './local-environment.js';

/** A Node binary other than that of this process. */
export interface NodeBinary {
  readonly path: string;
  /** For example `v24.1.0`. */
  readonly version: string;
}

/**
 * Returns the Node binary at a path, or installs a version from npm into `.setup/node`, once.
 *
 * @param wanted a path (with a slash), or a version as npm accepts it: `24`, `24.1.0`
 * @throws Error if there is none
 */
export function nodeBinary(wanted: string): NodeBinary {
  const path = wanted.includes('/') ? wanted : fetchNode(wanted);
  const { status, stdout, error } = spawnSync(path, ['--version'], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`no Node at ${path}: ${error?.message ?? `it ended with ${status}`}`);
  return { path, version: stdout.trim() };
}

function fetchNode(version: string): string {
  const folder = join(repositoryRoot, '.setup', 'node', version);
  const name = `node-${process.platform}-${process.arch}`;
  const path = join(folder, 'node_modules', name, 'bin', 'node');
  if (existsSync(path)) return path;
  mkdirSync(folder, { recursive: true });
  const options = ['--no-save', '--no-audit', '--no-fund', '--ignore-scripts', '--loglevel=error'];
  const { status, stderr } = spawnSync('npm', ['install', '--prefix', folder, ...options, `${name}@${version}`], {
    encoding: 'utf8',
    env: registryEnvironment(),
  });
  if (status !== 0) throw new Error(`npm has no ${name}@${version}:\n${stderr}`);
  return path;
}
