import { readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { repositoryRoot } from '@kontiki-tools/harness';
import { publint } from 'publint';

/** The files of a tarball. */
export interface Pack {
  /** Absolute paths, below `/node_modules/NAME/`. */
  listFiles(): string[];
  fileExists(path: string): boolean;
  readFile(path: string): string;
}
interface Attw {
  createPackageFromTarballData(tarball: Uint8Array): Pack;
  checkPackage(pack: Pack): Promise<{ readonly problems?: readonly unknown[] }>;
}
/** The library behind `attw`: it checks all packages in one process. */
const program = createRequire(realpathSync(join(repositoryRoot, 'node_modules/@arethetypeswrong/cli/package.json')));
const attw = (await import(pathToFileURL(program.resolve('@arethetypeswrong/core')).href)) as Attw;

export function readTarball(file: string): Pack {
  return attw.createPackageFromTarballData(readFileSync(file));
}

/** Checks the types of a package for every `moduleResolution`. */
export async function attwProblems(file: string): Promise<readonly unknown[]> {
  return (await attw.checkPackage(readTarball(file))).problems ?? [];
}

/** Checks the manifest of a package and the files that it names. */
export async function publintMessages(file: string): Promise<readonly unknown[]> {
  const bytes = readFileSync(file);
  const tarball = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  return (await publint({ pack: { tarball }, strict: true })).messages;
}
