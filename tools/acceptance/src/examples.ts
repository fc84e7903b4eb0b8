import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import type { QuickStart } from './quick-start.js';

/** How programs load packages: `type` in their package.json. */
export const MODULE_TYPES = ['module', 'commonjs'] as const;

/**
 * Creates the folders `module` and `commonjs` anew, with examples of READMEs as printed, and for each
 * `NAME-entry-points.ts`, which imports all entry points of its package.
 *
 * @param folder     of the project that has installed the packages
 * @param clientUrl  of a running server, in place of the default address
 */
export async function writeExamples(folder: string, examples: readonly QuickStart[], clientUrl: string): Promise<void> {
  // Instead of those on which the examples listen.
  const ports = await freePorts(4);
  const portOf = new Map(['50051', '7101', '7102', '7103'].map((printed, i) => [printed, String(ports[i])]));
  for (const type of MODULE_TYPES) {
    const home = join(folder, type);
    rmSync(home, { recursive: true, force: true });
    mkdirSync(home);
    writeFileSync(join(home, 'package.json'), JSON.stringify({ type }));
    for (const { name, installs, code } of examples) {
      const imports = entryPointsOf(name, installs[0]!).map((each) => `import '${each}';\n`);
      writeFileSync(join(home, `${name}-entry-points.ts`), imports.join(''));
      const example = code
        .replace('http://127.0.0.1:2379', clientUrl)
        .replace(/\b(50051|710[123])\b/g, (port) => portOf.get(port)!);
      writeFileSync(join(home, `${name}.ts`), example);
    }
  }
}

/** What can be imported of a package. @param folder  below `packages`, or `server` */
function entryPointsOf(folder: string, name: string): readonly string[] {
  const manifest = readFileSync(
    join(repositoryRoot, folder === 'server' ? 'apps' : 'packages', folder, 'package.json'),
    'utf8',
  );
  const { exports } = JSON.parse(manifest) as { exports: Readonly<Record<string, unknown>> };
  const entryPoints = Object.keys(exports)
    .filter((entry) => entry !== './internal')
    .map((entry) => `${name}${entry.slice(1)}`);
  // These are for programs that have grpc-js or abstract-level, which are optional peer dependencies.
  const optional = [
    '@kontiki/proto/grpc',
    '@kontiki/client/grpc-js',
    '@kontiki/raft/level',
    '@kontiki/raft/abstract-level',
  ];
  return entryPoints.filter((entry) => !optional.includes(entry));
}

/** Runs a program. @returns all that it prints, and how it failed */
export function run(program: string, args: readonly string[], cwd: string, timeoutMs = 60_000): Promise<string> {
  return new Promise((resolve) => {
    execFile(program, args, { cwd, timeout: timeoutMs }, (error, stdout, stderr) =>
      resolve(stdout + stderr + (error === null ? '' : error.message)),
    );
  });
}
