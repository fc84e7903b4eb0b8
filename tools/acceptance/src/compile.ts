import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** The oldest and the newest TypeScript that the types of the packages support. */
export type Compiler = 'oldest' | 'newest';

const STRICT = ['--strict', '--exactOptionalPropertyTypes', '--target', 'es2022'];
const NODE_TYPES = ['--types', 'node', '--typeRoots', join(repositoryRoot, 'node_modules/@types')];
const folderOf = (compiler: Compiler): string =>
  join(repositoryRoot, 'tools/setup/runtimes/node_modules', `typescript-${compiler}`);

/** For example `5.6.3`. */
export function compilerVersion(compiler: Compiler): string {
  return JSON.parse(readFileSync(join(folderOf(compiler), 'package.json'), 'utf8')).version;
}

/**
 * Compiles all `.ts` files of a folder strictly, in place.
 * @param types  which types are global; default: those of Node
 * @returns the errors, or an empty text
 */
export function compile(
  folder: string,
  compiler: Compiler,
  options: readonly string[],
  types: readonly string[] = NODE_TYPES,
): string {
  const files = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  const args = [join(folderOf(compiler), 'bin/tsc'), ...STRICT, ...types, ...options, ...files];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  return status === 0 ? stdout : `${stdout}${stderr}tsc ended with ${status}`;
}
