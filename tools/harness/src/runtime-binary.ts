import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './binaries.js';

const runtimes = join(repositoryRoot, 'tools/setup/runtimes/node_modules');
/** The scope of each runtime's packages for one platform, and the program in them. */
const PLATFORM_PACKAGES = { bun: ['@oven', 'bin/bun'], deno: ['@deno', 'deno'] } as const;

/** Finds Bun or Deno, which `npm run test:full` installs for this machine. @returns undefined if it is not there */
export function runtimeBinary(name: keyof typeof PLATFORM_PACKAGES): string | undefined {
  if (!existsSync(join(runtimes, name))) return undefined;
  const [scope, path] = PLATFORM_PACKAGES[name];
  const neighbours = join(realpathSync(join(runtimes, name)), '..', scope);
  const [found] = existsSync(neighbours) ? readdirSync(neighbours) : [];
  return found && join(neighbours, found, path);
}
