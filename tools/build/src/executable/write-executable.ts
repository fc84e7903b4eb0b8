import { execFileSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../workspace.mjs';
import type { Bundle } from './bundle.js';

/** The marker in Node's binary that says whether it contains an application. */
export const FUSE = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2';

export interface ExecutableOptions {
  /** The absolute path of a Node binary that runs on this machine. */
  readonly node: string;
  /** The absolute path to write. An existing file is replaced only by an executable that starts. */
  readonly output: string;
}

/** Writes a copy of Node that runs the bundle: a single executable application. */
export function writeExecutable(
  { script, files, typicalCommand = [] }: Bundle,
  { node, output }: ExecutableOptions,
): void {
  const folder = mkdtempSync(`${output}-`);
  const executable = join(folder, 'executable');
  // Without NODE_OPTIONS, because the code cache is valid only for the V8 flags that it is made with.
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: folder, env: {}, encoding: 'utf8', stdio: 'pipe' });
  try {
    const assets = Object.fromEntries([
      ...['program.js', 'program.cache'].map((name) => [name, name]),
      ...files.map((path) => [path, join(root, path)]),
    ]);
    const config = { main: 'start.cjs', output: executable, disableExperimentalSEAWarning: true, assets };
    writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
    writeFileSync(join(folder, 'program.js'), script);
    copyFileSync(new URL('runtime/start.cjs', import.meta.url), join(folder, config.main));
    run(node, fileURLToPath(new URL('write-code-cache.cjs', import.meta.url)), ...typicalCommand);
    run(node, '--build-sea', 'config.json');
    chmodSync(executable, 0o755);
    if (!run(executable, '--help').includes('kontiki')) throw new Error('the result does not run the program');
    renameSync(executable, output);
  } catch (cause) {
    const { message, stdout } = cause as Error & { readonly stdout?: string };
    const remedy = "Name a binary from nodejs.org with --node: a distribution's build may not support this.";
    throw new Error(`cannot make an executable of ${node}: ${message}\n${stdout ?? ''}${remedy}`, { cause });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
