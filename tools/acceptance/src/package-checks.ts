import { readFileSync } from 'node:fs';
import { checkPackage, createPackageFromTarballData, type Package } from '@arethetypeswrong/core';
import { publint } from 'publint';

/** The files of a tarball. Their paths are absolute, below `/node_modules/NAME/`. */
export function readTarball(file: string): Package {
  return createPackageFromTarballData(readFileSync(file));
}

/** Checks the types of a package for every `moduleResolution`. */
export async function attwProblems(file: string): Promise<readonly unknown[]> {
  const result = await checkPackage(readTarball(file));
  return result.types ? result.problems : [];
}

/** Checks the manifest of a package and the files that it names. */
export async function publintMessages(file: string): Promise<readonly unknown[]> {
  const bytes = readFileSync(file);
  const tarball = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  return (await publint({ pack: { tarball }, strict: true })).messages;
}
